"""Reads a stack file's encryption settings, and keeps Pulumi from writing them to the checkout."""

from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.decryption import is_encrypted
from sluiceway.adapters.encrypted_files import display_path
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import as_string, load_object
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.project.project_file import (
    Project,
    read_bytes_or_empty,
    read_settings,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack

_KEY_SETTINGS = ("encryptionsalt", "encryptedkey")
ENCRYPTION_SETTINGS = ("secretsprovider", *_KEY_SETTINGS)


def read_encryption_settings(stack_file: Path) -> dict[str, str]:
    settings = read_settings(stack_file)
    values = {name: as_string(settings.get(name)) for name in ENCRYPTION_SETTINGS}
    return {name: value for name, value in values.items() if value}


def has_key(stack_file: Path) -> bool:
    return not read_encryption_settings(stack_file).keys().isdisjoint(_KEY_SETTINGS)


def find_sops_files(stack: Stack, root: Path, project: Project | None) -> Iterator[Reason]:
    """Yield a reason for the project file and for the stack file if SOPS encrypted them."""
    files = [project.file, project.stack_file(stack.name or "")] if project else []
    for file in files:
        if is_encrypted(file, root):
            name = display_path(file, root)
            yield Reason(
                "preparation-failed",
                f"{name} is encrypted with SOPS, which Pulumi can't read",
                "Keep its secrets with `pulumi config set --secret`, or move them to an encrypted "
                "envFile and pass them with `set`.",
                names={"file": name},
            )


def copy_if_keyless(workplace: Workplace, project: Project) -> Path | None:
    """Return a private copy of the stack file, if Pulumi would add a key to the original.

    It does that on a self-managed backend, using whatever passphrase it was given. Pulumi Cloud
    needs no key and must not get a copy, since ``--config-file`` would override a config that is
    kept in the cloud.
    """
    original = project.stack_file(workplace.stack.name or "")
    if has_key(original) or not is_self_managed(workplace, project):
        return None
    copy = create_plan_file(workplace.private, f"stack{original.suffix}")
    copy.write_bytes(read_bytes_or_empty(original))
    return copy


def is_self_managed(workplace: Workplace, project: Project) -> bool:
    cache_key = ("pulumi's backend is self-managed", project.setting("backend", "url"))
    if cache_key not in workplace.shared:
        url = _fetch_backend_url(workplace)
        if not url:
            # The preview will fail for the same reason, and explain it.
            return False
        workplace.shared[cache_key] = not url.startswith(("https://", "http://"))
    return bool(workplace.shared[cache_key])


def _fetch_backend_url(workplace: Workplace) -> str:
    outcome = workplace.runner.run(commands.whoami(workplace))
    if not succeeded(outcome):
        return ""
    try:
        return as_string(load_object(outcome.stdout, "").get("url"))
    except UnreadableOutput:
        return ""
