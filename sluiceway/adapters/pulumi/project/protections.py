"""The types that ``init`` proposes for ``protect``, by the providers that a project uses."""

import re
from collections.abc import Iterable
from pathlib import Path

from sluiceway.adapters.pulumi.project.project_file import read_bytes_or_empty, read_project

_KEEPERS_OF_DATA = {
    "aws": (
        "aws:rds/instance:Instance",
        "aws:rds/cluster:Cluster",
        "aws:dynamodb/table:Table",
        "aws:s3/bucket:Bucket",
        "aws:s3/bucketV2:BucketV2",
        "aws:ebs/volume:Volume",
        "aws:efs/fileSystem:FileSystem",
        "aws:kms/key:Key",
    ),
    "gcp": (
        "gcp:sql/databaseInstance:DatabaseInstance",
        "gcp:storage/bucket:Bucket",
        "gcp:bigquery/dataset:Dataset",
        "gcp:compute/disk:Disk",
        "gcp:kms/cryptoKey:CryptoKey",
    ),
    "azure-native": (
        "azure-native:resources:ResourceGroup",
        "azure-native:storage:StorageAccount",
        "azure-native:sql:Database",
        "azure-native:dbforpostgresql:Server",
        "azure-native:keyvault:Vault",
    ),
    "kubernetes": (
        "kubernetes:core/v1:PersistentVolumeClaim",
        "kubernetes:core/v1:PersistentVolume",
        "kubernetes:core/v1:Namespace",
    ),
}
_FILES_THAT_NAME_PROVIDERS = (
    "Pulumi.*",
    "Main.*",
    "package.json",
    "requirements*.txt",
    "pyproject.toml",
    "go.mod",
    "*.??proj",
    "pom.xml",
    "build.gradle*",
)
# A package such as @pulumi/aws, pulumi_aws or Pulumi.Aws, or a type or config key such as aws:s3.
_PROVIDER = re.compile(
    rb"(?:pulumi[-_/.:]|<artifactId>|[\s\"'](?=[\w-]+:\w))(aws|gcp|azure[-_]?native|kubernetes)",
    re.IGNORECASE,
)


def list_usual_protections(root: Path, paths: Iterable[str]) -> tuple[str, ...]:
    directories: set[Path] = set()
    for path in paths:
        if project := read_project(root / path):
            directories.update((project.file.parent, project.program_directory))

    providers: set[str] = set()
    for directory in directories:
        for pattern in _FILES_THAT_NAME_PROVIDERS:
            for file in directory.glob(pattern):
                names = _PROVIDER.findall(read_bytes_or_empty(file))
                providers.update(_remove_separators(name.decode()) for name in names)

    protections: list[str] = []
    for provider, types in _KEEPERS_OF_DATA.items():
        if _remove_separators(provider) in providers:
            protections += types
    return tuple(protections)


def _remove_separators(name: str) -> str:
    return re.sub("[-_]", "", name.lower())
