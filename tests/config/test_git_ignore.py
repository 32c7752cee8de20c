import shutil
import subprocess
from itertools import product
from random import Random

import pytest

from sluiceway.config.git_ignore import IgnoreRules


def ignored(root, path):
    """Walk down to ``path`` as the search does."""
    rules, prefix = IgnoreRules(), ""
    for name in path.split("/"):
        rules = rules.with_file(root, prefix)
        if rules.ignores(prefix + name):
            return True
        prefix += f"{name}/"
    return False


@pytest.mark.parametrize(
    ("text", "out", "kept"),
    [
        ("bin", "a/bin", "a/binary"),
        ("\ufeffbin/  \r\n", "bin/x", "x"),
        ("/bin", "bin", "a/bin"),
        ("a/bin", "a/bin", "b/a/bin"),
        ("[Bb]in\n#a", "a/Bin", "#a"),
        ("**/a/b", "x/y/a/b", "a/x/b"),
        ("a/**", "a/b", "a"),
        ("a/**/b", "a/b", "b"),
        ("out*\n!outer", "output", "outer"),
        ("*\n!*/\nx", "a/x", "a/b"),
        (r"\#a\*", "#a*", "#ab"),
        ("[^a]\n[z-a\n[z-a]x", "b", "a"),
    ],
)
def test_patterns_match_as_in_git(tmp_path, text, out, kept):
    (tmp_path / ".gitignore").write_bytes(text.encode())
    assert (ignored(tmp_path, out), ignored(tmp_path, kept)) == (True, False)


@pytest.mark.slow
def test_random_files_agree_with_git(tmp_path):
    git = [shutil.which("git"), "-C", tmp_path, "-c", "core.excludesFile="]
    paths = ["/".join(names) for depth in (1, 2, 3) for names in product(("a", "b", "ab"), repeat=depth)]
    for path in paths:
        (tmp_path / path).mkdir()
    subprocess.run([*git, "init", "-q"], check=True)
    random = Random(1)  # noqa: S311 - the same cases each time

    def line():
        names = random.choices(
            ("a", "b", "ab", "*", "**", "a*", "*b", "?", "[ab]", "[!a]", r"\a"), k=random.randint(1, 3)
        )
        return random.choice(("", "", "!")) + random.choice(("", "/")) + "/".join(names) + random.choice(("", "/", " "))

    for _ in range(300):
        texts = {place: "\n".join(line() for _ in range(3)) for place in (".", "a")}
        for place, text in texts.items():
            (tmp_path / place / ".gitignore").write_text(text)
        result = subprocess.run([*git, "check-ignore", *paths], capture_output=True, text=True, check=False)
        assert [path for path in paths if ignored(tmp_path, path)] == result.stdout.split(), texts
