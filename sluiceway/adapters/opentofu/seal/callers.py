"""Lists the attributes of data sources that depend on the caller's identity.

A preview and its deploy may run with different roles, so these attributes can differ between them.
"""

from typing import Any

_EVERY_ATTRIBUTE = None

_IDENTITY_ATTRIBUTES: dict[str, tuple[str, ...] | None] = {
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


def depends_on_identity(data_type: str, path: tuple[str, ...]) -> bool:
    """Check the value at ``path`` of a data source. An empty path means any of its attributes."""
    if data_type not in _IDENTITY_ATTRIBUTES:
        return False
    attributes = _IDENTITY_ATTRIBUTES[data_type]
    return attributes is _EVERY_ATTRIBUTE or not path or path[0] in attributes


def remove_identity(data_type: str, attributes: dict[str, Any]) -> dict[str, Any]:
    """Return the attributes of a data source that are the same for every caller."""
    return {
        name: value
        for name, value in attributes.items()
        if not depends_on_identity(data_type, (name,))
    }
