"""Problems and warnings for broken workflows, and unusual workflows that must pass."""

import os
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

import pytest

from sluiceway.commands.init.command import WORKFLOW
from sluiceway.commands.init.workflow_text import ACTION, workflow_text
from sluiceway.workflows import check_workflows
from sluiceway.workflows.permissions import REQUIRED_PERMISSIONS
from tests.github_actions.workflow import read_workflow
from tests.strategies import for_all, random_generator

ROOT = Path(__file__).parents[2]
SHIPPED = workflow_text("acme/sluiceway@v1")
MANY = (ROOT / "examples" / "dashboard-many" / WORKFLOW).read_text("utf-8").replace(ACTION, "acme/sluiceway@v1")
PERMISSIONS = "contents: read, issues: write, deployments: write, actions: read"
ALL_PERMISSIONS = "`contents: read`, `issues: write`, `deployments: write`, `actions: read`"


def run_check(top: Path, text: str | bytes, name: str = "sluiceway.yml", branch: str | None = "main") -> list[str]:
    """Check a repo with this one workflow. Return ``line: level: key: message`` lines, problems first."""
    path = top / ".github" / "workflows" / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(text.encode() if isinstance(text, str) else text)
    report = check_workflows(top, lambda: branch)
    levels = {"error": report.problems, "warning": report.warnings}
    assert {problem.file for problems in report for problem in problems} <= {f".github/workflows/{name}"}
    return [
        f"{problem.line}: {level}: {f'{problem.key}: ' if problem.key else ''}{problem.problem}"
        for level, problems in levels.items()
        for problem in problems
    ]


def replace_exactly(text: str, before: str, after: str, times: int = 1) -> str:
    assert text.count(before) == times, before
    return text.replace(before, after)


def line_of(text: str, words: str) -> int:
    return text[: text.index(words)].count("\n") + 1


def small_workflow(*, on: str = "push", job: str = "", step: str = "uses: acme/sluiceway@v1", top: str = "") -> str:
    return f"on: {on}\n{top}jobs:\n  a:\n    runs-on: x\n{job}    steps:\n      - {step}\n"


@pytest.mark.parametrize("text", [SHIPPED, MANY], ids=["dashboard", "dashboard-many"])
def test_shipped_workflows_pass_once_the_action_is_set(tmp_path: Path, text: str) -> None:
    assert run_check(tmp_path, text) == []


@pytest.mark.parametrize("name", ["dashboard", "dashboard-many"])
def test_the_placeholder_is_one_problem_that_names_each_line(name: str) -> None:
    text = (ROOT / "examples" / name / WORKFLOW).read_text("utf-8")
    report = check_workflows(ROOT / "examples" / name, lambda: "main")
    lines = [number for number, line in enumerate(text.splitlines(), 1) if ACTION in line.partition("#")[0]]
    assert len(lines) > 1
    assert ([problem.line for problem in report.problems], report.warnings) == (lines[:1], ())
    other_lines = "".join(f" and in line {line}" for line in lines[1:])
    assert report.problems[0].problem == (
        f"`{ACTION}` is a placeholder: replace it here{other_lines} with the repository of Sluiceway's action, "
        "as OWNER/NAME@REF"
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["dashboard", "dashboard-many"])
def test_shipped_jobs_have_exactly_the_required_permissions(name: str) -> None:
    for job, job_data in read_workflow(ROOT / "examples" / name / WORKFLOW)["jobs"].items():
        (step,) = [step for step in job_data["steps"] if step.get("uses") == ACTION]
        command, *options = step.get("with", {}).get("command", "auto").split()
        alone = job == "check" or "--shard" in options
        assert job_data["permissions"] == ({"contents": "read"} if alone else REQUIRED_PERMISSIONS[command]), job


