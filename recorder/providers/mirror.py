"""Gives OpenTofu and Terraform their providers from the asset cache, so that they never ask a registry."""

import json
import os
from collections.abc import Iterable, Mapping
from pathlib import Path

from recorder import tools

TOOLS = ("opentofu", "terraform")
"""The tools that load providers."""


def find_providers(texts: Iterable[str]) -> list[str]:
    """Return the recorder's providers whose source address stands in ``texts``, as ``tools.find`` takes them."""
    text = "\n".join(texts)
    return [name for name in tools.PROVIDERS if tools.provider_source(name) in text]


def set_up(directory: Path, environment: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Write a CLI configuration into ``directory``; return the variables that name it, and the shelf beside it."""
    # Errors print the mirror's path. Behind a link it is one of the take's own, and has a placeholder.
    mirror, cached = directory / "mirror", tools.cache_directory(environment) / tools.MIRROR
    if not cached.is_dir():
        mirror.mkdir(exist_ok=True)
    elif not mirror.exists():
        mirror.symlink_to(cached)
    path = json.dumps(str(mirror), ensure_ascii=False)
    config = directory / "cli.tfrc"
    config.write_text(
        f"provider_installation {{\n  filesystem_mirror {{\n    path = {path}\n  }}\n}}\n", "utf-8"
    )
    return {
        "TF_CLI_CONFIG_FILE": str(config),
        "SHELF_DIR": str(directory / "shelf"),
        "CHECKPOINT_DISABLE": "1",
    }
