"""Builds the command lines of a stack, and the environment in which they run."""

import hashlib
import os
import shlex
from collections.abc import Callable
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.code.backends import backend_arguments, get_workspace
from sluiceway.adapters.opentofu.code.modules import NO_PRIVATE_FILES, Module, PrivateFiles
from sluiceway.adapters.opentofu.code.variables import parse_cli_args
from sluiceway.adapters.opentofu.tools import AUTOMATION_ENV, LOGGING_VARIABLES, TOOLS
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.adapters.private_files import private_tmpdir_env
from sluiceway.adapters.versions import parse_version
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command
from sluiceway.processes.protocol import Sieve

MISSING_WORKSPACE_ERROR = "Error: Currently selected workspace "
"""How the error starts with which ``init`` rejects a workspace that doesn't exist yet."""

_AUTOMATION_FLAGS = ("-input=false", "-no-color")

# The tools add the flags in these variables to our command lines.
_CLI_ARGS_VARIABLES = ("TF_CLI_ARGS", "TF_CLI_ARGS_plan", "TF_CLI_ARGS_apply", "TF_CLI_ARGS_show")
ALLOWED_CLI_ARGS = ("-parallelism", "-var", "-var-file", "-compact-warnings")

_FIRST_TERRAFORM_WITH_SHOW_VARIABLES = (1, 15, 0)
_FIRST_OPENTOFU_WITH_DESTROY_FLAG = (1, 12, 0)


def check_cli_args(workplace: Workplace) -> None:
    """Raise ``StepFailed`` if the environment would add a flag such as ``-destroy``."""
    for variable in _CLI_ARGS_VARIABLES:
        flags = {flag for flag, _ in parse_cli_args(workplace.environment, variable)}
        if flags.issubset(ALLOWED_CLI_ARGS):
            continue
        reason = Reason(
            "preparation-failed",
            f"{variable} contains a flag that could change "
            f"what {TOOLS[workplace.stack.tool].program} plans or applies",
            f"Unset it, or keep only {describe_allowed_flags()} in it.",
            names={"variable": variable},
        )
        raise StepFailed(reason)

    for flag, _ in parse_cli_args(workplace.environment, "TF_CLI_ARGS_init"):
        if flag == "-force-copy":
            what = f"TF_CLI_ARGS_init contains {flag}, with which a preview could overwrite a state"
            next_step = "Migrate the state yourself, and remove the flag."
            names = {"variable": "TF_CLI_ARGS_init"}
            raise StepFailed(Reason("preparation-failed", what, next_step, names=names))


def describe_allowed_flags() -> str:
    return f"{', '.join(ALLOWED_CLI_ARGS[:-1])} and {ALLOWED_CLI_ARGS[-1]}"


