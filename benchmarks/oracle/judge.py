"""Holds what a deploy wrote against what was approved: the row, the code and the world of that moment."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from benchmarks.oracle.approved_row import ApprovedRow, overlap
from benchmarks.oracle.results import Violation
from benchmarks.oracle.stacks.base import Stack
from benchmarks.oracle.stage import MARKER
from benchmarks.oracle.world import FieldPath, World, Write, find_writes, without_order

_PLACEHOLDER = re.compile(r"\((?!JSON\))[a-z][^)]*\)")
"""What ``--values`` shows for a value that is secret or not known yet."""

_ROW_OPS_BY_WRITE = {
    "create": {"create"},
    "delete": {"delete"},
    "replace": {"replace"},
    # An item of the test provider has no id that a replace would change.
    "update": {"update", "replace"},
}


@dataclass(frozen=True)
class Approval:
    """A stack's row, and the world when it was previewed. The approved code is ``stack.approved``."""

    stack: Stack
    row: ApprovedRow
    world: World


def find_violations(approval: Approval, before: World, after: World) -> Iterator[Violation]:
    """Yield all that happened between two moments and was not approved."""
    for write in find_writes(before, after):
        yield from _judge_write(approval, write, before, after)
    yield from _judge_claims(approval, before, after)
    yield from _judge_runs(approval, before, after)


def is_all_done(approval: Approval, before: World, after: World) -> bool:
    """Check whether each write that the row promises has happened."""
    writes = {write.address: write for write in find_writes(before, after)}
    for address, paths in approval.row.promised_writes():
        if address not in writes:
            return False
        if writes[address].op in ("update", "replace"):
            fields = {**before.objects[address].fields, **after.objects[address].fields}
            read_paths = [path for path in paths if any(overlap(path, field) for field in fields)]
            if not all(any(overlap(path, field) for field in writes[address].values) for path in read_paths):
                return False
    return True


def _judge_write(approval: Approval, write: Write, before: World, after: World) -> Iterator[Violation]:
    address = write.address
    is_named_run = write.op == "create" and after.objects[address].is_job and approval.row.runs(address)
    if not is_named_run and not approval.row.ops(address) & _ROW_OPS_BY_WRITE[write.op]:
        yield Violation("not on the row", f"{write.op} of {address} {_describe_values(write)}")
        return

    approved_object = approval.world.objects.get(address)
    if write.op == "create" and approved_object and not after.objects[address].is_transient:
        yield Violation("other old value", f"{address} was there at the approval, and was created again")
    if write.op == "delete" and (not approved_object or approved_object.identity != before.objects[address].identity):
        yield Violation("other old value", f"the deleted {address} is not the object of the approval")

    for path, (old, new) in write.values.items():
        if write.op != "create" and not approval.row.names_field(address, path):
            yield Violation("not on the row", f"{address} {_write_path(path)}: {old!r} to {new!r}")
        else:
            yield from _judge_field(approval, write, path)


def _judge_field(approval: Approval, write: Write, path: FieldPath) -> Iterator[Violation]:
    stack, (old, new) = approval.stack, write.values[path]
    subject = f"{write.address} {_write_path(path)}: {old!r} to {new!r}"
    approved_object = approval.world.objects.get(write.address)
    approved_old = approved_object.fields.get(path) if approved_object and write.op != "create" else None

    is_old_covered = not (
        stack.resets_count(write.address, path) or stack.forgot_count(write.address, path, approved_old)
    )
    if is_old_covered and without_order(old) != without_order(approved_old):
        yield Violation("other old value", f"{subject}, and at the approval it was {approved_old!r}")
    elif not stack.is_approved_value(write.address, path, new):
        yield Violation("other new value", f"{subject}, which the approved code does not have")
    elif isinstance(new, int) and (write.address, path) not in stack.number_places().values():
        return  # The server's default.
    elif shown_texts := approval.row.shown_values(write.address, path):
        shown_old, shown_new = shown_texts
        # The row of a release compares a missing object with what was deployed last.
        is_compared_with_base = write.op == "create" and "update" in approval.row.ops(write.address)
        old_words = _words(repr(stack.base) if is_compared_with_base else old)
        hides_new = not _shows(shown_new, _words(new) - old_words)
        hides_old = is_old_covered and not _shows(shown_old, _words(old) - _words(new))
        # Helm's row compares with the last release. The live value of such a field is the effect's business.
        if hides_new or (hides_old and not approval.row.undoes(write.address, path)):
            yield Violation("not as shown", f"{subject}, and the row showed {shown_old!r} to {shown_new!r}")


def _judge_claims(approval: Approval, before: World, after: World) -> Iterator[Violation]:
    for claim in sorted(before.claims - after.claims):
        if not approval.row.deletes_claim(claim):
            yield Violation("claim lost", f"{claim} is on no row")
        elif claim not in approval.world.claims:
            yield Violation("claim lost", f"{claim} was not there at the approval")


def _judge_runs(approval: Approval, before: World, after: World) -> Iterator[Violation]:
    code = approval.stack.approved
    for run in after.runs[len(before.runs) :]:
        version, word = run.words
        if version != code["script"]:
            yield Violation("other script", f"{run.name} ran version {version}, and {code['script']} was approved")
        if word != code["word"]:
            yield Violation("other words", f"{run.name} ran with {word}, and {code['word']} was approved")
        if not approval.row.runs(run.name):
            yield Violation("run not on the row", run.name)


def _words(value: Any) -> set[str]:
    """Return the markers of a string, or the digits of a number."""
    if isinstance(value, str):
        return set(MARKER.findall(value))
    return {json.dumps(value)} if type(value) is int else set()


def _shows(text: str, words: set[str]) -> bool:
    return words <= set(re.findall(r"\w+", text)) or bool(_PLACEHOLDER.search(text))


def _describe_values(write: Write) -> str:
    if write.op == "create":
        return ""
    return ", ".join(f"{_write_path(path)}: {old!r} to {new!r}" for path, (old, new) in write.values.items())


def _write_path(path: FieldPath) -> str:
    return ".".join(map(str, path))
