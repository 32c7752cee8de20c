from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.model.changes import Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.results import CannotCheck, DriftFound
from sluiceway.model.rows import Footprint
from sluiceway.processes import Command
from tests.commands.conftest import Program
from tests.fakes import CANARY, CONFLICT, DELETE, DRIFT, UPDATE

HASH = diff_hash(Diff("web", (UPDATE,)))


def test_text_goes_to_stdout_and_progress_to_stderr(program: Program) -> None:
    program.adapter.previews = {"web": (UPDATE,)}
    ended = program("preview")
    assert ended.code == 0
    lines = ended.out.splitlines()
    assert lines[0].startswith("IN SYNC   db  (")
    assert lines[2].startswith("PENDING   web  1 update  (")
    assert lines[3:] == [
        "  ~   update  ConfigMap shop/settings",
        "              data.greeting",
        f"  Hash: {HASH}",
        "",
        "2 stacks: 1 in sync, 1 pending",
        "",
        "To deploy exactly this:",
        f"  sluiceway deploy web --hash {HASH}",
    ]
    assert "db: started\n" in ended.err
    assert "web: pending after " in ended.err


def test_quiet_prints_nothing_on_stderr(program: Program) -> None:
    assert program("preview", "--quiet").err == ""


def test_only_named_stacks_are_previewed(program: Program) -> None:
    assert [row["stack"] for row in program("preview", "web", "web", "--format", "json").json["stacks"]] == ["web"]
    assert "preview db" not in program.adapter.calls


def test_stdout_has_only_json(program: Program) -> None:
    program.adapter.previews = {"web": (UPDATE, DELETE), "db": CONFLICT}
    ended = program("preview", "--format", "json")
    assert ended.code == 1
    db, web = ended.json["stacks"]
    assert (db["state"], db["reason"]["detail"], "hash" in db) == ("preview-failed", "conflict", False)
    assert (web["state"], web["counts"]["delete"], web["counts"]["update"]) == ("pending", 1, 1)
    assert "drift" not in web


def test_markdown(program: Program) -> None:
    program.adapter.previews = {"web": (UPDATE,)}
    ended = program("preview", "web", "--format", "markdown")
    assert ended.out.startswith("### `web`: pending\n\n1 update\n\n- update `ConfigMap/shop/settings`\n")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("previews", "arguments", "code"),
    [
        ({}, (), 0),
        ({"web": (UPDATE,)}, (), 0),
        ({}, ("--exit-code",), 0),
        ({"web": (UPDATE,)}, ("--exit-code",), 3),
        ({"web": (UPDATE,), "db": CONFLICT}, ("--exit-code",), 1),
        ({"db": CONFLICT}, (), 1),
        ({"db": RuntimeError(CANARY)}, (), 1),
    ],
)
def test_exit_codes(program: Program, previews: dict[str, object], arguments: tuple[str, ...], code: int) -> None:
    program.adapter.previews = previews
    assert program("preview", *arguments).code == code


def test_drift_includes_the_preview_under_one_hash(program: Program) -> None:
    program.adapter.previews, program.adapter.drifts = {"web": (UPDATE,)}, {"web": DriftFound((DRIFT,))}
    ended = program("drift", "web", "--format", "json")
    (row,) = ended.json["stacks"]
    assert (row["state"], row["driftChecked"]) == ("pending", True)
    assert row["hash"] == diff_hash(Diff("web", (UPDATE,), (DRIFT,)))
    assert row["drift"][0]["holders"][0]["manager"] == "kubectl"
    assert f"--hash {row['hash']} --repair-drift" in program("drift", "web").out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("drift_result", "arguments", "code"),
    [
        (DriftFound((DRIFT,)), (), 0),
        (DriftFound((DRIFT,)), ("--exit-code",), 3),
        (DriftFound(), ("--exit-code",), 0),
        (CannotCheck("No way to tell."), ("--exit-code",), 0),
        (CONFLICT, (), 1),
        (RuntimeError(CANARY), ("--exit-code",), 1),
    ],
)
def test_exit_codes_of_drift(program: Program, drift_result: object, arguments: tuple[str, ...], code: int) -> None:
    program.adapter.drifts = {"web": drift_result}
    assert program("drift", "web", *arguments).code == code