class Commands:
    """The commands of one stack, and the directories that they use."""

    def __init__(
        self,
        workplace: Workplace,
        private_files: PrivateFiles = NO_PRIVATE_FILES,
        sieve: Callable[[], Sieve] | None = None,
    ) -> None:
        if workplace.built is None:
            raise TypeError("the stack was not prepared")
        self.workplace = workplace
        self.tool = TOOLS[workplace.stack.tool]
        self.job_directory = workplace.built
        self.root_module = Module(workplace.directory, self.tool.suffixes, private_files)
        self.modules = self.root_module.with_local_modules()
        """The root module, followed by the local modules that it calls."""
        self.originals = _name_private_files(workplace.directory, private_files)
        """What messages call each private file."""
        self._sieve = sieve
        var_files = _list_var_files(workplace.stack, private_files)
        self._var_file_flags = [f"-var-file={name}" for name in var_files]

    def code_contains(self, word: str) -> bool:
        """Search the text of the root module and its local modules, without parsing it."""
        return any(word in text for module in self.modules for text in module.files.values())

    # Directories

    @property
    def module_job_directory(self) -> Path:
        """A private directory that all stacks of the root module share during the job."""
        if wrapping := get_wrapping(self.workplace):
            return wrapping.scratch / "module"
        return self.job_directory / _short_digest(self.workplace.stack.path)

    @cached_property
    def init_directory(self) -> Path:
        """A private directory for the stacks that can share one ``init``."""
        stack = self.workplace.stack
        workspace = get_workspace(stack, self.workplace.environment)
        key = [_settings_key(stack), workspace, _set_key(stack)]
        return self.module_job_directory / _short_digest(key)

    @property
    def data_directory(self) -> Path:
        """Replaces ``.terraform``, so that the user's backend and workspace stay untouched."""
        return self.init_directory / "data"

    @property
    def fetched_modules_path(self) -> Path:
        """Where fetched modules are kept, relative to the stack's directory.

        This path becomes ``path.module`` and ends up in values. So it must be the same in every
        job, and should be the one that users get when they run the tool. But stacks with other
        variables may fetch other versions, and so may other workspaces if a source is computed.
        Such stacks get separate directories.
        """
        has_computed_source = any(module.has_computed_source for module in self.modules)
        get_key = _workspace_key if has_computed_source else _settings_key

        stack = self.workplace.stack
        key = get_key(stack)
        for other in self.workplace.neighbours:
            if other.path == stack.path and other.tool in TOOLS and get_key(other) != key:
                return Path(".terraform", "sluiceway", key, "modules")
        return Path(".terraform", "modules")

    # Commands

    def init(self, *, in_workspace: bool = True, plugin_cache: Path | None = None) -> Command:
        """Build ``init``. ``plugin_cache`` overrides the user's ``TF_PLUGIN_CACHE_DIR``."""
        arguments = backend_arguments(self.workplace.stack, self.root_module.private_files)
        backend_flags = [f"-backend-config={argument}" for argument in arguments]
        command = self._build("init", *_AUTOMATION_FLAGS, *backend_flags, *self._var_file_flags)
        command = self._filter_cli_args(command, keep_variables=True)

        if plugin_cache is not None:
            command = _unset(command, "TF_PLUGIN_CACHE_DIR")
            tuning = {**command.tuning, "TF_PLUGIN_CACHE_DIR": str(plugin_cache)}
            command = replace(command, tuning=tuning)

        if in_workspace:
            return replace(command, chatter=(MISSING_WORKSPACE_ERROR,))
        env = {name: value for name, value in command.env.items() if name != "TF_WORKSPACE"}
        return _unset(replace(command, env=env), "TF_WORKSPACE")

    def plan(
        self, plan_file: Path, watch: Callable[[str], None], *, refresh: bool, lock: bool
    ) -> Command:
        flags = [*_AUTOMATION_FLAGS, "-json"]
        if self.workplace.stack.destroy:
            flags.append("-destroy")
        if not refresh:
            flags.append("-refresh=false")
        elif get_wrapping(self.workplace):
            # This overrides whatever Terragrunt puts before our flags.
            flags.append("-refresh=true")
        flags.append("-lock-timeout=60s" if lock else "-lock=false")
        flags += [f"-out={plan_file}", *self._var_file_flags]
        return replace(self._build("plan", *flags, plan_file=plan_file), watch=watch)

    def show(self, plan_file: Path, tool_version: object, *, as_text: bool = False) -> Command:
        accepts_variables = self._show_accepts_variables(tool_version)
        flags = ["-no-color" if as_text else "-json"]
        if accepts_variables:
            flags += self._var_file_flags

        command = self._build("show", *flags, str(plan_file), plan_file=plan_file)
        command = replace(command, shown=as_text)
        return self._filter_cli_args(command, keep_variables=accepts_variables)

    def apply(
        self, plan_file: Path, watch: Callable[[str], None], *, may_forget: bool = False
    ) -> Command:
        """Build ``apply``. It needs the var files again, as a plan omits ephemeral variables."""
        flags = [*_AUTOMATION_FLAGS, "-json", "-lock-timeout=5m", *self._var_file_flags]
        if may_forget:
            flags.append("-suppress-forget-errors")
        command = self._build("apply", *flags, str(plan_file), plan_file=plan_file)
        return replace(command, watch=watch, writes=True, patient=True)

    def state_pull(self) -> Command:
        return self._build_query("state", "pull")

    def workspace_list(self) -> Command:
        return _unset(self._build_query("workspace", "list"), "TF_CLI_ARGS_workspace*")

    def providers_schema(self) -> Command:
        return _unset(self._build_query("providers", "schema", "-json"), "TF_CLI_ARGS_providers*")

    def can_forget(self, tool_version: object) -> bool:
        """Check whether the tool knows ``lifecycle { destroy = false }`` in a resource."""
        version = parse_version(tool_version)
        is_recent = version is not None and version.numbers >= _FIRST_OPENTOFU_WITH_DESTROY_FLAG
        return self.tool.program == "tofu" and is_recent

    def _show_accepts_variables(self, tool_version: object) -> bool:
        # Every supported OpenTofu does, and needs them to decrypt a plan.
        if self.tool.program == "tofu":
            return True
        version = parse_version(tool_version)
        return version is not None and version.numbers >= _FIRST_TERRAFORM_WITH_SHOW_VARIABLES

    def _build_query(self, *arguments: str) -> Command:
        """Build a command that reads the state. OpenTofu may need variables to open it."""
        accepts_variables = self.tool.program == "tofu"
        flags = self._var_file_flags if accepts_variables else []
        command = self._build(*arguments, *flags)
        command = self._filter_cli_args(command, keep_variables=accepts_variables)
        return _unset(command, "TF_CLI_ARGS_state*")

    def _build(self, *arguments: str, plan_file: Path | None = None) -> Command:
        env = {**AUTOMATION_ENV, "TF_DATA_DIR": str(self.data_directory)}
        if workspace := self.workplace.stack.options.get("workspace"):
            env["TF_WORKSPACE"] = workspace

        placeholders = {"<data>": str(self.data_directory)}
        if plan_file is not None:
            placeholders[f"<{plan_file.name}>"] = str(plan_file)

        tmpdir_env = private_tmpdir_env(self.workplace.private)
        return Command(
            (self.tool.program, *arguments),
            self.workplace.directory,
            env,
            without=(*LOGGING_VARIABLES, *tmpdir_env),
            placeholders=placeholders,
            originals=self.originals,
            sieve=self._sieve,
            tuning=tmpdir_env,
        )

    def _filter_cli_args(self, command: Command, *, keep_variables: bool) -> Command:
        """Remove the flags from ``TF_CLI_ARGS`` that ``command`` would reject."""
        command = _unset(command, "TF_CLI_ARGS")
        if not keep_variables:
            return command

        flags = parse_cli_args(self.workplace.environment, "TF_CLI_ARGS")
        kept_flags = [f"{flag}={value}" for flag, value in flags if flag in ("-var", "-var-file")]
        if not kept_flags:
            return command
        return replace(command, tuning={**command.tuning, "TF_CLI_ARGS": shlex.join(kept_flags)})


