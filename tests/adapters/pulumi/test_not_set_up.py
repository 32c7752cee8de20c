"""The real adapter on a machine whose Pulumi can't serve, in a repo that has no sluiceway.yaml."""

import pytest

from sluiceway.cli import run
from tests.fakes import pulumi_project, write_files

NO_LOGIN = "error: PULUMI_ACCESS_TOKEN must be set for login during non-interactive CLI sessions"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "error", "code", "words"),
    [
        (None, "", 0, "pulumi can't be started"),
        ("v3.100.0", "", 0, "is too old"),
        ("v3.274.1", NO_LOGIN, 0, "is not logged in"),
        ("v3.274.1", "error: invalid access token", 1, "does not accept the login"),
    ],
)
def test_only_what_is_not_set_up_is_skipped(tmp_path, monkeypatch, capsys, version, error, code, words):  # noqa: PLR0913, PLR0917 - a table
    write_files(tmp_path, pulumi_project("repo", "dev"))
    if version:
        script = f'#!/bin/sh\n[ "$1" = version ] && echo {version} && exit\necho "{error}" >&2\nexit 1\n'
        (tmp_path / "pulumi").write_text(script)
        (tmp_path / "pulumi").chmod(0o755)
    for name in ("PATH", "TMPDIR"):
        monkeypatch.setenv(name, str(tmp_path))
    assert run(["preview", f"--root={tmp_path / 'repo'}", "--no-summary"]) == code
    out = capsys.readouterr().out
    assert (out.split()[0], words in out) == ("FAILED" if code else "SKIPPED", True)
