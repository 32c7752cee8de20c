"""What ``sluiceway init`` proposes for ``showValues`` and ``protect`` if there are root modules."""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from sluiceway.adapters.opentofu.code.modules import Module, parse_body, read_text
from sluiceway.adapters.opentofu.tools import LOCK_FILE

USUAL_VALUES = (
    "*size",
    "*size_gb",
    "allocated_storage",
    "desired_*",
    "instance_type",
    "machine_type",
    "node_type",
    "sku_name",
    "*_class",
    "*version",
    "port",
    "*_port",
    "*cidr*",
    "*cidr*[*]",
    "*gress[*].*_port",
    "*gress[*].*cidr*[*]",
)
"""Sizes, classes, versions, ports and CIDRs, also in ``ingress`` and ``egress`` rules."""

# The types that keep data or keys, which no deploy can bring back.
_KEEPERS_BY_PROVIDER = {
    "aws": (
        "aws_db_instance", "aws_rds_cluster", "aws_dynamodb_table", "aws_s3_bucket",
        "aws_ebs_volume", "aws_efs_file_system", "aws_kms_key",
    ),
    "azurerm": (
        "azurerm_resource_group", "azurerm_storage_account", "azurerm_managed_disk",
        "azurerm_*_flexible_server", "azurerm_mssql_database", "azurerm_cosmosdb_account",
        "azurerm_key_vault",
    ),
    "google": (
        "google_project", "google_sql_database_instance", "google_spanner_database",
        "google_bigquery_dataset", "google_storage_bucket", "google_compute_disk",
        "google_kms_crypto_key",
    ),
    "digitalocean": (
        "digitalocean_database_cluster", "digitalocean_spaces_bucket", "digitalocean_volume",
    ),
    "hcloud": ("hcloud_volume",),
    "kubernetes": ("kubernetes_namespace*", "kubernetes_persistent_volume*"),
    "postgresql": ("postgresql_database",),
    "mysql": ("mysql_database",),
}  # fmt: skip

# A module in a registry is named NAMESPACE/NAME/PROVIDER.
_REGISTRY_SOURCE = re.compile(r"(?:[\w.-]+/)?[\w-]+/[\w-]+/(?P<provider>\w+)(?://.*)?")


def suggest_protections(
    root: Path, paths: Sequence[str], suffixes: Sequence[str], generated: Iterable[str] = ()
) -> tuple[str, ...]:
    """Return the types that keep data, for each provider that the root modules use.

    ``generated`` is further code, which Terragrunt adds to them.
    """
    providers = set(re.findall(r'\bprovider\s++"([\w-]++)"', "\n".join(generated)))
    for path in paths:
        providers.update(_find_providers(Module(root / path, suffixes)))

    globs: list[str] = []
    for provider, keepers in _KEEPERS_BY_PROVIDER.items():
        if provider in providers:
            globs += keepers
    return tuple(globs)


def _find_providers(root_module: Module) -> Iterator[str]:
    lock_file = parse_body(read_text(root_module.directory / LOCK_FILE), is_json=False)
    for block in lock_file.blocks_of_type("provider"):
        yield "".join(block.labels).rpartition("/")[2]

    for module in root_module.with_local_modules():
        for block in (*module.blocks("provider"), *module.blocks("resource")):
            yield from (label.partition("_")[0] for label in block.labels[:1])
        for block in module.settings("required_providers"):
            yield from block.attributes
        for source in module.sources:
            if not source.startswith(".") and (match := _REGISTRY_SOURCE.fullmatch(source)):
                yield match["provider"]
