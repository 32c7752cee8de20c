"""Starts Terragrunt, always for one unit and with a stand-in in place of OpenTofu or Terraform.

The stand-in is a shell script. It answers Terragrunt's questions about dependencies with outputs
that we have read and checked, so Terragrunt sees no other values and initialises no other unit.
Any other command it either describes to us (``capture``) or passes on to the real tool.
"""

import json
import re
import shlex
import sys
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, succeeded
from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, load_object
from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.adapters.opentofu.terragrunt.files import Findings, UnitFiles
from sluiceway.adapters.opentofu.terragrunt.stderr import StderrFilter
from sluiceway.adapters.opentofu.tools import (
    AUTOMATION_ENV,
    LOCK_FILE,
    LOGGING_VARIABLES,
    TERRAGRUNT,
    TOOLS,
)
from sluiceway.adapters.versions import VersionRequirement, parse_version
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Runner
from sluiceway.processes.protocol import APPENDED_FILE_MARKER
from sluiceway.repo_files import real_path

ERRORS = ErrorTables(Path(__file__).with_name("errors.yaml"))

_REQUIREMENT = VersionRequirement(
    tool="Terragrunt",
    minimum=(1, 0, 0),
    prefix="v",
    allows_prerelease=True,
    expected_output="`terragrunt version`",
    check_hint="Check that the terragrunt on PATH is Terragrunt",
    upgrade_hint="Install a newer Terragrunt.",
)

_SETTINGS = {
    "TG_NON_INTERACTIVE": "true",
    "TG_NO_COLOR": "true",
    "TG_LOG_LEVEL": "error",
    "TG_LOG_CUSTOM_FORMAT": "%msg",
    "TG_LOG_SHOW_ABS_PATHS": "true",
    "TG_TF_FORWARD_STDOUT": "true",
    "TG_NO_AUTO_INIT": "true",
    "TG_NO_AUTO_RETRY": "true",
    "TG_NO_AUTO_PROVIDER_CACHE_DIR": "true",
    "TG_NO_DEPENDENCY_FETCH_OUTPUT_FROM_STATE": "true",
}
# These would create a backend, run other units, write to the checkout, or bypass the stand-in.
_REMOVED_VARIABLES = (
    "TG_BACKEND_*", "TG_ALL", "TG_GRAPH*", "TG_FILTER*", "TG_QUEUE_*", "TG_WORKING_DIR",
    "TG_CONFIG", "TG_SOURCE_UPDATE", "TG_OUT_DIR", "TG_JSON_OUT_DIR", "TG_REPORT_*",
    "TG_INPUTS_DEBUG", "TG_LOG_*", "TG_PROVIDER_CACHE*", "TG_DEPENDENCY_FETCH_OUTPUT_FROM_STATE",
    "TG_TF_PATH", "TG_DOWNLOAD_DIR", "TG_CTX_*", "TERRAGRUNT_TFPATH", "TERRAGRUNT_DOWNLOAD",
    "TERRAGRUNT_CONFIG", "TERRAGRUNT_WORKING_DIR", "TERRAGRUNT_SOURCE_UPDATE", "TERRAGRUNT_DEBUG",
    "TERRAGRUNT_LOG_*", "TERRAGRUNT_PROVIDER_CACHE*", "TERRAGRUNT_FETCH_DEPENDENCY_OUTPUT*",
    *LOGGING_VARIABLES,
)  # fmt: skip

_STAND_IN = """\
#!/bin/sh
here={scratch}
# A hook may start the tool by TG_CTX_TF_PATH.
[ -z "$TG_CTX_HOOK_NAME" ] || exec {program} "$@"
case "$1 $2" in
  "-version "*) echo {version} ;;
  "init -get=false") ;;
  "output "*)
    directory=$(pwd -P)
    directory=${{directory#"$here/cache/"}}
    command -p cat "$here/outputs/${{directory%%/*}}" 2>/dev/null && exit
    echo "Sluiceway has not read the outputs of this unit" >&2
    exit 1 ;;
  *) {action} ;;
esac
"""
_CAPTURE = 'exec {python} -I -S {script} "$here/cache" {prefix} "$@" > "$here/start.json"'
# Terragrunt has just overwritten the lock file that `init` completed, and applied `env_vars`.
_FORWARD = """\
[ ! -f "$here/lock" ] || command -p cp "$here/lock" {lock_file}
    unset TF_LOG TF_LOG_PATH TF_LOG_CORE TF_LOG_PROVIDER
    TF_DATA_DIR=$SLUICEWAY_DATA_DIR exec {program} "$@"\
"""

# Each start of Terragrunt runs `tofu -version` to choose a default tool, which the stand-in makes
# pointless. This script comes first on PATH, and saves a third of the start.
_SHORTCUT = """\
#!/bin/sh
[ "$*" != -version ] || [ -n "$TG_CTX_HOOK_NAME" ] || exit 0
PATH=${PATH#*:} exec tofu "$@"
"""

