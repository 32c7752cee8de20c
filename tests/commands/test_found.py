"""A repo with stacks that were found: what fails a run, and what does not."""

import shlex
from xml.etree.ElementTree import fromstring

import pytest

from sluiceway.commands.arguments import Arguments
from sluiceway.commands.project import open_project
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from tests.fakes import FindingAdapter, pulumi_project, write_files

MISSING = Reason("tool-missing", "pulumi can't be started", "Install it.")
OLD = Reason("tool-too-old", "pulumi is too old")
NO_LOGIN = Reason("tool-error", "Nobody is logged in", detail="denied", names={"login": "missing"})
DENIED = Reason("tool-error", "The account may not", detail="denied")
THROWS = Reason("tool-error", "The program failed")


@pytest.fixture
def pulumi(program, monkeypatch):
    write_files(program.root, pulumi_project("infra", "dev"))
    return FindingAdapter().install(monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "codes"),
    [
        ("stacks: [{path: web, tool: fake}]", [0, 0, 0, 0, 0]),
        ("tickers: admin", [0, 0, 0, 1, 1]),
        (None, [0, 0, 0, 1, 1]),
        ("stacks: [{path: infra, name: dev}]", [1, 1, 1, 1, 1]),
    ],
)
def test_failure_counts_only_if_the_stack_was_requested(program, pulumi, text, codes):
    file = program.root / "sluiceway.yaml"
    file.write_text(text) if text else file.unlink()
    exit_codes = []
    for reason in (MISSING, OLD, NO_LOGIN, DENIED, THROWS):
        pulumi.previews = {"infra:dev": Failure(reason)}
        exit_codes.append(program("preview").code)
    assert exit_codes == codes


@pytest.mark.slow
@pytest.mark.parametrize("command", ["preview", "drift", "diff", "deploy"])
def test_naming_a_found_stack_requests_it(program, pulumi, command):
    pulumi.version = MISSING
    assert program(command, "./infra/:dev").code == 1


def test_skipped_stack_fails_no_report(program, pulumi, monkeypatch):
    pulumi.version = MISSING
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    ended = program("drift", "--exit-code", *(f"--output={form}=r.{form}" for form in ("junit", "markdown", "html")))
    assert (ended.code, "::error" in ended.err, "::warning" in ended.err) == (0, False, False)
    assert "::notice::These stacks were found but not fully checked" in ended.err
    for words in ("SKIPPED   infra:dev", "Install it.", '`ignore: ["infra:dev"]`', "3 stacks: 2 in sync, 1 skipped"):
        assert words in ended.out
    suite = fromstring((program.root / "r.junit").read_bytes())[0]  # noqa: S314 - our own
    assert [suite.get(name) for name in ("tests", "errors", "failures", "skipped")] == ["3", "0", "0", "1"]
    assert "### `infra:dev`: skipped" in (program.root / "r.markdown").read_text()
    assert 'data-state="skipped"' in (program.root / "r.html").read_text()
    (row,) = [item for item in program("preview", "--format=json").json["stacks"] if "excused" in item]
    assert (row["stack"], row["state"], row["reason"]["kind"]) == ("infra:dev", "preview-failed", "tool-missing")


def test_excused_drift_check_still_reports_differences(program, pulumi):
    pulumi.drifts = {"infra:dev": Failure(THROWS)}
    assert program("drift", "--exit-code").code == 0
    pulumi.previews = {"infra:dev": [Change("urn", "Item", "a", "create")]}
    assert program("preview", "--exit-code").code == 3


def test_exit_code_fails_if_no_stack_was_previewed(program, pulumi):
    (program.root / "sluiceway.yaml").unlink()
    assert program("preview", "--exit-code").code == 0
    pulumi.version = MISSING
    assert program("preview", "--exit-code").code == 2


@pytest.mark.slow
def test_suggested_command_handles_ids_that_look_like_options(program, pulumi):
    write_files(program.root, pulumi_project("-a b", "dev", "-x"))
    pulumi.previews = {item: [Change("urn", "Item", "a", "create")] for item in ("-a b:dev", "-a b:-x")}
    command = shlex.split(program("preview").out.splitlines()[-1])
    assert program(*command[1:]).out.endswith("2 stacks: 2 deployed\n")


@pytest.mark.usefixtures("pulumi")
def test_only_check_reports_a_project_without_stacks(program):
    write_files(program.root, pulumi_project("bare"))
    ended = program("check")
    assert (ended.code, ended.out.startswith("bare/Pulumi.yaml: warning: is a project without a stack")) == (0, True)
    assert "bare" not in program("preview").err


@pytest.mark.usefixtures("pulumi")
def test_naming_an_ignored_stack_is_explained(program):
    program.declare("web", extra="ignore: ['infra:*']")
    assert "infra:dev is excluded by `ignore`" in program("preview", "infra:dev").err


@pytest.mark.usefixtures("pulumi")
def test_config_in_a_parent_directory_is_suggested(program):
    (program.root / ".git").mkdir()
    assert (
        "is not read: if it applies to these stacks, pass that directory as --root"
        in program("preview", "--root=infra").err
    )


@pytest.mark.usefixtures("pulumi")
def test_a_job_for_one_entry_can_still_list_the_found_stacks(program):
    (program.root / "sluiceway.yaml").write_text("stacks: [{path: web, tool: fake}]")

    project = open_project(Arguments(root=program.root), names=["web"])

    assert [stack.id for stack in project.stacks] == ["web"]
    assert [stack.id for stack in project.list_all_stacks()] == ["infra:dev", "web"]