def test_invalid_config_runs_nothing(program: Program) -> None:
    program.declare("web", more=", colour: red")
    ended = program("preview", "--format", "json")
    assert (ended.code, ended.out, program.adapter.calls) == (2, "", [])
    assert "sluiceway.yaml:2: error: stacks[0].colour: unknown key" in ended.err
    assert ended.err.endswith("sluiceway: 1 problem in sluiceway.yaml or the files that it names; nothing was run\n")


@pytest.mark.parametrize("config", ["stacks: []\n", None])
def test_config_without_stacks_succeeds(program: Program, config: str | None) -> None:
    file = program.root / "sluiceway.yaml"
    file.write_text(config or f"{file.read_text()}\nignore: ['**']\n")
    ended = program("preview", "--format", "json")
    assert (ended.code, ended.json["stacks"]) == (0, [])


@pytest.mark.parametrize("act", ["preview", "drift"])
def test_directory_without_a_config_fails(program: Program, act: str) -> None:
    (program.root / "sluiceway.yaml").unlink()
    ended = program(act, "--quiet", "--format", "json")
    assert (ended.code, ended.json) == (2, {"version": 1, "stacks": []})
    assert ended.err == f"No stacks: there is no sluiceway.yaml in {program.root}; `sluiceway init` writes one.\n"


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("wbe", "there is no stack wbe; did you mean web?"),
        ("nothing-like-it", "there is no stack nothing-like-it; the stacks are: db, web"),
        ("a\x1b[2Jb", "there is no stack a\\x1b[2Jb; the stacks are: db, web"),
        ("old", "stack old is excluded by `ignore` in sluiceway.yaml: remove it from that list first"),
    ],
)
def test_an_unknown_stack(program: Program, name: str, message: str) -> None:
    program.declare("web", "db", "old", extra="ignore: [old]\n")
    ended = program("preview", name)
    assert (ended.code, ended.out, ended.err) == (2, "", f"sluiceway: {message}\n")


def test_warnings_do_not_fail(program: Program) -> None:
    program.declare("web", extra="ignore: [gone]\n")
    ended = program("preview")
    assert ended.code == 0
    assert "sluiceway.yaml:3: warning: ignore[0]: matches no stack" in ended.err


def shouting(place: Workplace) -> tuple[()]:
    place.conceal(["s3cr3t-of-a-manifest"])
    script = "echo \"$TOKEN and s3cr3t-of-a-manifest\" >&2; printf 'at a://b:c@d \\033[31mred' >&2; echo out"
    place.runner.run(Command(("sh", "-c", script), place.directory))
    return ()


def test_tool_stderr_is_prefixed_and_masked(program: Program) -> None:
    program.declare("web", more=", envFile: secrets.env")
    (program.root / "secrets.env").write_text(f"export TOKEN='{CANARY}'\n")
    program.adapter.previews = {"web": shouting}
    ended = program("preview")
    assert "web | *** and ***\nweb | at a://***@d red\n" in ended.err
    assert CANARY not in ended.out + ended.err
    assert "out" not in ended.out.split()


def seeing_kubeconfig(place: Workplace) -> tuple[()]:
    place.runner.run(Command(("sh", "-c", 'cat "$KUBECONFIG" >&2'), place.directory))
    return ()


def test_relative_kubeconfig_is_resolved_from_the_current_directory(
    program: Program, monkeypatch: pytest.MonkeyPatch
) -> None:
    program.declare("web", "db", more=", envFile: secrets.env")
    (program.root / "secrets.env").write_text("KUBECONFIG=clusters/prod.yaml\n")
    (program.root / "clusters").mkdir()
    (program.root / "clusters" / "prod.yaml").write_text("of the env file\n")
    (program.root.parent / "kube.yaml").write_text("of the environment\n")
    program.adapter.previews = {"web": seeing_kubeconfig, "db": seeing_kubeconfig}
    monkeypatch.chdir(program.root.parent)
    monkeypatch.setenv("KUBECONFIG", "./kube.yaml")
    err = program("preview", "--root", "repo").err
    assert "web | of the env file\n" in err
    assert "db | of the environment\n" in err
    assert "No file in KUBECONFIG" not in err


