"""The options of a stack with ``tool: opentofu`` or ``tool: terraform``."""

import re
from typing import Annotated, Any

from pydantic import BeforeValidator, Field

from sluiceway.adapters.options import Maybe, Options, text_of

_CREDENTIAL_KEY = re.compile(
    r"(?:\w*_)?(?:password|secret|token|credentials"
    r"|(?:access|secret|private|encryption|customer)_key(?:_pem)?)"
    r"|client_key|client_certificate|http_auth|headers|auth"
)

# A password in a URL, or a credential in a query or a connection string.
_CREDENTIAL_IN_VALUE = re.compile(
    r"://[^/@:\s]*+:[^/@\s]*+@|(?:password|token|secret|\bsig)\"?\s*+=", re.IGNORECASE
)


def _prepare_backend_settings(settings: Any) -> Any:
    """Reject credentials before another check can quote one, and convert booleans to strings."""
    if not isinstance(settings, dict):
        return settings

    rejected = [key for key, value in settings.items() if is_credential(str(key), str(value))]
    if rejected:
        raise ValueError(
            f"has a credential in {', '.join(rejected)}, which would be visible on the command "
            "line: set the backend's environment variable instead"
        )
    return {
        key: str(value).lower() if isinstance(value, bool) else value
        for key, value in settings.items()
    }


def is_credential(key: str, value: str) -> bool:
    # A malformed key is rejected later, and `kms_encryption_key` only names a key.
    if not re.fullmatch(r"\w+", key) or key == "kms_encryption_key":
        return False
    return bool(_CREDENTIAL_KEY.fullmatch(key) or _CREDENTIAL_IN_VALUE.search(value))


_Workspace = Annotated[
    str,
    text_of(
        r"(?!\.\.?$)[A-Za-z0-9._-]+", "the name of a workspace: letters, digits, `.`, `_` and `-`"
    ),
]
_VarFile = Annotated[
    str,
    text_of(
        r"(?!/)[^\\\u0000-\u001f]*[^/\\\u0000-\u001f]",
        "the path of a file, relative to the stack's directory, with forward slashes",
    ),
]
# The tools would read a path that contains `=` as a setting.
_BackendFile = Annotated[
    str,
    text_of(
        r"(?!/)[^=\\\u0000-\u001f]*[^=/\\\u0000-\u001f]",
        "the path of a file, relative to the stack's directory, "
        "with forward slashes and without `=`",
    ),
]
_BackendKey = Annotated[
    str, text_of(r"[a-z][a-z0-9_]*", "the name of a backend's setting, such as `bucket`")
]
_BackendValue = Annotated[str, text_of(r"[^\u0000-\u001f]*", "text of one line")]
_BackendSettings = Annotated[
    dict[_BackendKey, _BackendValue], BeforeValidator(_prepare_backend_settings)
]


class RootModuleOptions(Options):
    """Options of a stack with `tool: opentofu` or `tool: terraform`."""

    workspace: Maybe[_Workspace] = Field(
        None,
        description="The workspace, passed as `TF_WORKSPACE`. It is created if it does not exist.",
    )
    var_files: list[_VarFile] = Field(
        default_factory=list,
        description="Files for `-var-file`, relative to the stack's directory. Later files override earlier ones.",
    )
    backend_config_files: list[_BackendFile] = Field(
        default_factory=list,
        description="Files for `-backend-config`, which complete a partial backend. "
        "Relative to the stack's directory.",
    )
    backend_config: _BackendSettings = Field(
        default_factory=dict,
        description="Settings that complete a partial backend, passed as "
        "`-backend-config=key=value`. They override `backendConfigFiles`. "
        "Credentials are rejected: those belong in the environment.",
    )
    local_state: bool = Field(
        default=False,
        description="Confirms that the state is meant to be a file on this machine. "
        "Without it, a root module that has no backend is not deployed if `CI` is set.",
    )
