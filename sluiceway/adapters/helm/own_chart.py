"""Small charts of ours in the private directory: what helm has no command for, it does for a chart."""

import shutil
from collections.abc import Mapping
from pathlib import Path


def write(chart: Path, files: Mapping[str, str]) -> None:
    """Write a chart anew, which is called as its directory."""
    shutil.rmtree(chart, ignore_errors=True)
    for name, text in {"Chart.yaml": f"apiVersion: v2\nname: {chart.name}\nversion: 1.0.0\n", **files}.items():
        file = chart / name
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        file.touch(0o600)
        file.write_text(text, encoding="utf-8")
