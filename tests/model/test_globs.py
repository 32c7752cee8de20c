import time

from sluiceway.model.globs import glob_matches
from tests.strategies import any_text, for_all, for_each, text_of


@for_each(
    [
        ("web", "web", True),
        ("web", "Web", False),
        ("web", "web/x", False),
        (".", ".", True),
        ("*", ".", True),
        ("*", "web", True),
        ("*", "", True),
        ("*", "envs/web", False),
        ("envs/*", "envs/web", True),
        ("envs/*", "envs/web:eu", True),
        ("envs/*", "envs/a/b", False),
        ("envs/*:eu", "envs/web:eu", True),
        ("w*b", "wb", True),
        ("w*b", "web", True),
        ("w*b", "webs", False),
        ("*a*a*", "a", False),
        ("*a*a*", "xaya", True),
        ("w?b", "web", True),
        ("w?b", "wb", False),
        ("a?b", "a/b", False),
        ("**", "a/b/c", True),
        ("**", ".", True),
        ("envs/**", "envs/a/b", True),
        ("envs/**", "envs", False),
        ("**/web", "web", True),
        ("**/web", "a/b/web", True),
        ("**/web", "a/webs", False),
        ("a/**/z", "a/z", True),
        ("a/**/z", "a/b/c/z", True),
        ("a/**/m/**/z", "a/b/m/c/m/z", True),
        ("a/**/m/**/z", "a/b/z", False),
        ("a.b", "axb", False),
        ("a+(b)|c$^", "a+(b)|c$^", True),
        ("a*b", "a\nb", True),
    ]
)
def test_glob_matching(glob: str, text: str, matches: bool) -> None:
    assert glob_matches(glob, text) is matches


def test_hostile_glob_is_matched_quickly() -> None:
    start = time.process_time()
    assert not glob_matches("*a" * 200 + "b", "a" * 2000)
    assert not glob_matches("**/a/" * 50 + "b", "a/" * 500)
    assert time.process_time() - start < 5


@for_all(any_text(12))
def test_glob_without_wildcards_matches_only_itself(text: str) -> None:
    glob = text.replace("*", "x").replace("?", "x")
    assert glob_matches(glob, glob)
    assert not glob_matches(glob, f"{glob}x")


def naive_match(glob: str, text: str) -> bool:
    """Match one segment in the simplest possible way."""
    if not glob:
        return not text
    if glob[0] == "*":
        return any(naive_match(glob[1:], text[index:]) for index in range(len(text) + 1))
    return bool(text) and glob[0] in ("?", text[0]) and naive_match(glob[1:], text[1:])


@for_all(text_of("ab*?", 8), text_of("ab", 8), examples=100)
def test_segment_matches_like_a_naive_implementation(glob: str, text: str) -> None:
    assert glob_matches(glob, text) is naive_match(glob, text)
