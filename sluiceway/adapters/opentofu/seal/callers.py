"""The attributes of data sources that say who is calling. A preview and its deploy may have different roles."""

from typing import Any

_EVERY_ATTRIBUTE = None

_CALLER_ATTRIBUTES: dict[str, tuple[str, ...] | None] = {
    "aws_caller_identity": ("arn", "user_id"),
    "aws_iam_session_context": _EVERY_ATTRIBUTE,
    "aws_eks_cluster_auth": ("token",),
    "aws_ecr_authorization_token": ("authorization_token", "password", "expires_at"),
    "aws_ecrpublic_authorization_token": ("authorization_token", "password", "expires_at"),
    "aws_codeartifact_authorization_token": ("authorization_token", "expiration"),
    "azurerm_client_config": ("id", "client_id", "object_id"),
    "azuread_client_config": ("id", "client_id", "object_id"),
    "azapi_client_config": ("object_id",),
    "google_client_config": ("access_token",),
    "google_client_openid_userinfo": _EVERY_ATTRIBUTE,
    "google_service_account_access_token": ("access_token",),
    "google_service_account_id_token": ("id_token",),
}


def tells_caller(data_type: str, path: tuple[str, ...]) -> bool:
    """Tell whether the value at ``path`` of a data source depends on who is calling. An empty path is all of it."""
    if data_type not in _CALLER_ATTRIBUTES:
        return False
    attributes = _CALLER_ATTRIBUTES[data_type]
    return attributes is None or not path or path[0] in attributes


def without_caller(data_type: str, values: dict[str, Any]) -> dict[str, Any]:
    """Return what a data source read, without the attributes that depend on who is calling."""
    return {name: value for name, value in values.items() if not tells_caller(data_type, (name,))}
