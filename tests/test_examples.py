"""The pipelines in ``examples/ci``: they can be read, ask for little, and type only what the command line takes."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import typer
import yaml

from sluiceway.cli import app
from tests.github_actions.workflow import WorkflowRun

CI = Path(__file__).parents[1] / "examples" / "ci"
GITHUB: dict[str, Any] = yaml.load((CI / "github-actions.yml").read_text(encoding="utf-8"), yaml.BaseLoader)  # noqa: S506 - text
GITLAB: dict[str, Any] = yaml.load((CI / ".gitlab-ci.yml").read_text(encoding="utf-8"), yaml.BaseLoader)  # noqa: S506 - text


def scripts() -> Iterator[str]:
    """Give every script of both pipelines."""
    for job in GITHUB["jobs"].values():
        yield from (step["run"] for step in job["steps"] if "run" in step)
    for job in (GITLAB["preview"], GITLAB["deploy"]):
        yield from job["script"]


def typed() -> list[list[str]]:
    """Return the arguments of each command that starts Sluiceway."""
    commands = []
    for script in scripts():
        for line in re.findall(r"^sluiceway [a-z][^|\n]*", script, re.MULTILINE):
            commands.append(shlex.split(line)[1:])  # noqa: PERF401 - clearer
    return commands


def parsed(words: list[str]) -> dict[str, Any]:
    program: Any = typer.main.get_command(app)
    command = program.commands[words[0]]
    params: dict[str, Any] = command.make_context(words[0], list(words[1:])).params
    return params


@pytest.mark.slow
def test_every_command_is_one_that_the_command_line_takes() -> None:
    commands = typed()
    assert [words[0] for words in commands] == ["check", "preview", "deploy"] * 2
    for words in commands:
        given = parsed(words)
        if words[0] == "preview":
            assert [output.partition("=")[0] for output in given["output"]][:2] == ["json", "html"]
        if words[0] == "deploy":
            assert Path(given["approved"]).name == "preview.json"


def test_a_command_that_is_not_taken_would_be_told() -> None:
    with pytest.raises(Exception, match="No such option: --form"):
        parsed(["preview", "--form", "json"])


def test_the_deploy_gets_the_report_of_the_preview() -> None:
    assert [script for script in scripts() if "jq" in script or "xargs" in script] == []
    upload, download = (
        next(step["with"] for step in GITHUB["jobs"][job]["steps"] if f"/{action}-artifact@" in step.get("uses", ""))
        for job, action in (("preview", "upload"), ("deploy", "download"))
    )
    assert download["name"] == upload["name"]
    assert "preview.json" in GITLAB["preview"]["artifacts"]["paths"]
    assert GITHUB["jobs"]["deploy"]["needs"] == ["preview", "review"]
    assert GITLAB["deploy"]["needs"] == ["preview"]


def test_workflow_is_read_only_and_a_job_awaiting_approval_blocks_no_other() -> None:
    jobs = GITHUB["jobs"]
    assert GITHUB["permissions"] == {}
    assert {level for job in jobs.values() for level in job["permissions"].values()} == {"read"}
    assert {name: job["environment"] for name, job in jobs.items() if "environment" in job} == {
        "review": "review",
        "deploy": "production",
    }
    assert [name for name, job in {"": GITHUB, **jobs}.items() if "concurrency" in job] == ["deploy"]
    assert jobs["deploy"]["concurrency"]["cancel-in-progress"] == "false"
    assert all(int(job["timeout-minutes"]) <= 60 for job in jobs.values())


def started(event: str, *, fails: str = "", pending: str = "true", head: str = "a/b", **given: Any) -> list[str]:
    """Return the jobs that an event starts, if the preview says ``pending`` and one job ``fails``."""
    github = {
        "event_name": event,
        "event": {"pull_request": {"head": {"repo": {"full_name": head}}}},
        "repository": "a/b",
        "actor": given.pop("actor", "ada"),
        "ref": given.pop("ref", "refs/heads/main" if event in {"push", "workflow_dispatch"} else "refs/pull/1/merge"),
    }
    run = WorkflowRun(GITHUB, github, given)
    done = run.run(lambda job: (job.name != fails, {"preview": {"pending": pending}}))
    return [name for name, one in done.items() if one.result != "skipped"]


def test_github_deploys_only_from_main_and_only_what_a_person_approved() -> None:
    by_hand = {"inputs": {"preview": "7"}, "vars": {"DEPLOY_BY_HAND": "true"}}
    assert started("workflow_dispatch", inputs=by_hand["inputs"]) == []  # no way round the reviewers
    assert started("push") == started("workflow_dispatch") == ["preview", "review", "deploy"]
    assert started("push", fails="review") == ["preview", "review"]
    assert started("push", fails="preview") == started("push", pending="") == ["preview"]
    assert started("push", vars={"DEPLOY_BY_HAND": "true"}) == ["preview"]
    assert started("workflow_dispatch", **by_hand) == ["deploy"]
    assert started("workflow_dispatch", ref="refs/heads/topic") == ["preview"]
    assert started("workflow_dispatch", ref="refs/heads/topic", **by_hand) == []


def test_github_previews_only_where_there_are_secrets() -> None:
    assert started("pull_request") == ["check", "preview"]
    assert started("pull_request", head="some/fork") == started("merge_group") == ["check"]
    assert started("pull_request", actor="dependabot[bot]") == ["check"]
    assert started("push", actor="dependabot[bot]") == []


def test_github_expands_nothing_in_a_script() -> None:
    text = (CI / "github-actions.yml").read_text(encoding="utf-8")
    steps = [step for job in GITHUB["jobs"].values() for step in job["steps"]]
    assert [step["run"] for step in steps if "${{" in step.get("run", "")] == []
    checkouts = [step for step in steps if step.get("uses", "").startswith("actions/checkout@")]
    assert [step["with"] for step in checkouts] == [{"persist-credentials": "false"}] * 3
    assert "pull_request_target" not in text


def test_each_secret_is_in_one_step_and_the_deploys_is_not_in_the_preview() -> None:
    def secrets(job: str) -> list[str]:
        return re.findall(r"secrets\.(\w+)", yaml.safe_dump(GITHUB["jobs"][job]))

    assert (secrets("preview"), secrets("deploy")) == (["KUBECONFIG_PREVIEW"], ["KUBECONFIG_DEPLOY"])
    assert GITLAB["preview"]["environment"]["name"] != GITLAB["deploy"]["environment"]["name"]


def test_gitlab_shows_the_reports_and_a_deploy_waits_for_a_person() -> None:
    preview, deploy = GITLAB["preview"], GITLAB["deploy"]
    assert preview["artifacts"]["reports"] == {"junit": "preview.xml"}
    assert "preview.html" in preview["artifacts"]["paths"]
    assert [rule["when"] for rule in deploy["rules"]] == ["manual"]
    assert deploy["resource_group"] == "production"
    assert {job["extends"] for job in (preview, deploy)} == {".sluiceway"}
