"""The jobs that ``init`` writes for pull requests, once they are commented in, and the workflow of ``check-github``."""

import re
from pathlib import Path

import pytest
import yaml

from sluiceway.commands.init.workflow_text import ACTION, job_steps, workflow_text
from sluiceway.workflows.permissions import REQUIRED_PERMISSIONS
from tests.github_actions import shipped
from tests.github_actions.workflow import WorkflowRun
from tests.test_examples import parsed
from tests.workflows.test_checks import ROOT, run_check


def commented_in(*tools, root="."):
    text = workflow_text("acme/sluiceway@v1", root=root, steps=job_steps(Path(), dict.fromkeys(tools, ())))
    return shipped.commented_in(text)


def commands(text):
    jobs = yaml.safe_load(text)["jobs"]
    steps = (step for name in ("pr-preview", "pr-comment") for step in jobs[name]["steps"])
    return [step["with"] for step in steps if "sluiceway@" in step.get("uses", "")]


@pytest.mark.slow
def test_the_preview_gets_only_the_tools_that_have_an_account_for_it(tmp_path):
    text = commented_in("helm", "kubectl", "opentofu", "pulumi", root="deploy")
    preview, comment = commands(text)
    jobs = yaml.safe_load(text)["jobs"]

    assert parsed(preview["command"].split())["tool"] == ("helm", "kubectl")
    assert (preview["root"], comment["root"]) == ("deploy", "deploy")
    assert "Stacks of opentofu and pulumi are listed without a preview" in " ".join(text.replace("#", "").split())
    assert re.findall(r"secrets\.(\w+)", yaml.safe_dump(jobs["pr-preview"])) == ["KUBECONFIG_PREVIEW"]
    assert not re.search("secrets|checkout", yaml.safe_dump(jobs["pr-comment"]))
    assert (jobs["pr-preview"]["permissions"], jobs["pr-comment"]["permissions"]) == (
        {"contents": "read"},
        REQUIRED_PERMISSIONS["pr-comment"],
    )
    assert run_check(tmp_path, text) == []


def test_without_such_a_tool_the_jobs_have_no_secret():
    text = commented_in("opentofu")

    assert parsed(commands(text)[0]["command"].split())["tool"] == ()
    assert "{{ secrets" not in text.partition("  pr-preview:")[2]


@pytest.mark.parametrize(
    ("source", "author", "actor", "previews", "started"),
    [
        ("octo/shop", "ada", "ada", True, ["check", "pr-preview", "pr-comment"]),
        ("octo/shop", "ada", "ada", False, ["check", "pr-preview", "pr-comment"]),
        ("eve/shop", "eve", "eve", True, ["check"]),
        ("octo/shop", "dependabot[bot]", "ada", True, ["check"]),
        ("octo/shop", "ada", "dependabot[bot]", True, ["check"]),
    ],
)
def test_which_jobs_a_pull_request_starts(source, author, actor, previews, started):
    pull = {"number": 1, "head": {"repo": {"full_name": source}}, "user": {"login": author}}
    event = {"pull_request": pull, "repository": {"fork": False}}
    github = {"event_name": "pull_request", "event": event, "repository": "octo/shop", "actor": actor}
    workflow = yaml.load(commented_in("kubectl"), yaml.CBaseLoader)  # noqa: S506 - makes text alone

    done = WorkflowRun(workflow, github).run(lambda job: (previews or job.name != "pr-preview", {}))

    assert [name for name, job in done.items() if job.result != "skipped"] == started


def test_check_reports_too_many_or_too_few_permissions(tmp_path):
    text = commented_in("kubectl").replace("      pull-requests: write # the comment\n", "")
    before, _, after = text.rpartition("contents: read # the checkout\n")

    few, many = run_check(tmp_path, f"{before}pull-requests: write\n{after}")

    assert "error: jobs" in few
    assert "`pull-requests: write`" in few
    assert "the job `pr-preview` runs a pull request's code with a token that may have write access" in many


def test_check_github_has_the_permissions_of_the_dashboard(tmp_path):
    text = (ROOT / "examples" / "check-github" / "check-github.yml").read_text(encoding="utf-8")
    (job,) = yaml.safe_load(text)["jobs"].values()

    assert (job["permissions"], parsed(job["steps"][0]["with"]["command"].split())["wait"]) == (
        REQUIRED_PERMISSIONS["auto"],
        5,
    )
    assert run_check(tmp_path, text.replace(ACTION, "acme/sluiceway@v1")) == []


def test_the_docs_show_the_policy_of_the_example():
    shown = re.search("```yaml\n(.*?)```", (ROOT / "docs" / "pull-requests.md").read_text(encoding="utf-8"), re.DOTALL)

    assert f"{shown[1]}---" in (ROOT / "examples" / "preview-account" / "account.yaml").read_text(encoding="utf-8")
