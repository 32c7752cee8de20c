"""A person who follows a page: writes the files that it shows, types its commands, and compares what they print."""

import os
import re
import select
import shlex
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from tests.pages import ROOT, Block, blocks

SECONDS = 180.0
"""How long one command of a page may take. Most take one or two; a namespace with pods takes its time to go."""

PROMPT = "[y/N] "
"""A command whose output on the page has this is typed on a terminal, and each question is answered with yes."""

_HASH = re.compile(r"\b[0-9a-f]{16}\b")
_SHOWN_HASH = re.compile(r"^(?:  Hash: |\S+=|To deploy exactly this: `.* )([0-9a-f]{16})`?$", re.MULTILINE)
_PROGRESS = re.compile(
    r"^\S+: (?:started|still running .*|waiting for .*|[a-z -]+ after \d+\.\d s(?: \(\d+ of \d+ done\))?)\n",
    re.MULTILINE,
)
"""What stands in one line of a terminal, and is gone when a command ends."""

_VOLATILE = (
    (re.compile(r"\(\d+\.\d s\)"), "(0.4 s)"),
    (re.compile(r"\b20\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ"), "2026-12-01T09:30:00Z"),
    (re.compile(r"\b([EIW])\d{4} \d\d:\d\d:\d\d\.\d{6} +\d+(?= \w+\.go:)"), r"\g<1>1201 09:30:00.000000     101"),
    (re.compile(r"(?<=^LAST DEPLOYED: ).*$", re.MULTILINE), "Tue Dec  1 09:30:00 2026"),
)
"""What differs from run to run, and how pages write it."""


class DifferentError(AssertionError):
    """A command printed something else than its page shows."""


def steady(text: str) -> str:
    """Return what a command printed as a page shows it: always the same for one behaviour."""
    text = _PROGRESS.sub("", text)
    for pattern, written in _VOLATILE:
        text = pattern.sub(written, text)
    return text


