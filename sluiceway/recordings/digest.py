"""Computes the digest that shows whether a recording was edited.

It covers the parsed content and not the YAML text, so a checkout's line endings don't affect it. It
guards against accidents only, because anyone can compute a new one.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence

from sluiceway.recordings.format import RecordedCommand, RecordedStep


def digest_steps(steps: Sequence[RecordedStep]) -> str:
    # Recordings store this digest, so the structure below must never change.
    structure = []
    for step, changed_files in with_changed_files(steps):
        commands = [_list_fields(command) for command in step.commands]
        structure.append([step.action, step.name, changed_files, commands])

    # JSON can't hold bytes, so each output and file is represented by its own digest.
    serialised = json.dumps(structure, sort_keys=True, default=_sha256)
    return f"sha256:{_sha256(serialised.encode())}"


def with_changed_files(
    steps: Sequence[RecordedStep],
) -> Iterator[tuple[RecordedStep, dict[str, bytes | None]]]:
    """Yield each step with the files that changed since the previous step. None means deleted."""
    previous_files: Mapping[str, bytes] = {}
    for step in steps:
        changed_names = {name for name, _ in previous_files.items() ^ step.files.items()}
        yield step, {name: step.files.get(name) for name in sorted(changed_names)}
        previous_files = step.files


def _list_fields(command: RecordedCommand) -> list[object]:
    invocation = command.invocation
    fields: list[object] = [
        invocation.argv,
        invocation.cwd,
        invocation.env,
        command.exit_code,
        command.stdout,
        command.stderr,
    ]
    if command.written_files:
        fields.append(command.written_files)
    return fields


def _sha256(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()
