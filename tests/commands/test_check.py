from pathlib import Path

import pytest

from tests.commands.conftest import Program
from tests.recorded import recorded


def test_no_problems(program: Program) -> None:
    ended = program("check")
    assert (ended.code, ended.out, ended.err) == (0, "No problems in 2 stacks.\n", "")
    assert program.adapter.calls == []


def test_all_problems_are_reported_with_file_and_line(program: Program) -> None:
    (program.root / "sluiceway.yaml").write_text(
        "stacks:\n  - {path: gone, tool: fake}\n  - {path: web, tool: fake, options: {louder: true}}\n"
    )
    ended = program("check")
    assert ended.code == 2
    assert ended.out.splitlines() == [
        "sluiceway.yaml:2: error: stacks[0].path: there is no such directory: fix the path, or create the directory",
        "sluiceway.yaml:3: error: stacks[1].options.louder: unknown key; did you mean `loud`? Known here: loud",
    ]


def test_json(program: Program) -> None:
    assert program("check", "--format", "json").json == {"version": 1, "problems": [], "stacks": ["db", "web"]}
    program.declare("web", more=", colour: red")
    ended = program("check", "--format", "json")
    assert ended.code == 2
    (problem,) = ended.json["problems"]
    assert (problem["file"], problem["line"], problem["key"]) == ("sluiceway.yaml", 2, "stacks[0].colour")
    assert ended.json["stacks"] == []


def test_markdown(program: Program) -> None:
    assert program("check", "--format", "markdown").out == "No problems in 2 stacks.\n"


def test_warnings_do_not_fail(program: Program) -> None:
    program.declare("web", extra="ignore: [gone]\n")
    ended = program("check")
    assert ended.code == 0
    assert ended.out.startswith("sluiceway.yaml:3: warning: ignore[0]: matches no stack")


def test_no_config(program: Program) -> None:
    (program.root / "sluiceway.yaml").unlink()
    ended = program("check")
    nothing = f"No stacks: there is no sluiceway.yaml in {program.root}; `sluiceway init` writes one.\n"
    assert (ended.code, ended.out) == (0, nothing)


def test_config_in_a_parent_directory_is_suggested(program: Program) -> None:
    (program.root / "web").mkdir(exist_ok=True)
    inside = str(program.root / "web")
    assert "; `sluiceway init` writes one." in program("check", "--root", inside).out
    (program.root / ".git").mkdir()
    assert program("check", "--root", inside).out == (
        f"No stacks: there is no sluiceway.yaml in {inside}; there is one in {program.root}: pass "
        "that directory as --root.\n"
    )


def test_missing_root(program: Program) -> None:
    ended = program("check", "--root", "nowhere")
    assert ended.code == 2
    assert "the root directory does not exist" in ended.out