@dataclass
class Reader:
    """Follows pages in ``directory``. ``programs`` are what is on PATH beside the system's own, by name.

    With ``rewrites`` the page gets what the commands print now. A hash is keyed by its cluster, so ``hashes`` holds
    for each one of the page the one that was printed in its place.
    """

    directory: Path
    programs: dict[str, Path]
    environment: dict[str, str]
    rewrites: bool = False
    hashes: dict[str, str] = field(default_factory=dict)
    transcript: str = ""
    """All that the commands of the pages have printed, unchanged."""

    def __post_init__(self) -> None:
        self.directory.mkdir(parents=True)
        bin_ = self.directory.parent / "bin"
        bin_.mkdir()
        for name, program in self.programs.items():
            (bin_ / name).symlink_to(program)
        mine = bin_ / "sluiceway"
        mine.write_text(f'#!/bin/sh\nPYTHONPATH={shlex.quote(str(ROOT))} exec {sys.executable} -m sluiceway "$@"\n')
        mine.chmod(0o755)
        self.environment = {"PATH": f"{bin_}:/usr/bin:/bin", "NO_COLOR": "1", "COLUMNS": "200", **self.environment}

    def check(self, path: Path, guide: str) -> None:
        """Follow a guide of the page at ``path``: it shows what is printed, or is rewritten to."""
        followed = self.follow(guide)
        if self.rewrites:
            path.write_text(path.read_text(encoding="utf-8").replace(guide, followed), encoding="utf-8")
        else:
            assert followed == guide

    def follow(self, text: str) -> str:
        """Follow a page; return it with what its commands print now. Raises where that is not what it shows."""
        done, at = "", 0
        for block in blocks(text):
            new = self._typed(block) if block.is_typed else block.text
            if block.title:
                self.write(block)
            done, at = f"{done}{text[at : block.start]}{new}", block.start + len(block.text)
        return done + text[at:]

    def write(self, block: Block) -> None:
        file = self.directory / block.title
        file.parent.mkdir(parents=True, exist_ok=True)
        if block.language != "diff":
            file.write_text(block.text, encoding="utf-8")
            return
        sides = {
            side: "".join(line[1:] for line in block.text.splitlines(keepends=True) if line[0] in f" {side}")
            for side in "-+"
        }
        text = file.read_text(encoding="utf-8")
        assert text.count(sides["-"]) == 1, f"{block.title} does not hold, once:\n{sides['-']}"
        file.write_text(text.replace(sides["-"], sides["+"]), encoding="utf-8")

    def _typed(self, block: Block) -> str:
        return "".join(f"$ {command}\n{output}" for command, output in map(self._step, block.steps()))

    def _step(self, step: tuple[str, str]) -> tuple[str, str]:
        command, shown = step
        if command.startswith("export "):
            name = command.removeprefix("export ").partition("=")[0]
            self.environment[name] = self.run(f'{command}; printf %s "${name}"')
            return command, shown
        run = self.run_on_terminal if PROMPT in shown else self.run
        output = run(_swapped(command, self.hashes))
        self.transcript += output
        printed = self._as_shown(steady(output), shown)
        if "Sluiceway itself failed" in printed:
            raise DifferentError(f"$ {command}\n{printed}")
        if _is_excerpt(shown, printed):
            return command, shown
        if not self.rewrites and printed != shown:
            raise DifferentError(f"$ {command}\n-- the page shows:\n{shown}-- it prints:\n{printed}")
        return command, printed

    def _as_shown(self, printed: str, shown: str) -> str:
        """Return ``printed`` with the page's hashes: equal where the real ones are, and nowhere else."""
        for written, real in zip(_SHOWN_HASH.findall(shown), _SHOWN_HASH.findall(printed), strict=False):
            if real not in self.hashes.values():
                self.hashes.setdefault(written, real)
        return _swapped(printed, {real: written for written, real in self.hashes.items()})

    def run(self, command: str) -> str:
        done = subprocess.run(
            ["/bin/sh", "-c", command],
            cwd=self.directory,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            encoding="utf-8",
            timeout=SECONDS,
            check=False,
        )
        return done.stdout

    def run_on_terminal(self, command: str) -> str:
        master, slave = os.openpty()
        process = subprocess.Popen(
            ["/bin/sh", "-c", f"exec {command}"],
            cwd=self.directory,
            env={**self.environment, "TERM": "dumb"},
            stdin=slave,
            stdout=slave,
            stderr=slave,
        )
        os.close(slave)
        try:
            return _answer_prompts(master).decode().replace("\r\n", "\n")
        finally:
            os.close(master)
            process.terminate()
            process.wait(SECONDS)


def _answer_prompts(terminal: int) -> bytes:
    """Answer yes to each prompt until the command ends. Return all that the terminal showed."""
    output = b""
    deadline = time.monotonic() + SECONDS
    # On Linux, reading fails once the command has closed the terminal.
    with suppress(OSError):
        while True:
            is_readable = select.select([terminal], [], [], max(0, deadline - time.monotonic()))[0]
            assert is_readable, f"the command did not end:\n{output.decode()}"
            chunk = os.read(terminal, 65536)
            if not chunk:
                break
            output += chunk
            if output.endswith(PROMPT.encode()):
                os.write(terminal, b"y\n")
                deadline = time.monotonic() + SECONDS
    return output


def _is_excerpt(shown: str, printed: str) -> bool:
    """Check whether a page leaves lines out with ``…``, and shows the others as printed, whatever their hashes."""
    parts = re.split(r"^…\n", _HASH.sub("HASH", shown), flags=re.MULTILINE)
    pattern = r"(?:.*\n)+".join(map(re.escape, parts))
    return len(parts) > 1 and re.fullmatch(pattern, _HASH.sub("HASH", printed)) is not None


def _swapped(text: str, hashes: dict[str, str]) -> str:
    return _HASH.sub(lambda found: hashes.get(found[0], found[0]), text)


def wants_rewriting() -> bool:
    """Tell whether whoever runs the tests wants the pages to show what is printed now."""
    return os.environ.get("REWRITE_PAGES") == "1"
