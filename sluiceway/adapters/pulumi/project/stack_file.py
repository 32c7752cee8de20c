"""The stack file's encryption settings, and the private copy that keeps Pulumi from writing them into the checkout."""

from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.encrypted_files import find_encrypted_files
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import as_string, load_object
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.project.project_file import Project, content_of, read_mapping
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack

_KEYS = ("encryptionsalt", "encryptedkey")


def encryption_settings(stack_file: Path) -> dict[str, str]:
    """Return the settings of a stack file that say how its secrets are encrypted."""
    settings = read_mapping(stack_file)
    if not isinstance(settings, dict):
        return {}
    return {
        name: value
        for name in ("secretsprovider", *_KEYS)
        if (value := as_string(settings.get(name)))
    }


def encrypted_with_sops(stack: Stack, root: Path, project: Project | None) -> Iterator[Reason]:
    """Yield a refusal for the project file and the stack file if SOPS encrypted them: Pulumi takes them as they are."""
    return find_encrypted_files(
        [project.file, project.stack_file(stack.name or "")] if project else [], root
    )


def private_copy(place: Workplace, project: Project) -> Path | None:
    """Return a copy of the stack file for Pulumi to use, if it would otherwise add a key to the original.

    It does so on a self-managed backend, with whatever passphrase it was given. Pulumi Cloud needs no key in the file,
    and must not be given a copy: ``--config-file`` would override a config that is kept in the cloud.
    """
    original = project.stack_file(place.stack.name or "")
    if encryption_settings(original).keys() & _KEYS or not _is_self_managed(place, project):
        return None
    copy = create_plan_file(place.private, f"stack{original.suffix}")
    copy.write_bytes(content_of(original))
    return copy


def _is_self_managed(place: Workplace, project: Project) -> bool:
    cache_key = ("pulumi's backend is self-managed", project.text("backend", "url"))
    if cache_key not in place.shared:
        outcome = place.runner.run(commands.whoami(place))
        try:
            url = (
                as_string(load_object(outcome.stdout, "").get("url")) if succeeded(outcome) else ""
            )
        except UnreadableOutput:
            url = ""
        if not url:  # the preview fails for the same reason, and explains it
            return False
        place.shared[cache_key] = not url.startswith(("https://", "http://"))
    return bool(place.shared[cache_key])
