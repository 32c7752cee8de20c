import json
import math
import struct

import pytest

from sluiceway.adapters.kubernetes.goscalars import JSON, json_value, key_string, resolve
from sluiceway.model.trees import Float
from tests.strategies import for_all, integers, one_of, text_of


@pytest.mark.parametrize("text", ["1", "-1", "0", "9007199254740993", "-9223372036854775808", "18446744073709551615"])
def test_integers_are_exact(text: str) -> None:
    assert resolve(text) == int(text)
    assert JSON.decode(text) == int(text)


def floats(form):
    """Generate finite floats from random bits, and the values at which their format changes."""

    def from_random_bits(rng):
        (number,) = struct.unpack(form, rng.randbytes(struct.calcsize(form)))
        return number if math.isfinite(number) else 0.0

    return one_of(
        from_random_bits, from_random_bits, one_of(0.0, -0.0, 1.0, 0.5, 2.0**-20, 2.0**53, 2.0**63, 2.0**64, 2.0**70)
    )


@for_all(one_of(integers(-(2**63), 2**64 - 1), integers(-9, 9), one_of(-(2**63), 2**64 - 1, 2**63)), examples=60)
def test_integers_of_64_bits_are_equal_in_yaml_and_json(number: int) -> None:
    for read in (json_value(resolve(str(number))), JSON.decode(str(number))):
        assert type(read) is int
        assert read == number


@for_all(floats("d"), examples=60)
def test_a_float_is_the_same_in_yaml_and_json_and_reads_back(number: float) -> None:
    in_yaml, in_json = json_value(resolve(repr(number))), JSON.decode(repr(number))
    assert (type(in_yaml), in_yaml) == (type(in_json), in_json)
    assert type(in_yaml) in {int, Float}
    assert float(in_yaml) == number  # type: ignore[arg-type]


@for_all(floats("d"), floats("d"), examples=60)
def test_two_different_floats_never_become_equal(first: float, second: float) -> None:
    assert (json_value(first) == json_value(second)) is (first == second)


@pytest.mark.parametrize("word", ["NaN", "Infinity", "-Infinity", '{"a": NaN}'])
def test_json_refuses_what_go_refuses(word: str) -> None:
    with pytest.raises(ValueError):  # noqa: PT011 - it has no message, which could leak the value
        JSON.decode(word)


def test_a_number_of_any_length_is_read() -> None:
    digits = "9" * 5000
    assert JSON.decode(f"[{digits[:300]}]") == [Float("1e+300")]
    assert resolve(digits) == digits


@pytest.mark.parametrize("number", [math.inf, -math.inf, math.nan])
def test_json_value_rejects_infinity_and_nan(number: float) -> None:
    with pytest.raises(ValueError):  # noqa: PT011 - it has no message, which could leak the value
        json_value(number)


@pytest.mark.parametrize("value", [None, 2**63, 2**64 - 1])
def test_null_and_huge_integers_are_invalid_keys(value: int | None) -> None:
    with pytest.raises(ValueError):  # noqa: PT011 - it has no message, which could leak the value
        key_string(value)


@for_all(floats("f"), examples=60)
def test_float_key_is_the_shortest_form_of_its_32_bits(number: float) -> None:
    written = key_string(number)
    assert struct.pack("f", float(written)) == struct.pack("f", number)
    digits = len(written.partition("e")[0].lstrip("-0.").replace(".", "").rstrip("0"))
    assert digits <= 9
    shorter = {struct.pack("f", float(f"{number:.{places}e}")) for places in range(max(digits - 1, 0))}
    assert struct.pack("f", number) not in shorter


@for_all(one_of(text_of("01.eE+-_:xob~ ", 8), text_of('ay"\\\né😀\x00', 8)), examples=60)
def test_any_string_resolves_and_round_trips_through_json(text: str) -> None:
    resolve(text)
    assert JSON.decode(json.dumps(text)) == text