def test_problems_are_annotated_in_a_github_job(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    program.declare("web", more=", colour: red")
    ended = program("check")
    assert ended.code == 2
    assert ended.err.startswith("::error file=sluiceway.yaml,line=2::stacks[0].colour: unknown key")


def test_preview_annotates_config_problems(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    program.declare("web", more=", colour: red")
    ended = program("preview")
    assert ended.err.startswith("::error file=sluiceway.yaml,line=2::stacks[0].colour: unknown key")
    assert ended.out == ""


WORKFLOW = ".github/workflows/sluiceway.yml"
WRONG = "on: push\njobs:\n  a:\n    permissions: {}\n    steps:\n      - uses: your-org/sluiceway@main\n"
ADVICE = "on: push\njobs:\n  a:\n    steps:\n      - uses: acme/sluiceway@v1\n"


def lay(top: Path, text: str, git: str = "") -> None:
    (top / WORKFLOW).parent.mkdir(parents=True)
    (top / WORKFLOW).write_text(text)
    if git:
        (top / ".git").mkdir()
        (top / ".git" / "HEAD").write_text(git)


def test_workflow_problems_follow_config_problems(program: Program) -> None:
    lay(program.root, WRONG)
    ended = program("check")
    assert ended.code == 2
    assert [line.partition(": error: ")[0] for line in ended.out.splitlines()] == [f"{WORKFLOW}:4", f"{WORKFLOW}:6"]
    program.declare("web", more=", colour: red")
    assert [line.partition(":")[0] for line in program("check").out.splitlines()] == [
        "sluiceway.yaml",
        WORKFLOW,
        WORKFLOW,
    ]
    document = program("check", "--format", "json").json
    assert [problem["key"] for problem in document["problems"][1:]] == ["jobs.a.permissions", "jobs.a.steps[0].uses"]
    assert document["stacks"] == []


def test_workflow_warnings_do_not_fail(program: Program) -> None:
    lay(program.root, ADVICE)
    ended = program("check")
    assert ended.code == 0
    first, last = ended.out.splitlines()
    assert first.startswith(f"{WORKFLOW}:3: warning: jobs.a: the job `a` sets no permissions")
    assert last == "No problems in 2 stacks."
    assert program("check", "--format", "json").json == {"version": 1, "problems": [], "stacks": ["db", "web"]}


def test_workflows_are_read_from_the_top_of_the_checkout(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    top = program.root.parent
    lay(top, WRONG, git="ref: refs/heads/main\n")
    lay(program.root, ADVICE)  # where GitHub reads none
    assert [line.partition(": error: ")[0] for line in program("check").out.splitlines()] == [
        f"../{WORKFLOW}:4",
        f"../{WORKFLOW}:6",
    ]
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    monkeypatch.setenv("GITHUB_WORKSPACE", str(top))
    assert program("check").err.startswith(f"::error file={WORKFLOW},line=4::jobs.a.permissions: the job `a` runs")


def test_replay_checks_no_workflows(program: Program) -> None:
    lay(program.root, WRONG)
    assert program("check", "--replay", recorded("kubectl/concurrency")).code == 0


def test_default_branch_comes_from_the_event_first(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("GITHUB_EVENT_PATH", raising=False)
    rights = "contents: read, issues: write, deployments: write, actions: read"
    text = f"on: {{push: {{branches: [main]}}}}\npermissions: {{{rights}}}\n{ADVICE.partition(chr(10))[2]}"
    lay(program.root, text, git="ref: refs/heads/trunk\n")
    assert "excludes the default branch `trunk`" in program("check").out
    event = program.root / "event.json"
    event.write_text('{"repository": {"fork": false, "default_branch": "main"}}')
    monkeypatch.setenv("GITHUB_EVENT_PATH", str(event))
    assert program("check").out == "No problems in 2 stacks.\n"
    event.write_text("[" * 100_000)
    assert "excludes the default branch `trunk`" in program("check").out


def test_destroy_that_a_living_stack_depends_on_fails_only_check(
    program: Program, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(program.adapter, "preview_destroy", print, raising=False)
    program.declare("db", more=", destroy: true", extra="  - {path: web, tool: fake, dependsOn: [db]}\n")
    ended = program("check")
    assert (ended.code, program("stacks").code) == (2, 0)
    assert ended.out.startswith("sluiceway.yaml:2: error: stacks[0].destroy: is refused while other stacks depend")


def test_stacks_with_one_store_get_a_warning(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    def store(_stack, _root, environment):
        return environment.get("STORE", "shared")

    monkeypatch.setattr(program.adapter, "store", store, raising=False)
    (program.root / "own.env").write_text("STORE=own\n")
    program.declare("own", "db", "web", more=", envFile: own.env")
    ended = program("check")
    assert ended.code == 0
    warning, _summary = ended.out.splitlines()
    assert warning.startswith("sluiceway.yaml:4: warning: stacks[2]: `web` has the same release, state or inventory")


@pytest.mark.parametrize(("metadata", "code"), [("sops_mac=x\n", 0), ("", 2)])
def test_encrypted_env_file_needs_only_its_metadata(program: Program, metadata: str, code: int) -> None:
    (program.root / "a.env").write_text("A=ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]\n" + metadata)
    program.declare("web", more=", envFile: a.env")
    assert program("check").code == code