def _unset(command: Command, variable: str) -> Command:
    """Keep ``command`` from inheriting an environment variable."""
    return replace(command, without=(*command.without, variable))


def _list_var_files(stack: Stack, private_files: PrivateFiles) -> list[str]:
    """Return the values of ``-var-file``, of which a later one wins."""
    named = list(stack.options.get("varFiles", ()))
    in_options = {*named, *stack.options.get("backendConfigFiles", ())}
    auto_loaded = [name for name in private_files.decrypted if name not in in_options]

    files = [private_files.locate(name) for name in (*auto_loaded, *named)]
    if private_files.set_file:
        files.append(str(private_files.set_file))
    return files


def _name_private_files(directory: Path, private_files: PrivateFiles) -> dict[str, str]:
    names = {file: name for name, file in private_files.decrypted.items()}
    if private_files.set_file:
        names[private_files.set_file] = "<set>"

    originals = {}
    for file, name in names.items():
        # The tools print some paths relative to their directory. Those may end in the absolute
        # path, so they are replaced first.
        originals[os.path.relpath(file, directory)] = name
        originals[str(file)] = name
    return originals


def _settings_key(stack: Stack) -> str:
    """Return a key that is equal for stacks that differ only in their workspace."""
    var_files = list(stack.options.get("varFiles", ()))
    # The key can end up in `path.module`, so one env file has the same key wherever it is named.
    env_files = "\n".join(stack.env_files) or None
    return _short_digest([env_files, var_files, backend_arguments(stack)])


def _set_key(stack: Stack) -> list[str]:
    """Tell stacks with ``set`` apart. Its values may be secret, so they can't be in a path."""
    return [stack.id] if stack.settings else []


def _workspace_key(stack: Stack) -> str:
    return _short_digest([_settings_key(stack), stack.options.get("workspace"), *_set_key(stack)])


def _short_digest(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()[:12]
