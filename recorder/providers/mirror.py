"""Makes OpenTofu and Terraform load providers from the asset cache, never from a registry."""

import json
import os
from collections.abc import Iterable, Mapping
from pathlib import Path

from recorder import tools

TOOLS = ("opentofu", "terraform", "terragrunt")
"""The tools that use the mirror."""

_CLI_CONFIG = """\
provider_installation {{
  filesystem_mirror {{
    path = {path}
  }}
}}
"""


def set_up(directory: Path, environment: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Write a CLI configuration to ``directory``, and return the variables for the tools."""
    # Errors print the mirror's path. A link keeps that path inside the take's directory, which a
    # recording replaces with a placeholder.
    mirror = directory / "mirror"
    cached_mirror = tools.cache_directory(environment) / tools.MIRROR
    if not cached_mirror.is_dir():
        mirror.mkdir(exist_ok=True)
    elif not mirror.exists():
        mirror.symlink_to(cached_mirror)

    config_file = directory / "cli.tfrc"
    quoted_path = json.dumps(str(mirror), ensure_ascii=False)
    config_file.write_text(_CLI_CONFIG.format(path=quoted_path), "utf-8")
    return {
        "TF_CLI_CONFIG_FILE": str(config_file),
        "SHELF_DIR": str(directory / "shelf"),
        "CHECKPOINT_DISABLE": "1",
    }


def find_providers(file_contents: Iterable[str]) -> list[str]:
    """Return the tool names of the test providers whose source address appears in the files."""
    all_text = "\n".join(file_contents)
    return [name for name in tools.PROVIDERS if tools.provider_source(name) in all_text]
