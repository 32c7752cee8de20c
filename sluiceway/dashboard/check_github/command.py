"""``sluiceway check-github``: runs the probe with a job's token, and reports what works."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

from sluiceway import __version__
from sluiceway.commands.arguments import Arguments
from sluiceway.commands.output import Output
from sluiceway.dashboard.check_github.probe import Finding, Probe, Verdict
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.workflow.events import check_event_is_safe
from sluiceway.dashboard.workflow.result import Result
from sluiceway.model.text import escape_markdown, format_count, make_visible
from sluiceway.processes.signals import handle_signals

_UNCHECKABLE = (
    Finding(
        Verdict.UNCHECKED,
        "Whether a click from an old browser tab changes only the box",
        "No job can click a box. Sluiceway deploys nothing from a row that an edit changed.",
    ),
    Finding(
        Verdict.UNCHECKED,
        "Keeping a comment on a pull request",
        "Only a pull request's own run has that token: the first one with `pr-comment` shows it.",
    ),
)


def check_github(args: Arguments, output: Output, probe: Probe, result: Result) -> None:
    """Run all checks and print a report. Whatever fails or gets no response fails the command."""
    if problem := check_event_is_safe(probe.run):
        raise DashboardError(problem)
    probe.run.require_attempt()

    findings = []
    # With the signals handled, a cancelled job cleans up too.
    with handle_signals():
        try:
            for finding in probe.run_checks():
                probe.log.write(make_visible(f"{finding.verdict}: {finding.subject}"))
                findings.append(finding)
        finally:
            leftovers = list(probe.clean_up())
    findings += _UNCHECKABLE

    conclusion = _conclude(findings, probe, result)
    headline = f"Sluiceway {__version__} on {probe.run.server}: {conclusion}."
    output.text(_format_report(headline, findings, leftovers, escape=make_visible))
    for problem in result.problems:
        probe.log.annotate("error", problem)

    if summary_file := args.environ.get("GITHUB_STEP_SUMMARY"):
        # An error does not matter here, because stdout has the same report.
        with suppress(OSError), Path(summary_file).open("a", encoding="utf-8") as stream:
            stream.write(_format_report(headline, findings, leftovers, escape=_to_markdown))


def _conclude(findings: Sequence[Finding], probe: Probe, result: Result) -> str:
    """Add the problems to the result, and return the overall verdict."""
    failures = [finding for finding in findings if finding.verdict is Verdict.FAILS]
    for failure in failures:
        result.problems.append(
            make_visible(f"{Verdict.FAILS}: {failure.subject}. {failure.detail}")
        )

    if failures:
        verb = "does" if len(failures) == 1 else "do"
        return f"{format_count(len(failures), 'thing')} that Sluiceway needs {verb} not work"
    if probe.missed_response:
        conclusion = "GitHub did not answer everything: run this again"
        result.problems.append(f"{conclusion}.")
        return conclusion
    return "Everything that could be checked works"


def _format_report(
    headline: str,
    findings: Sequence[Finding],
    leftovers: Sequence[str],
    escape: Callable[[str], str],
) -> str:
    sections: dict[str, list[str]] = {verdict: [] for verdict in Verdict}
    for finding in findings:
        sections[finding.verdict].append(f"{finding.subject}. {finding.detail}".strip())
    sections["Left behind"] = list(leftovers)

    lines = [escape(headline)]
    for title, items in sections.items():
        if items:
            lines += ["", f"{title}:"]
            lines += [f"- {escape(item)}" for item in items]
    return "\n".join(lines) + "\n"


def _to_markdown(text: str) -> str:
    """Escape a sentence that may quote GitHub. Our backticks are dropped, not shown escaped."""
    return escape_markdown(text.replace("`", ""))
