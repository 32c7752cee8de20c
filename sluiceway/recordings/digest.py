"""The digest of a recording's steps. It is of the texts, not their YAML, so a checkout's line ends don't count."""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence

from sluiceway.recordings.format import RecordedStep


def digest_steps(steps: Sequence[RecordedStep]) -> str:
    """Return what changes with any edit of ``steps``. It shows accidents; whoever wants to can compute a new one."""
    described = [
        [
            step.action,
            step.name,
            files,
            [
                [
                    it.invocation.argv,
                    it.invocation.cwd,
                    it.invocation.env,
                    it.exit_code,
                    it.stdout,
                    it.stderr,
                ]
                for it in step.commands
            ],
        ]
        for step, files in with_changed_files(steps)
    ]
    return f"sha256:{_sha256(json.dumps(described, sort_keys=True, default=_sha256).encode())}"


def with_changed_files(
    steps: Sequence[RecordedStep],
) -> Iterator[tuple[RecordedStep, dict[str, bytes | None]]]:
    """Yield each step with the files that differ from the step before, in order; None for one that is gone."""
    before: Mapping[str, bytes] = {}
    for step in steps:
        changed = sorted({name for name, _ in before.items() ^ step.files.items()})
        yield step, {name: step.files.get(name) for name in changed}
        before = step.files


def _sha256(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()