def test_a_repo_without_workflows_is_fine(tmp_path: Path) -> None:
    assert check_workflows(tmp_path, lambda: None) == ((), ())
    assert run_check(tmp_path, "on: [", "other.yml") == []
    assert run_check(tmp_path, small_workflow(step="run: make", job="    permissions: write-all\n"), "other.yml") == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("on: [", "2: error: is not YAML: a value is missing: write it, and close the `[` or `{` before it"),
        ("on: [push\njobs: {}", "1: error: is not YAML: a `[` without its `]`, or a missing comma"),
        ("on:\n\tpush:", "2: error: is not YAML: a tab, `@`, `%` or backquote can't start a value: indent with"),
        ("", "1: error: is empty: add a workflow (see docs/dashboard.md) or remove the file"),
        ("# later\n", "1: error: is empty: "),
        ("- push\n", "1: error: expected a mapping with `on` and `jobs`: see docs/dashboard.md for an example"),
        ("jobs: {}\n", "1: error: has no `on`, so it never runs: "),
        ("[" * 40 + "]" * 40, f"1: warning: {'[0]' * 32}: is nested more than 32 levels deep: reduce the nesting"),
        ("on: push".encode("utf-16"), "1: warning: is saved as UTF-16: save it as UTF-8"),
    ],
)
def test_invalid_workflow_is_reported(tmp_path: Path, text: str | bytes, expected: str) -> None:
    (message,) = run_check(tmp_path, text)
    assert message.startswith(expected)


def test_a_broken_workflow_of_another_name_is_found_by_the_action(tmp_path: Path) -> None:
    assert run_check(tmp_path, "on: [push\n# acme/sluiceway@v1", "ci.yaml")[0].startswith("1: error: is not YAML: ")


@pytest.mark.parametrize(
    "text",
    [
        # an anchor and an alias, on in quotes, flow style, a date, words that YAML 1.1 takes for booleans
        (
            f'"on": {{push: null, issues: null}}\nx: &granted {{{PERMISSIONS}}}\njobs:\n  no: {{permissions: *granted, '
            "steps: [{uses: acme/sluiceway@v1}]}\n"
        ),
        small_workflow(on="[push, schedule]", top=f"permissions: {{{PERMISSIONS}}}\n"),
        # a job's permissions replace the workflow's
        small_workflow(top="permissions: {}\n", job=f"    permissions: {{{PERMISSIONS}, id-token: write}}\n"),
        # another token: the job's permissions don't matter
        small_workflow(
            top="permissions: {}\n", step="{uses: acme/sluiceway@v1, with: {token: '${{ steps.app.outputs.t }}'}}"
        ),
        small_workflow(top="permissions: {}\n", step="run: sluiceway scan"),
        small_workflow(
            top="permissions: {contents: read}\n", step="{uses: a/sluiceway@v1, with: {command: scan --shard 1/2}}"
        ),
        # on a pull request alone, it is `check`
        small_workflow(on="pull_request"),
        small_workflow(on="[push, pull_request]", job="    if: github.event_name == 'pull_request'\n"),
        small_workflow(on="[push, pull_request]", job="    if: vars.PREVIEW\n    permissions: {}\n"),
        small_workflow(on="workflow_call", job="    permissions: {contents: read}\n"),
        small_workflow(on="[workflow_call, push]", job="    if: inputs.x\n    permissions: {contents: read}\n"),
        small_workflow(step="{uses: acme/sluiceway@v1, with: {command: check}}"),
        small_workflow(
            step="{uses: acme/sluiceway@v1, with: {command: '${{ matrix.c }}'}}", job="    permissions: {}\n"
        ),
        # a job that waits for one that no pull request reaches
        (
            "on: [push, pull_request]\njobs:\n  a: {if: github.event_name == 'pull_request', steps: []}\n"
            "  b: {needs: a, permissions: {}, steps: [{uses: a/sluiceway@v1}]}\n"
        ),
        # permissions in a form that can't be read
        small_workflow(
            job="    permissions: {contents: read, issues: '${{ x }}', deployments: write, actions: read}\n"
        ),
        small_workflow(job="    permissions:\n"),
        # invalid steps, jobs and needs
        "on: push\njobs: [a/sluiceway@v1]\n",
        "on: push\njobs: {a: 1, b: {steps: 1}, c: {steps: [1, {uses: 1}], needs: [7, gone]}}\n# a/sluiceway@v1",
        # never, or only where it does nothing
        small_workflow(
            job="    if: false\n    permissions: {}\n", step="{uses: acme/sluiceway@v1, with: {command: scan}}"
        ),
        small_workflow(on="[push, schedule]", job="    if: github.event_name == 'issues'\n    permissions: {}\n"),
        # never runs on pull_request_target
        small_workflow(
            on="{push: null, pull_request_target: {types: [labeled]}}",
            job=f"    if: github.event_name != 'pull_request_target'\n    permissions: {{{PERMISSIONS}}}\n",
        ),
        small_workflow(on="pull_request_target", step="{uses: acme/sluiceway@v1, with: {command: check}}"),
        # a variable for another step
        small_workflow(
            job=f"    permissions: {{{PERMISSIONS}}}\n",
            step="{run: x, env: {GITHUB_TOKEN: x}}\n      - uses: a/sluiceway@v1",
        ),
        # asks for help only
        small_workflow(top="permissions: {}\n", step="run: sluiceway scan --help"),
        # only mentioned
        small_workflow(step="run: echo 'see acme/sluiceway@v1'", job="    permissions: write-all\n"),
        small_workflow(
            step="{uses: acme/other@v1, with: {command: sluiceway scan}}", job="    permissions: write-all\n"
        ),
    ],
)
def test_unusual_but_valid_workflow_passes(tmp_path: Path, text: str) -> None:
    assert run_check(tmp_path, text, "odd.yml") == []


