"""Warnings about valid workflows that go wrong on GitHub, tested on old and current shipped workflows."""

from pathlib import Path

import pytest

from sluiceway.commands.init.workflow_text import job_steps, workflow_text
from sluiceway.workflows import Stacks, check_workflows
from tests.github_actions.shipped import commented_in
from tests.workflows.test_checks import MANY, ROOT, SHIPPED, replace_exactly

OLD_WORKFLOW, OLD_MANY, OLD_PIPELINE = (
    (ROOT / "tests/workflows/earlier" / name).read_text("utf-8").replace("your-org/sluiceway@main", "acme/sluiceway@v1")
    for name in ("workflow.yml", "workflow-many.yml", "pipeline.yml")
)
PIN = "a" * 40
HELM = Stacks(("helm", "kubectl"))
INSTALL = "helm plugin install https://github.com/databus23/helm-diff --version v3.15.11"


def find_warnings(top: Path, dashboard: str = "", other: str = "", stacks: Stacks | None = None) -> dict[str, str]:
    """Return the warnings by their key. Nothing here is a problem: the exit code stays 0."""
    (top / ".github/workflows").mkdir(parents=True, exist_ok=True)
    for name, text in {"dashboard.yml": dashboard, "other.yml": other}.items():
        (top / ".github/workflows" / name).write_text(text, "utf-8")
    report = check_workflows(top, lambda: "main", stacks)
    assert report.problems == ()
    return {warning.key: warning.problem for warning in report.warnings}


def workflow_with(*steps: str, on: str = "release") -> str:
    return f"on: {on}\njobs:\n  a:\n    steps:\n" + "".join(f"      - {step}\n" for step in steps)


def test_old_workflow_has_no_warnings_in_a_plain_repo(tmp_path: Path) -> None:
    assert find_warnings(tmp_path, OLD_WORKFLOW, workflow_with("uses: a/b@v1"), Stacks(("kubectl",))) == {}


def test_merge_queue_is_detected_from_another_workflow(tmp_path: Path) -> None:
    queued = workflow_with("run: make", on="[pull_request, merge_group]")
    assert "never reports in the merge queue" in find_warnings(tmp_path, OLD_WORKFLOW, queued)["on"]
    assert find_warnings(tmp_path, OLD_WORKFLOW, workflow_with("run: make", on="push # no merge_group")) == {}
    assert find_warnings(tmp_path, SHIPPED, queued) == {}


def test_merge_group_alone_skips_the_check_and_starts_the_job_with_credentials(tmp_path: Path) -> None:
    warnings = find_warnings(
        tmp_path, replace_exactly(OLD_WORKFLOW, "  workflow_dispatch:\n", "  workflow_dispatch:\n  merge_group:\n")
    )
    assert list(warnings) == ["jobs.check.if", "jobs.dashboard"]
    assert "counts as passed" in warnings["jobs.check.if"]
    assert "on code that isn't merged" in warnings["jobs.dashboard"]


def test_the_name_of_a_job_that_may_be_skipped_is_fixed(tmp_path: Path) -> None:
    assert list(find_warnings(tmp_path, OLD_MANY)) == [
        "jobs.deploy.name",
        'jobs["deploy-next"].name',
        "jobs.preview.name",
    ]


def test_actions_must_be_pinned_if_all_other_workflows_pin_theirs(tmp_path: Path) -> None:
    pinned = workflow_with(f"uses: a/b@{PIN} # v1", "uses: ./mine")
    assert list(find_warnings(tmp_path, OLD_WORKFLOW, pinned)) == ["jobs.check.steps[0].uses"]
    assert list(find_warnings(tmp_path, SHIPPED, pinned)) == ["jobs.check.steps[1].uses"]
    assert find_warnings(tmp_path, workflow_text(f"acme/sluiceway@{PIN}"), pinned) == {}
    assert find_warnings(tmp_path, OLD_WORKFLOW, f"{pinned}      - uses: c/d@v1\n") == {}


def test_an_environment_protects_only_a_job_that_names_it(tmp_path: Path) -> None:
    stacks = Stacks(environments=("a", "b", "c", "d"))
    assert find_warnings(tmp_path, SHIPPED, stacks=stacks)["jobs.dashboard"].startswith(
        "deploys stacks of `a`, `b`, `c`, …, "
    )
    assert (
        find_warnings(
            tmp_path, replace_exactly(SHIPPED, "environment: sluiceway-dashboard", "environment: a"), stacks=stacks
        )
        == {}
    )
    assert find_warnings(tmp_path, OLD_MANY, stacks=stacks)["jobs.deploy"].endswith("${{ matrix.environment }}`")
    assert find_warnings(tmp_path, MANY, stacks=stacks) == {}


