"""Every command line of a stack, and the environment that it runs in."""

import hashlib
import re
import shlex
from collections.abc import Callable
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.backends import backend_arguments, get_workspace
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.variables import parse_cli_args
from sluiceway.adapters.opentofu.tools import ALWAYS, LOGGING, TOOLS
from sluiceway.adapters.private_files import private_tmpdir_env
from sluiceway.adapters.versions import (
    parse_version,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command
from sluiceway.processes.protocol import Sieve

NO_SUCH_WORKSPACE = "Error: Currently selected workspace "
"""The start of the line with which ``init`` refuses a workspace that does not exist yet."""

_QUIET = ("-input=false", "-no-color")
_ADDED = ("TF_CLI_ARGS", "TF_CLI_ARGS_plan", "TF_CLI_ARGS_apply", "TF_CLI_ARGS_show")
_HARMLESS = ("-parallelism", "-var", "-var-file", "-compact-warnings")
_SHOW_TAKES_VARIABLES = (1, 15, 0)
"""The first Terraform that does. Every OpenTofu that is served does, and needs them to decrypt a plan."""


class Commands:
    """The commands of one stack."""

    def __init__(self, place: Workplace, sieve: Callable[[], Sieve] | None = None) -> None:
        if place.built is None:
            raise TypeError("the stack was not prepared")
        self.place, self.tool, self.lasting, self._sieve = (
            place,
            TOOLS[place.stack.tool],
            place.built,
            sieve,
        )
        self.modules = Module(place.directory, self.tool.suffixes).with_local_modules()
        self._variables = tuple(
            f"-var-file={name}" for name in place.stack.options.get("varFiles", ())
        )

    def forbidden_flags(self) -> Reason | None:
        """Return why no command may run: the environment adds flags behind our back, ``-destroy`` for example."""
        for variable in _ADDED:
            if any(
                flag not in _HARMLESS
                for flag, _ in parse_cli_args(self.place.environment, variable)
            ):
                return Reason(
                    "preparation-failed",
                    f"{variable} holds a flag that could change what {self.tool.program} plans or applies",
                    f"Unset it, or keep only {', '.join(_HARMLESS[:-1])} and {_HARMLESS[-1]} in it.",
                    names={"variable": variable},
                )
        return None

    @cached_property
    def home(self) -> Path:
        """A private directory for all stacks that one ``init`` serves, inside one for all of their directory."""
        stack = self.place.stack
        key = _digest([_settings_key(stack), get_workspace(stack, self.place.environment)])
        return self.lasting / _digest(stack.path) / key

    @property
    def data(self) -> Path:
        """The data directory. It is private, so that the backend and workspace of ``.terraform`` stay as they are."""
        return self.home / "data"

    @property
    def fetched_modules(self) -> Path:
        """Where fetched modules are kept, relative to the stack's directory.

        Their ``path.module`` gets into values. It has to be the same in each job, and if possible what it is for a
        person who runs the tool. Stacks with other variables may fetch other versions, and so may other workspaces if
        the code computes a source or a version.
        """
        stack, key_of = self.place.stack, _settings_key
        if any(module.has_computed_source for module in self.modules):
            key_of = _workspace_key
        key = key_of(stack)
        siblings = [
            other
            for other in self.place.neighbours
            if other.path == stack.path and other.tool in TOOLS
        ]
        is_shared = all(key_of(sibling) == key for sibling in siblings)
        return Path(".terraform", *(() if is_shared else ("sluiceway", key)), "modules")

    def init(self, *, in_workspace: bool = True, plugin_cache: Path | None = None) -> Command:
        """Return ``init``. ``plugin_cache`` takes the place of the user's."""
        backend = (
            f"-backend-config={argument}" for argument in backend_arguments(self.place.stack)
        )
        command = self._only_variables(self._command("init", *_QUIET, *backend, *self._variables))
        if plugin_cache is not None:
            tuning = {**command.tuning, "TF_PLUGIN_CACHE_DIR": str(plugin_cache)}
            command = replace(
                command, without=(*command.without, "TF_PLUGIN_CACHE_DIR"), tuning=tuning
            )
        if in_workspace:
            return replace(command, chatter=(NO_SUCH_WORKSPACE,))
        env = {name: value for name, value in command.env.items() if name != "TF_WORKSPACE"}
        return replace(command, env=env, without=(*command.without, "TF_WORKSPACE"))

    def plan(
        self, file: Path, watch: Callable[[str], None], *, refresh: bool, lock: bool
    ) -> Command:
        """Return the ``plan`` that is saved in ``file``."""
        flags = (
            *(() if refresh else ("-refresh=false",)),
            "-lock-timeout=60s" if lock else "-lock=false",
        )
        command = self._command(
            "plan", *_QUIET, "-json", *flags, f"-out={file}", *self._variables, file=file
        )
        return replace(command, watch=watch)

    def show(self, file: Path, version: object, *, as_text: bool = False) -> Command:
        """Return the ``show`` of a saved plan, for the ``version`` of the tool that made it."""
        parsed = parse_version(version)
        takes = self.tool.program == "tofu" or bool(
            parsed and parsed.numbers >= _SHOW_TAKES_VARIABLES
        )
        flags = ("-no-color" if as_text else "-json", *(self._variables if takes else ()))
        command = replace(self._command("show", *flags, str(file), file=file), shown=as_text)
        return self._only_variables(command, takes=takes)

    def state(self) -> Command:
        """Return the command that prints the state, for a plan file that we can't look into."""
        takes = self.tool.program == "tofu"
        command = self._only_variables(
            self._command("state", "pull", *(self._variables if takes else ())), takes=takes
        )
        return replace(command, without=(*command.without, "TF_CLI_ARGS_state*"))

    def apply(self, file: Path, watch: Callable[[str], None]) -> Command:
        """Return the ``apply`` of a saved plan. That holds neither its workspace nor ephemeral variables."""
        command = self._command(
            "apply", *_QUIET, "-json", "-lock-timeout=5m", *self._variables, str(file), file=file
        )
        return replace(command, watch=watch, writes=True, patient=True)

    def _command(self, *words: str, file: Path | None = None) -> Command:
        place = self.place
        env = {**ALWAYS, "TF_DATA_DIR": str(self.data)}
        if workspace := place.stack.options.get("workspace"):
            env["TF_WORKSPACE"] = workspace
        placeholders = {"<data>": str(self.data), **({f"<{file.name}>": str(file)} if file else {})}
        tuning = private_tmpdir_env(place.private)
        return Command(
            (self.tool.program, *words),
            place.directory,
            env,
            without=(*LOGGING, *tuning),
            placeholders=placeholders,
            sieve=self._sieve,
            tuning=tuning,
        )

    def _only_variables(self, command: Command, *, takes: bool = True) -> Command:
        """Return a command with only those flags of ``TF_CLI_ARGS`` that it knows: the tool adds them to each."""
        flags = parse_cli_args(self.place.environment, "TF_CLI_ARGS") if takes else []
        kept = [f"{flag}={value}" for flag, value in flags if re.fullmatch("-var(?:-file)?", flag)]
        tuning = {**command.tuning, **({"TF_CLI_ARGS": shlex.join(kept)} if kept else {})}
        return replace(command, without=(*command.without, "TF_CLI_ARGS"), tuning=tuning)


def _settings_key(stack: Stack) -> str:
    """Return a name that is the same for stacks that differ in nothing but their workspace."""
    return _digest(
        [stack.env_file, list(stack.options.get("varFiles", ())), backend_arguments(stack)]
    )


def _workspace_key(stack: Stack) -> str:
    return _digest([_settings_key(stack), stack.options.get("workspace")])


def _digest(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()[:12]
