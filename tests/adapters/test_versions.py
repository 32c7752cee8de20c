import pytest

from sluiceway.adapters.versions import format_version, parse_version

FLOOR = (3, 18, 0)


@pytest.mark.parametrize(
    ("written", "older"),
    [
        ("v3.18.0", False),
        ("3.18.0", False),
        ("v3.18.1-rc.1", False),
        ("v4.0.0-alpha.1", False),
        ("v3.100.0", False),
        ("v3.18.0+gabc1234", False),
        ("v3.18.0-eks-1234567", False),
        ("v3.18.0-rc.1", True),
        ("v3.18.0-beta.2+gabc1234", True),
        ("v3.17.99", True),
        ("v2.99.99", True),
    ],
)
def test_version_is_compared_with_a_minimum(written: str, older: bool) -> None:
    version = parse_version(written)
    assert version is not None
    assert (version.text, version.is_older_than(FLOOR)) == (written, older)


@pytest.mark.parametrize(
    "written", ["", "v3", "v3.18", "v3.18.x", "3.18.0\n", " 3.18.0", "vv3.18.0", "v3.18.0-", "latest"]
)
def test_invalid_version_is_not_parsed(written: str) -> None:
    assert parse_version(written) is None


def test_major_version_is_read_and_minimum_is_formatted() -> None:
    version = parse_version("v4.3.0")
    assert version is not None
    assert (version.major, format_version(FLOOR)) == (4, "3.18.0")