@pytest.mark.parametrize(
    ("steps", "runner", "ending"),
    [
        ([], "ubuntu-latest", f"add `{INSTALL} --verify=false`"),
        ([], "ubuntu-24.04", f"add `{INSTALL}`"),
        (["{uses: azure/setup-helm@v4, with: {version: v3.19.0}}"], "ubuntu-latest", f"add `{INSTALL}`"),
        ([f"run: {INSTALL}"], "ubuntu-latest", "add `--verify=false`"),
        (["uses: azure/setup-helm@v4", f"run: {INSTALL}"], "ubuntu-24.04", "add `--verify=false`"),
        ([f"run: {INSTALL}"], "ubuntu-24.04", ""),
        ([f"run: {INSTALL} --verify=false"], "ubuntu-latest", ""),
        (["run: ./ci/tools"], "ubuntu-latest", ""),
        (["uses: ./.github/actions/tools"], "ubuntu-latest", ""),
        (["uses: helmfile/helmfile-action@v2"], "ubuntu-latest", ""),
        ([], "[self-hosted]", ""),
    ],
)
def test_helm_needs_its_plugin(tmp_path: Path, steps: list[str], runner: str, ending: str) -> None:
    text = workflow_with(*steps, "uses: acme/sluiceway@v1", on="push")
    text = replace_exactly(text, "  a:\n", f"  a:\n    runs-on: {runner}\n") + "        with: {token: other}\n"
    warnings = find_warnings(tmp_path, text, stacks=HELM)
    assert warnings["jobs.a"].endswith(ending) if ending else warnings == {}


def test_only_jobs_that_start_helm_need_the_plugin_and_init_gives_it(tmp_path: Path) -> None:
    assert len(find_warnings(tmp_path, MANY, stacks=HELM)) == 4
    assert list(find_warnings(tmp_path, OLD_WORKFLOW, stacks=HELM)) == ["jobs.dashboard"]
    assert (
        find_warnings(tmp_path, workflow_text("a/sluiceway@v1", steps=job_steps(tmp_path, {"helm": []})), stacks=HELM)
        == {}
    )


@pytest.mark.parametrize("tool", ["opentofu", "terraform", "pulumi"])
def test_a_tool_that_the_runner_lacks_is_needed_and_init_gives_it(tmp_path: Path, tool: str) -> None:
    assert tool in find_warnings(tmp_path, OLD_WORKFLOW, stacks=Stacks((tool,)))["jobs.dashboard"].partition("add ")[2]
    written = workflow_text("a/sluiceway@v1", steps=job_steps(tmp_path, {tool: []}))
    assert find_warnings(tmp_path, written, stacks=Stacks((tool,))) == {}


def test_a_pull_request_job_needs_only_the_tools_that_it_names(tmp_path: Path) -> None:
    stacks = Stacks(("kubectl", "opentofu"))
    steps = job_steps(tmp_path, dict.fromkeys(stacks.tools, ()))
    written = commented_in(workflow_text("a/sluiceway@v1", steps=steps))
    assert find_warnings(tmp_path, written, stacks=stacks) == {}

    with_opentofu = replace_exactly(written, "--tool kubectl", "--tool kubectl --tool=opentofu")
    assert list(find_warnings(tmp_path, with_opentofu, stacks=stacks)) == ['jobs["pr-preview"]']


CHECKOUT = "uses: actions/checkout@v6"


@pytest.mark.parametrize(
    ("steps", "silent"),
    [
        ([CHECKOUT, "run: git commit -am x && git push"], True),
        ([CHECKOUT, "run: git push -u origin HEAD:main"], True),
        ([CHECKOUT, "uses: some/git-auto-commit-action@v7"], True),
        ([f"{{{CHECKOUT}, with: {{token: '${{{{ secrets.GITHUB_TOKEN }}}}'}}}}", "run: git push"], True),
        ([f"{{{CHECKOUT}, with: {{token: '${{{{ steps.app.outputs.token }}}}'}}}}", "run: git push"], False),
        ([f"{{{CHECKOUT}, with: {{repository: a/b}}}}", "run: git push"], False),
        ([CHECKOUT, "run: git push", "run: gh workflow run sluiceway.yml"], False),
        ([CHECKOUT, "run: git switch -c bump && git push origin HEAD"], False),
        ([CHECKOUT, "run: git push origin gh-pages"], False),
        ([CHECKOUT, 'run: git push origin "$TAG"'], False),
        ([CHECKOUT, "run: git push --tags"], False),
    ],
)
def test_a_push_with_the_jobs_token_starts_no_scan(tmp_path: Path, steps: list[str], *, silent: bool) -> None:
    dashboard = workflow_with("{uses: acme/sluiceway@v1, with: {token: other}}", on="push")
    assert list(find_warnings(tmp_path, dashboard, workflow_with(*steps))) == ["jobs.a.steps[1]"] * silent


def test_push_is_ignored_without_a_dashboard_or_on_a_pull_request(tmp_path: Path) -> None:
    assert find_warnings(tmp_path, "", workflow_with(CHECKOUT, "run: git push")) == {}
    assert find_warnings(tmp_path, SHIPPED, workflow_with(CHECKOUT, "run: git push", on="pull_request")) == {}
    assert find_warnings(tmp_path, SHIPPED, "on: [ # git push") == {}


def test_pipeline_must_review_in_a_separate_job_and_skip_dependabot(tmp_path: Path) -> None:
    warnings = find_warnings(tmp_path, other=OLD_PIPELINE)
    assert list(warnings) == ["jobs.preview", "jobs.deploy.environment"]
    assert "Dependabot" in warnings["jobs.preview"]
    assert "holds up all later deploys" in warnings["jobs.deploy.environment"]
    assert find_warnings(tmp_path, other=(ROOT / "examples/ci/github-actions.yml").read_text("utf-8")) == {}
