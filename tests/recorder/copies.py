"""Copies some of the project's own scenarios, with their recordings and snapshots, into another home."""

import shutil
from pathlib import Path

ROOT = Path(__file__).parents[2]
VERSION = "v1.34.0"


def copy_scenarios(home: Path, *names: str) -> Path:
    """Copy kubectl's scenarios of these ``names``, for one version."""
    shutil.copytree(ROOT / "examples/kubernetes-basic", home / "examples/kubernetes-basic")
    for name in names:
        snapshots = [f"scenarios/kubectl/snapshots/{name}/{VERSION}{suffix}" for suffix in (".json", ".txt")]
        for path in (f"scenarios/kubectl/{name}.yaml", f"recordings/kubectl/{VERSION}/{name}.yaml", *snapshots):
            (home / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / path, home / path)
    (home / "scenarios/versions.yaml").write_text(f"kubectl: [{VERSION}]\n")
    return home


def edit(file: Path, old: str, new: str) -> None:
    text = file.read_text()
    assert old in text
    file.write_text(text.replace(old, new))
