"""What a preview of a Pulumi stack costs beside bare ``pulumi preview``, and what the search for stacks costs.

    python benchmarks/pulumi.py [--objects 10 100] [--directories 2000 20000] [--rounds 5]

It needs Pulumi and the Python of the test provider (``sluiceway-recorder tools --install``), and no cluster. Every
object has a change. Aim: at most 1.05 times plus 0.2 s of wall time.
"""

import argparse
import json
import os
import sys
import tempfile
import time
from pathlib import Path

from timing import Run, compare

from recorder import tools
from recorder.providers import pulumi_home
from sluiceway.config.discovery import discover

VERSION = "3.274.1"
ALLOWED = 0.2
"""Seconds that a preview may take on top."""


def main() -> None:
    """Deploy stacks of several sizes, change them, and compare; then search trees of several sizes."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, nargs="*", default=[10, 100])
    parser.add_argument("--directories", type=int, nargs="*", default=[2000, 20000])
    parser.add_argument("--rounds", type=int, default=5)
    asked = parser.parse_args()
    for measure, sizes in ((_compare, asked.objects), (_search, asked.directories)):
        for size in sizes:
            with tempfile.TemporaryDirectory() as scratch:
                measure(Path(scratch), size, asked.rounds)


def _write(project: Path, objects: int, text: str) -> None:
    """Write a program of so many items with one ``text``."""
    resources = {f"i{n}": {"type": "shelf:Item", "properties": {"text": text}} for n in range(objects)}
    project.mkdir(parents=True, exist_ok=True)
    (project / "Pulumi.yaml").write_text(json.dumps({"name": "app", "runtime": "yaml", "resources": resources}))


def _compare(scratch: Path, objects: int, rounds: int) -> None:
    program, python = tools.need("pulumi", VERSION).path, tools.need(tools.PULUMI_SDK).path
    path, root = f"{program.parent}{os.pathsep}{os.environ['PATH']}", scratch / "repo"
    environment = {**os.environ, **pulumi_home.set_up(scratch, python), "PATH": path}

    def bare(*words: str) -> Run:
        argv = (str(program), *words, "--non-interactive", "--stack=dev")
        return Run(f"pulumi {words[0]}", argv, environment, root / "app")

    ours = Run("preview", (sys.executable, "-m", "sluiceway", "preview", "--quiet"), environment, root)
    _write(root / "app", objects, "one")
    bare("stack", "init").take()
    bare("up", "--yes", "--skip-preview").take()
    _write(root / "app", objects, "two")
    compare(f"Pulumi {VERSION}, {objects} objects", ours, bare("preview"), rounds, ALLOWED)


def _search(root: Path, directories: int, rounds: int) -> None:
    """Time discovery in a tree with five files a directory, and a ``.gitignore`` of 200 lines."""
    (root / ".gitignore").write_text("".join(f"out{n}/\n*.tmp{n}\n" for n in range(100)))
    for n in range(directories):
        directory = root / f"a{n % 20}" / f"b{n % 200}" / f"c{n}"
        directory.mkdir(parents=True)
        for name in "abcde":
            (directory / name).touch()
    _write(root / "app", 1, "one")
    (root / "app" / "Pulumi.dev.yaml").touch()
    taken = []
    for _ in range(rounds):
        begun = time.process_time()
        discover(root)
        taken.append(time.process_time() - begun)
    print(f"search of {directories} directories: {min(taken):.3f} s of processor time")


if __name__ == "__main__":
    main()
