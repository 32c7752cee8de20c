import random

from sluiceway.adapters.helm.chart.semver import allows, parse_version
from tests.strategies import for_each


@for_each(
    [
        ("1.2.3", "v1.2.3 1.2.3+b", "1.2.4 1.2.3-rc.1 1.2.x none"),
        ("2.x.x", "2.0.0 2.31.4", "3.0.0 2.1.0-rc.1"),
        ("5.1.*", "5.1.9", "5.2.0"),
        ("*", "0.0.0 9.0.0", "1.0.0-a"),
        (">= 0.0.0-0", "1.0.0-a 1.0.0", ""),
        ("~1.2.3", "1.2.9", "1.2.2 1.3.0"),
        ("^1.2", "1.9.0", "1.1.0 2.0.0"),
        ("^0.2.3", "0.2.9", "0.3.0"),
        (">1.2, <=2 !=1.5.0", "1.3.0 2.9.0", "1.2.9 1.5.0 3.0.0"),
        ("1.2 - 1.4 || 3", "1.4.9 3.1.0", "1.5.0"),
        (">1.0.0-rc.9", "1.0.0-rc.10 1.0.0", "1.0.0-beta"),
        ("1 || latest", "", "1.0.0"),
    ]
)
def test_range_allows_only_matching_versions(wanted: str, inside: str, outside: str) -> None:
    assert [it for it in f"{inside} {outside}".split() if allows(wanted, it)] == inside.split()


def test_arbitrary_text_is_handled_and_a_version_allows_itself() -> None:
    chance = random.Random(1)  # noqa: S311 - seeded
    for _ in range(1000):
        text = "".join(chance.choices("0011..-+xv ,|<=~^²", k=chance.randrange(9)))
        assert allows(text, text) == (parse_version(text) is not None)
        assert allows(text, "1.0.0") == allows(f"{text}||{text}", "v1")