def test_pull_request_target_is_an_error_if_a_step_certainly_runs_on_it(tmp_path: Path) -> None:
    text = replace_exactly(SHIPPED, "  pull_request:", "  pull_request_target:")
    text = text.replace("== 'pull_request'", "== 'pull_request_target'")
    explanation = (
        "Sluiceway doesn't run on pull_request_target, which gives the repo's token to pull requests from forks"
    )
    expected = f"{explanation}: use pull_request"
    line = line_of(text, "  pull_request_target:")
    assert run_check(tmp_path, text) == [f"{line}: error: on.pull_request_target: {expected}"]
    uncertain = replace_exactly(text, "github.event_name == 'pull_request_target' ||", "vars.ON ||")
    assert run_check(tmp_path, uncertain) == [
        f"{line}: warning: on.pull_request_target: {expected} if `check` runs on this event",
    ]
    assert run_check(tmp_path, "on: pull_request_target\njobs: {a: {steps: [{uses: a/sluiceway@v1}]}}\n") == [
        f"1: error: on.pull_request_target: {expected}"
    ]


@pytest.mark.slow
@pytest.mark.parametrize("permission", ["issues: write", "deployments: write"])
@pytest.mark.parametrize("level", ["", "read", "none"])
def test_missing_write_permission_is_an_error(tmp_path: Path, permission: str, level: str) -> None:
    place = next(line for line in SHIPPED.splitlines() if line.strip().startswith(permission))
    replacement = f"      {permission.partition(':')[0]}: {level}\n" if level else ""
    text = replace_exactly(SHIPPED, f"{place}\n", replacement)
    line = line_of(text, "permissions:\n      contents: read # the checkout, and")
    assert run_check(tmp_path, text) == [
        (
            f"{line}: error: jobs.dashboard.permissions: the job `dashboard` runs `sluiceway auto`, which can't work "
            f"without `{permission}`: add what is missing"
        )
    ]


@pytest.mark.parametrize("permission", ["contents: read", "actions: read"])
def test_missing_read_permission_is_a_warning(tmp_path: Path, permission: str) -> None:
    permissions = PERMISSIONS.replace(permission, f"{permission.partition(':')[0]}: none")
    assert run_check(tmp_path, small_workflow(top=f"permissions: {{{permissions}}}\n")) == [
        (
            "2: warning: permissions: the job `a` runs `sluiceway auto`, which in a private repo can't work without "
            f"`{permission}`: add what is missing"
        )
    ]


