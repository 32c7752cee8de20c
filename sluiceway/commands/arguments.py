"""The options that all commands share, the choices of some arguments, and the exit codes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import IntEnum, StrEnum
from pathlib import Path


class Format(StrEnum):
    """The format of a report."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"
    HTML = "html"
    JUNIT = "junit"


class SchemaName(StrEnum):
    """The schema of ``sluiceway.yaml``, of ``--format json``, or of a ``--result`` file."""

    CONFIG = "config"
    OUTPUT = "output"
    RESULT = "result"


class DemoCommand(StrEnum):
    """A command that ``sluiceway demo`` shows."""

    PREVIEW = "preview"
    DRIFT = "drift"
    DIFF = "diff"
    DEPLOY = "deploy"


class Exit(IntEnum):
    """The exit codes."""

    DONE = 0
    FAILED = 1
    USAGE = 2
    """The command line or the configuration is invalid."""
    DIFFERENT = 3
    """With ``--exit-code``: there is something to deploy, and nothing failed."""


class UsageProblem(Exception):
    """The command line is invalid. The message is printed, and the exit code is ``Exit.USAGE``."""


@dataclass(frozen=True, slots=True)
class Arguments:
    """The options that all commands share. None means that an option was not given."""

    root: Path | None = None
    repository: str | None = None
    format: Format = Format.TEXT
    output: Sequence[str] | None = None
    """Each ``FORMAT=FILE``, not yet parsed."""
    no_summary: bool = False
    quiet: bool = False
    verbose: bool = False
    concurrency: int | None = None
    no_color: bool = False
    values: bool = False
    """Whether rows show all values that are not secret."""
    replay: str | None = None
    """``FILE[:STEP]``, not yet parsed."""
    in_demo: bool = False
    """Set by ``demo``, whose reports should look like those of a real repo."""
    by_tick: bool = False
    """Set if stacks are deployed from the dashboard, so that reports suggest no deploy command."""
    environ: Mapping[str, str] = field(default_factory=dict, repr=False)

    @property
    def github(self) -> bool:
        """Whether this is a GitHub Actions job, whose log interprets workflow commands."""
        return self.environ.get("GITHUB_ACTIONS") == "true"

    @property
    def options_to_repeat(self) -> tuple[str, ...] | None:
        """The options that a suggested command needs in order to reach the same stacks.

        None means that reports should suggest no command.
        """
        if self.by_tick:
            return None
        if self.in_demo:
            return ()

        values = {"--root": self.root, "--repository": self.repository, "--replay": self.replay}
        words = []
        for option, value in values.items():
            if value is not None:
                words += [option, str(value)]
        return tuple(words)
