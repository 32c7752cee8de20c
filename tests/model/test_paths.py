from sluiceway.model.paths import Path, write_path
from tests.strategies import for_all, for_each, integers, one_of, text_of, tuples_of

segments = one_of(integers(0, 30), text_of('ab_0.-[]"\\ \né', 4))


@for_each(
    [
        (("spec", "containers", 0, "image"), "spec.containers[0].image"),
        (("metadata", "labels", "app.kubernetes.io/name"), 'metadata.labels["app.kubernetes.io/name"]'),
        (("a", "k.e-y"), 'a["k.e-y"]'),
        (("k.e-y", "a"), '["k.e-y"].a'),
        (("a", "b_1", "_c", "D"), "a.b_1._c.D"),
        (("a", "1b"), 'a["1b"]'),
        (("a", "0"), 'a["0"]'),
        (("a", 0, 1, "b"), "a[0][1].b"),
        ((0, "b"), "[0].b"),
        (("a", ""), 'a[""]'),
        (("a", 'q"q'), r'a["q\"q"]'),
        (("a", "b\\s"), 'a["b\\s"]'),
        (("a", 'b\\"'), 'a["b\\\\""]'),
        (("a", "é"), 'a["é"]'),
        (("a", "٣"), 'a["٣"]'),
        (("a", "b\n"), 'a["b\n"]'),
        (("data", "app.properties"), 'data["app.properties"]'),
        ((), ""),
    ]
)
def test_path_formatting(path: Path, written: str) -> None:
    assert write_path(path) == written


@for_all(tuples_of(segments, 4), segments, examples=100)
def test_a_path_begins_with_the_path_above_it(above: list[str | int], segment: str | int) -> None:
    assert write_path([*above, segment]).startswith(write_path(above))


@for_all(segments, segments, examples=100)
def test_different_segments_are_written_differently(first: str | int, second: str | int) -> None:
    assert (write_path((first,)) == write_path((second,))) is (first == second)
