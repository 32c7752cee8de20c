from sluiceway.model.order import code_unit_key, sort_by_code_unit, sorted_unique
from tests.strategies import any_text, for_all, tuples_of


def units(text: str) -> list[int]:
    """Return the UTF-16 code units of a text by the arithmetic of the standard, not by a codec."""
    code_units = []
    for point in map(ord, text):
        if point < 0x10000:
            code_units.append(point)
        else:
            code_units += [0xD800 + ((point - 0x10000) >> 10), 0xDC00 + ((point - 0x10000) & 0x3FF)]
    return code_units


def test_astral_characters_sort_before_the_end_of_the_basic_plane() -> None:
    strings = ["\uffee", "😀", "z", "\ue000", "a", "Z", "é", "-", "\U00010000", "\ud7ff"]
    in_order = ["-", "Z", "a", "z", "é", "\ud7ff", "\U00010000", "😀", "\ue000", "\uffee"]
    assert sort_by_code_unit(strings) == in_order
    assert sorted(strings) != in_order


def test_prefix_sorts_first() -> None:
    assert sort_by_code_unit(["ab", "a", "", "a\0"]) == ["", "a", "a\0", "ab"]


@for_all(tuples_of(any_text(6), 8), examples=100)
def test_the_order_is_that_of_the_code_units(strings: list[str]) -> None:
    assert sort_by_code_unit(strings) == sorted(strings, key=units)


@for_all(any_text(6), any_text(6), examples=100)
def test_different_strings_have_different_keys(first: str, second: str) -> None:
    assert (code_unit_key(first) == code_unit_key(second)) is (units(first) == units(second))


def test_items_are_sorted_by_a_key_and_equal_ones_keep_their_order() -> None:
    assert sort_by_code_unit([("b", 1), ("a", 2), ("b", 0)], key=lambda item: item[0]) == [("a", 2), ("b", 1), ("b", 0)]


@for_all(tuples_of(any_text(6), 8), examples=100)
def test_sorted_unique_drops_duplicates(strings: list[str]) -> None:
    assert sorted_unique([*strings, *strings]) == tuple(sorted(set(strings), key=units))