@pytest.mark.parametrize(
    ("permissions", "expected"),
    [
        ("    permissions: {}\n", (f"5: error: jobs.a.permissions: the job `a` runs `sluiceway auto`, which can't work "
         f"without {ALL_PERMISSIONS}: add what is missing")),
        ("    permissions: read-all\n", ("5: error: jobs.a.permissions: the job `a` runs `sluiceway auto`, which can't "
         "work without `issues: write`, `deployments: write`: add what is missing")),
        ("    permissions: write-all\n", ("5: warning: jobs.a.permissions: gives the job `a` every permission: "
            f"for `sluiceway auto`, set {ALL_PERMISSIONS}")),
        ("", ("3: warning: jobs.a: the job `a` sets no permissions, so it gets the repo's default, which may be "
            f"too few or too many: for `sluiceway auto`, set {ALL_PERMISSIONS}")),
    ],
)  # fmt: skip
def test_empty_unset_and_blanket_permissions(tmp_path: Path, permissions: str, expected: str) -> None:
    assert run_check(tmp_path, small_workflow(job=permissions)) == [expected]


@pytest.mark.slow
@pytest.mark.parametrize("command", [name for name, permissions in REQUIRED_PERMISSIONS.items() if permissions])
def test_each_command_needs_its_own_permissions(tmp_path: Path, command: str) -> None:
    step = f"{{uses: acme/sluiceway@v1, with: {{command: {command} --x, token: '${{{{ github.token }}}}'}}}}"
    listed = ", ".join(f"`{name}: {level}`" for name, level in REQUIRED_PERMISSIONS[command].items())
    expected = (
        f"2: error: permissions: the job `a` runs `sluiceway {command}`, which can't work without {listed}: "
        "add what is missing"
    )
    assert run_check(tmp_path, small_workflow(top="permissions: {}\n", step=step)) == [expected]
    typed = (
        f"run: pip install . && python -m sluiceway {command}\n        env: {{INPUT_TOKEN: '${{{{ github.token }}}}'}}"
    )
    assert run_check(tmp_path, small_workflow(top="permissions: {}\n", step=typed)) == [expected]


@pytest.mark.parametrize("condition", ["always()", "${{ !cancelled() }}", "failure() || success()"])
def test_job_with_status_function_is_checked_even_if_its_needs_are_skipped(tmp_path: Path, condition: str) -> None:
    text = (
        "on: push\njobs:\n  a: {if: github.event_name == 'issues', steps: []}\n"
        f"  b: {{needs: a, if: '{condition}', permissions: {{}}, steps: [{{uses: a/sluiceway@v1}}]}}\n"
    )
    assert any("error" in line for line in run_check(tmp_path, text))


def test_token_set_by_a_script_is_not_the_job_token(tmp_path: Path) -> None:
    text = small_workflow(
        top="permissions: {}\n",
        step="{run: 'export INPUT_TOKEN=$APP && sluiceway scan', env: {INPUT_TOKEN: '${{ github.token }}'}}",
    )
    assert not any("error" in line for line in run_check(tmp_path, text))


def test_commands_of_one_job_are_reported_together(tmp_path: Path) -> None:
    second_step = "\n      - {uses: acme/sluiceway@v1, with: {command: settle}}"
    step = f"{{uses: acme/sluiceway@v1, with: {{command: resolve}}}}{second_step}"
    assert run_check(tmp_path, small_workflow(top="permissions: {contents: read, issues: write}\n", step=step)) == [
        (
            "2: error: permissions: the job `a` runs `sluiceway resolve` and `sluiceway settle`, which can't work "
            "without `deployments: write`, `actions: read`: add what is missing"
        )
    ]


@pytest.mark.parametrize("place", ["top", "job", "step"])
def test_github_token_in_the_environment_is_a_warning(tmp_path: Path, place: str) -> None:
    variables = "env: {GITHUB_TOKEN: x, INPUT_CHART: y, OTHER: z}"
    step = "uses: acme/sluiceway@v1"
    text = small_workflow(
        top=f"permissions: {{{PERMISSIONS}}}\n" + (f"{variables}\n" if place == "top" else ""),
        job=f"    {variables}\n" if place == "job" else "",
        step=f"{step}\n        {variables}" if place == "step" else step,
    )
    at = {"top": "", "job": "jobs.a.", "step": "jobs.a.steps[0]."}[place]
    line = line_of(text, variables)
    assert run_check(tmp_path, text) == [
        (
            f"{line}: warning: {at}env.GITHUB_TOKEN: is passed to every tool that Sluiceway starts: set it only "
            "for a step that needs it"
        ),
        f"{line}: warning: {at}env.INPUT_CHART: is not passed to any tool, because it starts with INPUT_: rename it",
    ]
    assert run_check(tmp_path, replace_exactly(text, "on: push", "on: pull_request")) == []
    for command in ("resolve", "settle", "scan --merge rows.json"):
        assert (
            run_check(tmp_path, replace_exactly(text, f"{step}\n", f"{step}\n        with: {{command: {command}}}\n"))
            == []
        )


