from pathlib import Path

import pytest

from recorder import orphans
from tests.recorder.repo import Repo

KEPT = "recordings/kubectl/v1.34.0/version"
FORMAT_1 = """\
{format: 1, scenario: version, description: a, repository: a/b, cluster: none, versions: {},
 steps: [{name: one, does: preview, commands: [{argv: [a], cwd: <root>, exit: 0, stdout: one/1.stdout}]}]}
"""


@pytest.mark.parametrize(
    ("added", "why"),
    [
        ("recordings/README.md", None),
        ("recordings/kubectl/v1.34.0/.DS_Store", None),
        ("recordings/kubectl/v1.34.0/gone/recording.yaml", "there is no scenario kubectl/gone"),
        ("recordings/kubectl/version.yaml", "a recording belongs in the directory of its version"),
        ("recordings/gone/v1.34.0/version.yaml", "there is no scenario gone/version"),
        ("recordings/kubectl/v1.33.0/version.yaml", "versions.yaml does not list kubectl v1.33.0"),
        (f"{KEPT}.yaml", "version.yaml has replaced it"),
        (f"{KEPT}/one/2.stdout", "recording.yaml does not list this file"),
        (f"{KEPT}/files/two/a", "recording.yaml does not list this file"),
        ("scenarios/kubectl/snapshots/version/v1.34.0.json", None),
        ("scenarios/kubectl/snapshots/version/v1.33.0.json", "versions.yaml does not list kubectl v1.33.0"),
        ("scenarios/gone/snapshots/version/v1.34.0.json", "there is no scenario gone/version"),
        ("scenarios/versions.yaml", None),
    ],
)
def test_unplayed_file_is_an_orphan(tmp_path: Path, added: str, why: str | None) -> None:
    repo = Repo(tmp_path, tmp_path)
    repo.set_up()
    repo.write(f"{KEPT}/recording.yaml", FORMAT_1)
    for file in (f"{KEPT}/one/1.stdout", f"{KEPT}/files/one/a", added):
        repo.write(file, "")
    found = [
        *orphans.find_orphaned_recordings(tmp_path / "scenarios"),
        *orphans.find_orphaned_snapshots(tmp_path / "scenarios"),
    ]
    assert [reason for _, reason in found] == ([why] if why else [])