GO_TUNING = {"GOGC": "400"}
"""Shortens the start of a Go program. A provider would need too much memory with it."""

_TOOL_VERSION = re.compile(r"^(OpenTofu|Terraform) v(\S+)", re.MULTILINE)

_LOCK_FILE_LOCKS: dict[Path, threading.Lock] = {}


@dataclass(frozen=True, slots=True)
class Program:
    """The OpenTofu or Terraform that Terragrunt would start."""

    path: str
    tool: str
    version: str


@dataclass(frozen=True, slots=True)
class Answer:
    """The outputs of a dependency, and where Terragrunt will ask for them."""

    directory: Path
    """The dependency's working directory, relative to the download directory."""
    outputs: Mapping[str, Any] = field(repr=False)
    """As ``output -json`` prints them."""
    has_plain_backend: bool
    """Whether Terragrunt finds the state without evaluating the rest of that unit."""


def require_version(runner: Runner, root: Path) -> None:
    outcome = runner.run(_build(("--version",), root))
    if reason := abnormal_end_reason(outcome, "terragrunt --version", TERRAGRUNT):
        raise StepFailed(reason)
    printed = re.search(rb"^terragrunt version (\S+)", outcome.stdout, re.MULTILINE)
    version = printed[1].decode("utf-8", "replace") if printed else None
    # A build from source, such as conda-forge's, doesn't know its version.
    if version != "latest":
        _REQUIREMENT.check(parse_version(version))


def identify_program(candidates: Sequence[str], directory: Path, runner: Runner) -> Program:
    """Return the first of ``candidates`` that can be started, if it is new enough."""
    without = (*LOGGING_VARIABLES, "TF_CLI_ARGS*")
    outcomes = []
    for path in candidates:
        command = Command((path, "-version"), directory, AUTOMATION_ENV, without, tried=True)
        outcomes.append(runner.run(command))
        printed = _TOOL_VERSION.search(outcomes[-1].stdout.decode("utf-8", "replace"))
        if printed:
            tool = printed[1].lower()
            TOOLS[tool].check_version(printed[2])
            return Program(path, tool, printed[2])

    name = Path(candidates[0]).name
    what = f"{name} -version names neither OpenTofu nor Terraform"
    unknown = Reason("unreadable-output", what, "Check terraform_binary and TG_TF_PATH.")
    raise StepFailed(abnormal_end_reason(outcomes[0], f"{name} -version", name) or unknown)


def find_units(paths: Sequence[str], root: Path, runner: Runner) -> dict[str, UnitFiles]:
    """Ask for the includes and dependencies of units. One that gets no answer is left out."""
    root = real_path(root)
    filters = [f"--filter={{./{path}}}" for path in sorted(set(paths))]
    arguments = ("find", "--json", "--dependencies", "--include", "--reading", *filters)
    outcome = runner.run(replace(_build(arguments, root), tried=True))

    # `run_cmd` prints to the same stream, and the list starts on a line of its own.
    try:
        units = json.loads(outcome.stdout[max(outcome.stdout.rfind(b"[\n  {"), 0) :])
    except (ValueError, RecursionError):
        return {}

    files_by_path = {}
    for unit in map(as_mapping, as_list(units)):
        path = as_string(unit.get("path"))
        findings = Findings(
            includes=_to_paths(list(as_mapping(unit.get("include")).values()), root),
            reading=_to_paths(unit.get("reading"), root),
            dependencies=_to_paths(unit.get("dependencies"), root),
        )
        files_by_path[path] = UnitFiles(root / path, findings)
    return files_by_path


def find_known_error(outcome: Outcome) -> Reason | None:
    match = ERRORS.match(outcome.stderr)
    if match is None:
        return None
    return replace(match.entry.to_reason(match.names), exit_code=outcome.exit_code)


