"""The options of a stack with ``tool: opentofu`` or ``tool: terraform``."""

from typing import Annotated

from pydantic import Field

from sluiceway.adapters.options import Maybe, Options, text_of

_Workspace = Annotated[
    str, text_of(r"(?!\.\.?$)[A-Za-z0-9._-]+", "the name of a workspace: letters, digits, `.`, `_` and `-`")
]
_VarFile = Annotated[
    str,
    text_of(
        r"(?!/)[^\\\u0000-\u001f]*[^/\\\u0000-\u001f]",
        "the path of a file, relative to the stack's directory, with forward slashes",
    ),
]
_BackendFile = Annotated[
    str,
    text_of(
        r"(?!/)[^=\\\u0000-\u001f]*[^=/\\\u0000-\u001f]",
        "the path of a file, relative to the stack's directory, with forward slashes and without `=`",
    ),
]
"""With ``=`` in it the tools would take the path for a setting."""


class RootModuleOptions(Options):
    """Options of a stack with `tool: opentofu` or `tool: terraform`."""

    workspace: Maybe[_Workspace] = Field(
        None, description="The workspace, passed as `TF_WORKSPACE`. One that does not exist yet is made."
    )
    var_files: list[_VarFile] = Field(
        default_factory=list,
        description="Files for `-var-file`, relative to the stack's directory. A later one wins.",
    )
    backend_config_files: list[_BackendFile] = Field(
        default_factory=list,
        description="Files for `-backend-config`, which complete a partial backend. Relative to the stack's directory.",
    )
    local_state: bool = Field(
        default=False,
        description="The state is a file on this machine, and is meant to be. Without it, a root module that has no "
        "backend is not deployed where `CI` is set.",
    )