def test_on_a_command_line_the_token_is_a_variable(tmp_path: Path) -> None:
    step = "run: sluiceway scan\n        env: {GITHUB_TOKEN: '${{ github.token }}'}"
    assert run_check(tmp_path, small_workflow(top=f"permissions: {{{PERMISSIONS}}}\n", step=step)) == [
        (
            "8: warning: jobs.a.steps[0].env.GITHUB_TOKEN: is passed to every tool that Sluiceway starts: rename it "
            "to INPUT_TOKEN, which is not passed on"
        )
    ]
    assert (
        run_check(
            tmp_path, small_workflow(top=f"permissions: {{{PERMISSIONS}}}\n", step=step.replace("GITHUB_", "INPUT_"))
        )
        == []
    )


@pytest.mark.parametrize(
    ("types", "is_valid"), [("[opened, closed]", False), ("opened", False), ("[edited]", True), ("", True)]
)
def test_issue_types_must_include_edited(tmp_path: Path, types: str, *, is_valid: bool) -> None:
    text = replace_exactly(SHIPPED, "    types: [edited]", f"    types: {types}")
    line = line_of(text, "    types: ")
    expected = [f"{line}: warning: on.issues.types: does not include `edited`, so ticking a box starts nothing: add it"]
    assert run_check(tmp_path, text) == ([] if is_valid else expected)


@pytest.mark.parametrize(
    ("filter_", "branch", "is_valid"),
    [
        ("branches: [main]", "main", True),
        ("branches: [main]", None, True),
        ("branches: [main]", "trunk", False),
        ("branches: main", "trunk", False),
        ("branches: ['**']", "a/b", True),
        ("branches: ['*']", "a/b", False),
        ("branches: ['release/*', 'm*n']", "main", True),
        ("branches: ['[mt]*']", "other", True),
        ("branches: ['**', '!trunk']", "trunk", True),
        ("branches: ['${{ x }}']", "trunk", True),
        ("branches: ['*a*b*c*d*e*f']", "trunk", True),
        ("branches-ignore: [trunk]", "trunk", False),
        ("branches-ignore: [release]", "trunk", True),
        ("tags: ['v*']", "trunk", True),
    ],
)
def test_pushes_of_the_default_branch_are_scanned(
    tmp_path: Path, filter_: str, branch: str | None, *, is_valid: bool
) -> None:
    text = replace_exactly(SHIPPED, "branches: [main]", filter_)
    ignoring = filter_.startswith("branches-ignore")
    key, ending = ('["branches-ignore"]', "remove it from") if ignoring else (".branches", "add it to")
    expected = [
        (
            f"{line_of(text, filter_)}: warning: on.push{key}: excludes the default branch `{branch}`, so pushes to "
            f"it don't update the dashboard: {ending} the list"
        )
    ]
    assert run_check(tmp_path, text, branch=branch) == ([] if is_valid else expected)


def test_a_copy_of_the_action_in_the_repo_counts(tmp_path: Path) -> None:
    text = small_workflow(job="    permissions: {}\n", step="uses: ./actions/deploy")
    assert run_check(tmp_path, text, "ci.yml") == []
    (tmp_path / "actions" / "deploy").mkdir(parents=True)
    (tmp_path / "actions" / "deploy" / "action.yml").write_text(
        "runs: {steps: [{run: python -m sluiceway-recorder}]}\n"
    )
    assert run_check(tmp_path, text, "ci.yml") == []
    (tmp_path / "actions" / "deploy" / "action.yml").write_text((ROOT / "action.yml").read_text("utf-8"), "utf-8")
    assert len(run_check(tmp_path, text, "ci.yml")) == 1
    assert run_check(tmp_path, text.replace("./actions/deploy", "./../outside"), "ci.yml") == []
    assert run_check(tmp_path, b"on: push\n# uses: ./a\0b", "ci.yml") == []


