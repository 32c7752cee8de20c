"""Collects a command's result, and writes it as the step's outputs and the file of ``--result``."""

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.commands.output import write_atomically
from sluiceway.dashboard.body import Board
from sluiceway.reports.result_file import (
    Command,
    DeploymentDocument,
    GoDocument,
    RefusalDocument,
    ResultDocument,
)


@dataclass
class Result:
    """What a command has done so far. ``ResultDocument`` describes the fields."""

    url: str = ""
    comment_url: str = ""
    board: Board | None = None
    """The dashboard as it was last written."""
    deployments: list[DeploymentDocument] = field(default_factory=list)
    refused: list[RefusalDocument] = field(default_factory=list)
    matrix: list[GoDocument] = field(default_factory=list)
    rescan: bool = False
    problems: list[str] = field(default_factory=list)

    def add_refusal(self, stack: str, ticker: str | None, reason: str) -> None:
        if ticker:
            self.refused.append({"stack": stack, "ticker": ticker, "why": reason})
        else:
            self.refused.append({"stack": stack, "why": reason})

    def to_document(self, command: Command, *, ok: bool) -> ResultDocument:
        document: ResultDocument = {
            "version": 1,
            "command": command,
            "outcome": "ok" if ok else "failed",
            "deployments": self.deployments,
            "refused": self.refused,
            "matrix": self.matrix,
            "rescan": self.rescan,
            "problems": self.problems,
        }
        if self.url:
            document["dashboardUrl"] = self.url
        if self.comment_url:
            document["commentUrl"] = self.comment_url
        if self.board is not None:
            counts = Counter(row.state for row in self.board.rows.values())
            document["counts"] = {
                "deploying": counts["deploying"],
                "queued": counts["queued"],
                "pending": counts["pending"],
                "drift": counts["drift"],
                "previewFailed": counts["preview-failed"],
                "inSync": counts["in-sync"],
            }
            if counts["waiting"]:
                document["counts"]["waiting"] = counts["waiting"]
        return document


def write_result(
    document: ResultDocument, environ: Mapping[str, str], result_file: Path | None
) -> list[str]:
    """Write the step's outputs and the JSON file. Return a message for each that failed."""
    errors = []
    if output_file := environ.get("GITHUB_OUTPUT"):
        try:
            with Path(output_file).open("a", encoding="utf-8") as stream:
                stream.writelines(f"{key}={value}\n" for key, value in _list_outputs(document))
        except OSError as error:
            errors.append(f"the outputs of this step can't be written: {error.strerror}")

    if result_file is not None:
        try:
            write_atomically(result_file, (json.dumps(document, indent=2) + "\n").encode())
        except OSError as error:
            errors.append(f"the result file can't be written: {error.strerror}")
    return errors


def _list_outputs(document: ResultDocument) -> Iterator[tuple[str, object]]:
    yield "outcome", document["outcome"]
    yield "dashboard-url", document.get("dashboardUrl", "")
    if url := document.get("commentUrl"):
        yield "comment-url", url

    # These two are empty if there is nothing to do, so that a job's `if` can test them.
    yield "matrix", json.dumps({"include": document["matrix"]}) if document["matrix"] else ""
    yield "rescan", "true" if document["rescan"] else ""

    if counts := document.get("counts"):
        yield "pending", counts["pending"]
        yield "preview-failed", counts["previewFailed"]
        yield "in-sync", counts["inSync"]
