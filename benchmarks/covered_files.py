"""Measures the rule for files in a large repository: the processor time of git and of Sluiceway."""

import argparse
import os
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from sluiceway.adapters.file_use import FileUse
from sluiceway.model.stacks import Stack
from sluiceway.processes import ProcessRunner
from sluiceway.runs.checkout import Checkout
from sluiceway.runs.covered_files import cover_files

FILES_PER_DIRECTORY = 100
UNRELATED = ("**/*.md", "**/.github/**")


def make_repository(root: Path, file_count: int, stack_count: int) -> list[Stack]:
    """Commit the files. Each stack has one directory of them, and the rest belongs to no stack."""
    for number in range(file_count // FILES_PER_DIRECTORY):
        directory = root / ("stacks" if number < stack_count else "source") / f"part-{number}"
        directory.mkdir(parents=True)
        for index in range(FILES_PER_DIRECTORY):
            (directory / f"file-{index}.{'py' if index % 10 else 'md'}").write_text(f"{index}\n")
    # Git reads a file again as long as it is no older than the index.
    time.sleep(1)
    author = ("-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com")
    for arguments in (("init",), ("add", "--all"), (*author, "commit", "--message=all")):
        subprocess.run(["git", *arguments], cwd=root, check=True, capture_output=True, timeout=600)
    return [Stack(f"part-{n}", f"stacks/part-{n}", "opentofu") for n in range(stack_count)]


def measure(title: str, work: Callable[[], object]) -> None:
    """Print the processor time of this process and its children."""
    before = sum(os.times()[:4])
    work()
    print(f"{title}: {sum(os.times()[:4]) - before:.2f} s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--files", type=int, default=100_000)
    parser.add_argument("--stacks", type=int, default=100)
    options = parser.parse_args()

    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        first, *others = stacks = make_repository(root, options.files, options.stacks)
        checkout = Checkout(root, stacks, UNRELATED)

        def cover(stack: Stack, *, will_deploy: bool = False) -> bool:
            use = FileUse(unstated="a command runs")
            return cover_files(lambda: checkout, stack, use, will_deploy=will_deploy).have_changed()

        with ProcessRunner(environment=os.environ, relay=print, shown=print) as runner:
            measure("asking git, once per job", lambda: checkout.read(runner))
        measure("the first stack that runs a command", lambda: cover(first))
        measure(f"{len(others)} more such stacks", lambda: [cover(stack) for stack in others])
        measure("a deploy's check for later edits", lambda: cover(first, will_deploy=True))


if __name__ == "__main__":
    main()