def test_directories_pipes_and_links_are_ignored(tmp_path: Path) -> None:
    folder = tmp_path / ".github" / "workflows"
    (folder / "sluiceway.yml").mkdir(parents=True)
    os.mkfifo(folder / "pipe.yml")
    (folder / "link.yml").symlink_to("/dev/zero")
    (folder / "notes.md").write_text("acme/sluiceway@v1")
    assert check_workflows(tmp_path, lambda: None) == ((), ())


def test_job_that_needs_too_many_jobs_is_not_checked(tmp_path: Path) -> None:
    def chain(length: int) -> str:
        jobs = "".join(f"  j{n}: {{needs: j{n + 1}}}\n" for n in range(length))
        return small_workflow(on="[push, pull_request]", job="    needs: j0\n    permissions: {}\n") + jobs

    assert [len(run_check(tmp_path, chain(length))) for length in (50, 150)] == [1, 0]


def test_control_characters_in_names_are_escaped(tmp_path: Path) -> None:
    text = 'on: push\npermissions: {}\njobs:\n  "a\\u001b[31m\\nb": {steps: [{uses: your-org/sluiceway@main}]}\n'
    messages = run_check(tmp_path, text)
    assert len(messages) == 2
    assert all(message.isprintable() for message in messages)


@pytest.mark.slow
def test_pathological_workflows_are_checked_quickly(tmp_path: Path) -> None:
    jobs = "".join(f"  j{n}: {{needs: j{n + 1}, if: 'x', steps: [{{uses: a/sluiceway@v1}}]}}\n" for n in range(3000))
    run = ";a=b " * 100_000 + "\\n" + "a=b\\n" * 100_000
    texts = [
        f"on: push\njobs:\n{jobs}",
        small_workflow(step=f'{{run: "{run}sluiceway scan x"}}', job="    permissions: {}\n"),
        small_workflow(on=f"{{push: {{branches: ['{'**' * 5000}x']}}}}", job=f"    permissions: {{{PERMISSIONS}}}\n"),
        f"on: [push, pull_request, merge_group]\njobs:\n{jobs.replace('}]}', '}, {run: git push}]}')}",
        small_workflow(step=f'{{run: "sluiceway scan; {"git push a  b " * 30_000}{" " * 100_000}$"}}'),
        small_workflow(job=f'    if: "{"!(" * 100_000}"\n    permissions: {{}}\n'),
    ]
    for text in texts:
        start = process_time()
        run_check(tmp_path, text, branch="a" * 200)
        assert process_time() - start < 10


@for_all(random_generator)
def test_mutated_workflows_never_raise(rng) -> None:
    """Lines of a shipped workflow are left out, doubled, moved, indented otherwise, or filled with something else."""
    lines = rng.choice([SHIPPED, MANY]).splitlines()
    for _ in range(rng.randint(1, 6)):
        at = rng.randint(0, len(lines) - 1)
        key, colon, _value = lines[at].partition(":")
        odd_value = rng.choice(["", " 7", " [a, 1, null]", " {a: {b: c}}", " &a x", " *a", " |", " ''", " [[]]", " ~"])
        other = lines[rng.randint(0, len(lines) - 1)]
        change = rng.choice([[], [lines[at]] * 2, [other], [f"  {lines[at]}"], [f"{key}{colon}{odd_value}"]])
        lines[at : at + 1] = change
        lines = lines or [""]
    with TemporaryDirectory() as top:
        run_check(Path(top), "\n".join(lines))


def test_pull_request_types_must_include_edited(tmp_path: Path) -> None:
    step = "{uses: acme/sluiceway@v1, with: {command: pr-preview --rows a.json}}"
    job = "    permissions: {contents: read}\n"
    (warning,) = run_check(tmp_path, small_workflow(on="pull_request", job=job, step=step))

    assert warning.endswith("set `types: [opened, synchronize, reopened, edited]`")
    assert run_check(tmp_path, small_workflow(on="{pull_request: {types: [opened, edited]}}", job=job, step=step)) == []