def test_missing_kubeconfig_is_reported_once(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBECONFIG", "gone.yaml")
    message = f"sluiceway: No file in KUBECONFIG exists: {program.root}/gone.yaml. The tools will use"
    assert program("preview", "--quiet").err.count(message) == 1
    monkeypatch.setenv("KUBECONFIG", "gone.yaml:/dev/null")
    assert program("preview", "--quiet").err == ""


def test_a_malformed_env_file_fails_its_stack_by_line_number_only(program: Program) -> None:
    program.declare("web", "db", more=", envFile: secrets.env")
    (program.root / "secrets.env").write_text(f"A=1\n{CANARY}\n")
    ended = program("preview")
    assert ended.code == 1
    assert "envFile secrets.env: line 2: expected NAME=value." in ended.out
    assert CANARY not in ended.out + ended.err
    assert "preview web" not in program.adapter.calls
    assert "preview db" in program.adapter.calls


def test_a_missing_env_file_fails_its_stack(program: Program) -> None:
    program.declare("web", more=", envFile: secrets.env")
    assert "envFile secrets.env: can't be read: No such file or directory." in program("preview").out


def test_action_inputs_are_not_passed_to_tools(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    def asking(place: Workplace) -> tuple[()]:
        place.runner.run(Command(("sh", "-c", 'echo "token: $INPUT_TOKEN, own: $OWN" >&2'), place.root))
        return ()

    monkeypatch.setenv("INPUT_TOKEN", "abcdef")
    monkeypatch.setenv("OWN", "kept")
    program.adapter.previews = {"web": asking}
    assert "web | token: , own: kept\n" in program("preview").err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "environ", "expected"), [(["--repository=a/b"], "c/d", "a/b"), ([], "c/d", "c/d"), ([], "", "")]
)
def test_repository_name(
    program: Program,
    monkeypatch: pytest.MonkeyPatch,
    options: list[str],
    environ: str,
    expected: str,
) -> None:
    monkeypatch.setenv("GITHUB_REPOSITORY", environ)
    program("preview", "web", *options)
    assert program.adapter.places[0].repository == expected


def test_another_root(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir("/")
    program.adapter.previews = {"web": (UPDATE,)}
    ended = program("preview", "web", "--root", str(program.root))
    assert f"sluiceway deploy web --hash {HASH} --root {program.root}" in ended.out


def test_show_values(program: Program) -> None:
    program.declare("web", extra="dashboard: {showValues: [spec.replicas]}\n")
    program("preview", "web")
    (place,) = program.adapter.places
    assert [place.shows(path) for path in ("spec.replicas", "spec.paused")] == [True, False]


def test_private_files_are_removed(program: Program, tmp_path: Path) -> None:
    leftovers = []

    def looking(place: Workplace) -> tuple[()]:
        (place.private / "manifests.yaml").write_text(CANARY)
        leftovers.append(place.private)
        raise RuntimeError

    program.adapter.previews = {"web": looking}
    program("preview")
    assert leftovers[0].is_relative_to(tmp_path / "tmp")
    assert [path for path in (tmp_path / "tmp").rglob("*") if path.is_file()] == []


def test_unsafe_temporary_directory_fails_early(program: Program, tmp_path: Path) -> None:
    (tmp_path / "tmp").rmdir()
    (tmp_path / "tmp").write_text("")
    ended = program("preview", "--format", "json")
    assert (ended.code, ended.out) == (1, "")
    assert "set TMPDIR" in ended.err
    assert "preview web" not in program.adapter.calls


def test_in_a_github_job_a_failure_is_an_annotation(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    program.adapter.previews = {"web": CONFLICT}
    ended = program("preview", "--quiet")
    assert ended.err == "::error::web: fake exited with an error (2). Its words are in the log.\n"


def test_tool_cannot_issue_workflow_commands(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    program.adapter.previews = {"web": shouting}
    first, *lines, last = program("preview", "web", "--quiet").err.splitlines()
    assert first == f"::stop-commands::{last.strip(':')}"
    assert lines == ["web |  and ***", "web | at a://***@d red"]


def test_shared_object_adds_a_note_and_keeps_the_hash(program: Program) -> None:
    same = Footprint("cluster", (UPDATE.address,))
    program.adapter.previews = {
        "web": Preview(Diff("web", (UPDATE,)), footprint=same),
        "db": Preview(Diff("db"), footprint=same),
    }
    note = "shares objects with {}, so one deploy can undo another: ConfigMap/shop/settings".format
    db, web = program("preview", "--format", "json").json["stacks"]
    assert (db["notes"], web["notes"], web["hash"]) == ([note("web")], [note("db")], HASH)
    assert f"\n\nNote: db {note('web')}\nNote: web {note('db')}\n\n2 stacks" in program("preview").out