@dataclass(frozen=True, slots=True)
class Terragrunt:
    """Terragrunt for one unit. Its download directory and its stand-in are in ``scratch``."""

    unit_directory: Path
    scratch: Path
    search_path: str
    """The value of ``PATH`` in the stack's environment."""
    start_time: float = field(default_factory=time.time)
    """A file that is newer may have been written by one of the unit's commands."""

    @property
    def download_directory(self) -> Path:
        return self.scratch / "cache"

    def provide(self, answers: Sequence[Answer]) -> None:
        """Give the stand-in the outputs of the unit's dependencies."""
        (self.scratch / "outputs").mkdir(parents=True)
        for answer in answers:
            file = self.scratch / "outputs" / answer.directory.parts[0]
            file.write_text(json.dumps(answer.outputs), "utf-8")
            # Otherwise Terragrunt would ask in a random directory, which names no unit.
            if answer.has_plain_backend:
                marker = self.download_directory / answer.directory / ".terraform"
                marker.mkdir(parents=True, exist_ok=True)

    def render(self, runner: Runner, *, quiet: bool) -> Mapping[str, Any]:
        """Return the unit's evaluated configuration. It may contain secrets and mock values."""
        self._write_stand_in("exit 1", None)
        file = self.scratch / "rendered.json"
        return self._ask(runner, ("render", "--json", "--write", f"--out={file}"), file, quiet)

    def capture(
        self, runner: Runner, program: Program, subcommand: str, *, prefix: str, quiet: bool
    ) -> Mapping[str, Any]:
        """Let Terragrunt prepare the working directory, and return what ``capture`` prints."""
        script = Path(__file__).with_name("capture.py")
        words = {"python": sys.executable, "script": str(script), "prefix": prefix}
        action = _CAPTURE.format_map({key: shlex.quote(word) for key, word in words.items()})
        self._write_stand_in(action, program)
        with self.keep_lock_file():
            return self._ask(runner, ("run", "--", subcommand), self.scratch / "start.json", quiet)

    def wrap(self, command: Command, program: Program) -> Command:
        """Return ``command`` of the tool as Terragrunt runs it, with hooks and extra arguments."""
        action = _FORWARD.format(lock_file=LOCK_FILE, program=shlex.quote(program.path))
        self._write_stand_in(action, program)
        own = self._build(("run", "--", *command.argv[1:]))
        data_directory = {"SLUICEWAY_DATA_DIR": command.env["TF_DATA_DIR"]}
        return replace(
            command,
            argv=own.argv,
            cwd=own.cwd,
            env={**own.env, **command.env},
            without=(*own.without, *command.without, *data_directory),
            tuning={**own.tuning, **command.tuning, **data_directory},
            originals={**command.originals, **own.originals},
        )

    @contextmanager
    def keep_lock_file(self) -> Iterator[None]:
        """Undo it if Terragrunt copies the lock file into the checkout, as it does after init."""
        file = self.unit_directory / LOCK_FILE
        with _LOCK_FILE_LOCKS.setdefault(file, threading.Lock()):
            original = file.read_bytes() if file.is_file() else None
            try:
                yield
            finally:
                if original is None and file.is_file():
                    file.unlink()
                elif original is not None and file.read_bytes() != original:
                    file.write_bytes(original)

    def _ask(
        self, runner: Runner, arguments: tuple[str, ...], file: Path, quiet: bool
    ) -> Mapping[str, Any]:
        """Run a command that answers in ``file``. On stdout, hooks and ``run_cmd`` print too."""
        command = replace(self._build(arguments), appended=(file,), tried=quiet, sieve=StderrFilter)
        command = self._speed_up(command)
        outcome = runner.run(command)
        file.unlink(missing_ok=True)

        action = f"terragrunt {arguments[0]}"
        if not succeeded(outcome):
            fallback = replace(exit_code_reason(outcome, action), kind="preparation-failed")
            reason = abnormal_end_reason(outcome, action, TERRAGRUNT) or find_known_error(outcome)
            raise StepFailed(reason or fallback)
        answer = load_object(outcome.stdout.rpartition(APPENDED_FILE_MARKER)[2], action)
        return {**answer, "is_replayed": outcome.replayed}

    def _speed_up(self, command: Command) -> Command:
        command = replace(command, tuning={**command.tuning, **GO_TUNING})
        if not self.search_path or ":" in str(self.scratch):
            return command
        shortcut = self.scratch / "bin" / "tofu"
        shortcut.parent.mkdir(exist_ok=True)
        _write_script(shortcut, _SHORTCUT)
        tuning = {**command.tuning, "PATH": f"{shortcut.parent}:{self.search_path}"}
        return replace(command, without=(*command.without, "PATH"), tuning=tuning)

    def _build(self, arguments: tuple[str, ...]) -> Command:
        command = _build(arguments, self.unit_directory)
        paths = {
            "TG_TF_PATH": str(self.scratch / "tool"),
            "TG_DOWNLOAD_DIR": str(self.download_directory),
        }
        tuning = {**command.tuning, **paths}
        return replace(command, tuning=tuning, originals={str(self.scratch): "<private>"})

    def _write_stand_in(self, action: str, program: Program | None) -> None:
        version = f"{TOOLS[program.tool].name} v{program.version}" if program else ""
        text = _STAND_IN.format(
            scratch=shlex.quote(str(self.scratch)),
            program=shlex.quote(program.path if program else "false"),
            version=shlex.quote(version),
            action=action,
        )
        _write_script(self.scratch / "tool", text)


def _write_script(file: Path, text: str) -> None:
    file.write_text(text, "utf-8")
    file.chmod(0o700)


def _build(arguments: tuple[str, ...], directory: Path) -> Command:
    # As `tuning` with the user's values removed, the settings apply but are not recorded.
    without = (*_REMOVED_VARIABLES, *_SETTINGS)
    return Command((TERRAGRUNT, *arguments), directory, without=without, tuning=_SETTINGS)


def _to_paths(names: object, root: Path) -> list[Path]:
    return [real_path(root / as_string(name)) for name in as_list(names)]
