"""What a dashboard command hands to later steps: the step's outputs, and the JSON file of ``--result``."""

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
    """What a command has come to so far; the fields are those of :class:`ResultDocument`.

    ``board`` is the dashboard as it was last written.
    """

    url: str = ""
    comment_url: str = ""
    board: Board | None = None
    deployments: list[DeploymentDocument] = field(default_factory=list)
    refused: list[RefusalDocument] = field(default_factory=list)
    matrix: list[GoDocument] = field(default_factory=list)
    rescan: bool = False
    problems: list[str] = field(default_factory=list)

    def document(self, command: Command, *, ok: bool) -> ResultDocument:
        """Return the JSON document."""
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
            rows = Counter(row.state for row in self.board.rows.values())
            document["counts"] = {
                "deploying": rows["deploying"],
                "queued": rows["queued"],
                "pending": rows["pending"],
                "drift": rows["drift"],
                "previewFailed": rows["preview-failed"],
                "inSync": rows["in-sync"],
            }
        return document


def write_result(
    document: ResultDocument, environ: Mapping[str, str], file: Path | None
) -> list[str]:
    """Write the step's outputs (``GITHUB_OUTPUT``) and the JSON file; return what could not be written."""
    problems = []
    try:
        if name := environ.get("GITHUB_OUTPUT"):
            with Path(name).open("a", encoding="utf-8") as stream:
                stream.writelines(f"{key}={value}\n" for key, value in _outputs(document))
    except OSError as error:
        problems.append(f"the outputs of this step can't be written: {error.strerror}")
    try:
        if file is not None:
            write_atomically(file, (json.dumps(document, indent=2) + "\n").encode())
    except OSError as error:
        problems.append(f"the result file can't be written: {error.strerror}")
    return problems


def _outputs(document: ResultDocument) -> Iterator[tuple[str, object]]:
    yield "outcome", document["outcome"]
    yield "dashboard-url", document.get("dashboardUrl", "")
    if url := document.get("commentUrl"):
        yield "comment-url", url
    # Empty where there is nothing to deploy, so that a job's condition can test it.
    yield "matrix", json.dumps({"include": document["matrix"]}) if document["matrix"] else ""
    yield "rescan", "true" if document["rescan"] else ""
    if counts := document.get("counts"):
        yield "pending", counts["pending"]
        yield "preview-failed", counts["previewFailed"]
        yield "in-sync", counts["inSync"]
