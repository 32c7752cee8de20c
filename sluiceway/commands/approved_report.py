"""Reads the stacks and hashes of ``deploy --approved`` from a JSON report of preview or drift."""

import json
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.commands.arguments import UsageProblem
from sluiceway.commands.project import Project
from sluiceway.model.text import make_visible
from sluiceway.repo_files import read_file

HASH = re.compile(r"[0-9a-f]{16}")

_MAX_REPORT_BYTES = 256 * 1024 * 1024
_NOT_A_REPORT = "is not a report of `preview` or `drift` with --format json"


@dataclass(slots=True)
class ApprovedReport:
    """What a report approves."""

    hashes: dict[str, str] = field(default_factory=dict)
    """The hash of each row that has something to deploy, by stack id."""
    rows: dict[str, object] = field(default_factory=dict)
    """Those rows, not yet validated. They only serve to explain a move."""
    repaired_ids: set[str] = field(default_factory=set)
    ids_without_hash: list[str] = field(default_factory=list)
    """The stacks that failed, wait or are blocked."""


class _InvalidReportError(Exception):
    """The message is the rest of a sentence about the file."""


def read_approved_report(path: Path, project: Project) -> ApprovedReport:
    """Read a report. Raises ``UsageProblem`` unless all of it is valid and about this project."""
    try:
        document = _load_document(path)
        _check_repository(document.get("repository"), project)
        return _collect_approvals(document["stacks"], project)
    except _InvalidReportError as error:
        raise UsageProblem(make_visible(f"--approved: {path} {error}")) from None


def _load_document(path: Path) -> dict[str, Any]:
    try:
        document = json.loads(read_file(path, _MAX_REPORT_BYTES))
    except OSError as error:
        raise _InvalidReportError(f"can't be read: {error.strerror}") from None
    except json.JSONDecodeError as error:
        raise _InvalidReportError(
            f"is truncated or not JSON (line {error.lineno}): write it again with `--output "
            "json=FILE`"
        ) from None
    except (ValueError, RecursionError):
        raise _InvalidReportError(_NOT_A_REPORT) from None

    match document:
        case {"version": 1, "stacks": list()}:
            return dict(document)
    raise _InvalidReportError(_NOT_A_REPORT)


def _check_repository(repository: object, project: Project) -> None:
    """Reject the report of another repository, if the names of both are known."""
    own_name = project.find_name()
    if not repository or not own_name:
        return
    accepted_names = {name.lower() for name in (own_name, *project.config.former_repositories)}
    if str(repository).lower() not in accepted_names:
        raise _InvalidReportError(
            f"is a report of {repository}, and this repository is {own_name}: use a report that "
            "was made here"
        )


def _collect_approvals(rows: list[Any], project: Project) -> ApprovedReport:
    report = ApprovedReport()
    seen_ids: set[str] = set()
    for row in rows:
        stack_id = _read_stack_id(row)
        if stack_id in seen_ids:
            raise _InvalidReportError(f"has two rows for {stack_id}: keep the approved one")
        seen_ids.add(stack_id)
        if row["state"] == "in-sync" or row.get("excused"):
            continue
        if row.get("hash") is None:
            report.ids_without_hash.append(stack_id)
            continue

        if not isinstance(row["hash"], str) or not HASH.fullmatch(row["hash"]):
            raise _InvalidReportError(f"has an invalid hash for {stack_id}")
        if stack_id not in project.stacks_by_id:
            raise _InvalidReportError(
                f"approves {stack_id}, which is not a stack here: check out the commit that was "
                "previewed"
            )
        report.hashes[stack_id] = row["hash"]
        report.rows[stack_id] = row
        if row.get("drift") or row.get("refreshed"):
            report.repaired_ids.add(stack_id)
    return report


def _read_stack_id(row: object) -> str:
    match row:
        case {"outcome": _}:
            raise _InvalidReportError("is the report of a deploy: use one of `preview` or `drift`")
        case {"stack": str(stack_id), "state": str()}:
            return stack_id
    raise _InvalidReportError(_NOT_A_REPORT)
