"""Checks the error tables of kubectl and helm against the captured examples."""

import json
import re
from pathlib import Path
from random import Random
from typing import Any, get_args

import pytest

import sluiceway.adapters
from sluiceway.adapters.exits import tool_missing_reason
from sluiceway.adapters.helm.errors import UndoState
from sluiceway.adapters.known_errors import KnownError
from sluiceway.model.reasons import Detail
from sluiceway.processes import End, Outcome
from tests.adapters.kubernetes.random_trees import seeded_random
from tests.adapters.stderr_examples import CANARY, HELM, KUBECTL, Tool, everything

each_tool = pytest.mark.parametrize("tool", [KUBECTL, HELM], ids=["kubectl", "helm"])
rounds = pytest.mark.parametrize("rounds", [2, pytest.param(40, marks=pytest.mark.slow)])
NEXT_STEP_PLACEHOLDERS = {"{tool}", "{release}", "{namespace}"}


def entries(tool: Tool) -> list[KnownError]:
    return [*tool.errors.tables["errors"], *tool.errors.tables.get("dependency-build", ())]


# The examples


@each_tool
def test_each_example_has_a_row_and_each_row_an_example(tool: Tool) -> None:
    assert set(map(tool.row_of, tool.texts)) == tool.expected.keys()


@each_tool
def test_each_example_gives_the_expected_reason(tool: Tool) -> None:
    usual_steps = {entry.id: entry.next for entry in entries(tool)}

    def row(example: str) -> dict[str, Any]:
        reason = tool.reason_of(example)
        assert reason.next_step
        assert reason.exit_code == (None if reason.kind == "tool-missing" else tool.exit_code)
        assert not re.search(r"[?<>]", reason.what)
        assert not re.search(r"[<>]|helm uninstall", reason.next_step)
        actual = {
            "entry": reason.id,
            "kind": None if reason.kind == "tool-error" else reason.kind,
            "detail": reason.detail,
            "what": re.sub(rf"\A{tool.name} [a-z ]+ exited with code {tool.exit_code}(: |\Z)", "", reason.what),
            "next": None if usual_steps.get(reason.id) == reason.next_step else reason.next_step,
            "names": dict(reason.names),
        }
        return {key: value for key, value in actual.items() if value}

    assert {name: row(name) for name in tool.texts} == {name: tool.expected[tool.row_of(name)] for name in tool.texts}


# The tables


def test_each_entry_has_an_example() -> None:
    """An entry of ``cluster.yaml`` needs one of either tool."""
    shown = {tool.name: {row.get("entry") for row in tool.expected.values()} for tool in (KUBECTL, HELM)}
    shared = {entry.id for table in ("refusals", "access") for entry in HELM.errors.tables[table]}
    assert shared - shown["kubectl"] - shown["helm"] == set()
    for tool in (KUBECTL, HELM):
        assert {entry.id for entry in entries(tool)} - shared - shown[tool.name] == set()


@each_tool
def test_each_entry_is_well_formed(tool: Tool) -> None:
    assert len({entry.id for entry in entries(tool)}) == len(entries(tool))
    for entry in entries(tool):
        known = {*re.compile(entry.pattern, re.MULTILINE).groupindex, *entry.phrases}
        assert set(re.findall(r"\{(.*?)\}", entry.what)) <= known, entry.id
        assert set(re.findall(r"<.*?>|\{.*?\}", entry.next)) <= NEXT_STEP_PLACEHOLDERS, entry.id
        assert entry.what, entry.id
        assert entry.next.endswith("."), entry.id
        assert entry.detail in (None, *get_args(Detail)), entry.id
    assert {entry.state for entry in tool.errors.tables.get("wrappers", ())} <= {None, *get_args(UndoState)}


@each_tool
def test_each_phrase_has_a_fallback_without_names(tool: Tool) -> None:
    assert [name for name, texts in entries(tool)[0].phrases.items() if "{" in texts[-1]] == []


@each_tool
def test_each_entry_used_in_code_exists(tool: Tool) -> None:
    code = "".join(path.read_text("utf-8") for path in Path(*sluiceway.adapters.__path__, tool.name).rglob("*.py"))
    uses = re.findall(r'ERRORS\["[^"]+"|(?:entry|reason|refusal)\.id (?:[=!]= "[^"]+"|(?:not )?in \([^)]+\))', code)
    used_ids = set(re.findall('"([^"]+)"', " ".join(uses)))
    assert used_ids
    assert used_ids <= {entry.id for entry in tool.errors.tables["errors"]}


@pytest.mark.parametrize(
    ("kind", "advice"),
    [
        ("PersistentVolumeClaim", "Do not delete"),
        ("PersistentVolume", "Do not delete"),
        ("CustomResourceDefinition", "Do not delete"),
        ("StatefulSet", "--cascade=orphan"),
        ("Secret", "back up its data"),
        ("Database", "loses everything that it contains"),
        ("Deployment", "Or delete it by hand"),
    ],
)
def test_advice_for_an_immutable_field_warns_of_losses(kind: str, advice: str) -> None:
    error = f'{kind} "a" is invalid: spec.a: Invalid value: "b": field is immutable\n'
    assert advice in KUBECTL.reason(f"The {error}").next_step
    assert advice in HELM.reason(f"Error: {error}").next_step


# Values never leak


_CONFLICT = f'Apply failed with 1 conflict: conflict with "{CANARY}" using v1: .{CANARY}'
_HELM_CONFLICT = f"conflict occurred while applying object {CANARY}/{CANARY} /v1, Kind={CANARY}: {_CONFLICT}"
_SERVER_LOOKALIKES = [
    CANARY,
    f'conflict with "{CANARY}": .spec.{CANARY}',
    f'conflict with "{CANARY}" using v1: .spec.{CANARY}',
    f'\nconflicts with "{CANARY}":\n- .spec.{CANARY}\n',
    f"\n- .{CANARY}\n",
    f'serviceaccount "{CANARY}" not found',
    f'namespaces "{CANARY}" not found',
    f'no matches for kind "{CANARY}" in version "{CANARY}/v1"',
    f'admission webhook "{CANARY}" denied the request',
    f'"].{CANARY}[x="',
    f'"{CANARY}',
    f"{CANARY}: field is immutable",
]
LOOKALIKES = {
    "kubectl": [
        *_SERVER_LOOKALIKES,
        f"\nError from server (Conflict): {_CONFLICT}\n",
        f'\nerror: context "{CANARY}" does not exist\n',
        f'\nThe Secret "{CANARY}" is invalid: x: field is immutable\n',
        f"\nW1130 16:00:46.017340   27416 diff.go:723] Object (/v1, Kind=Secret: {CANARY}) keeps changing\n",
    ],
    "helm": [
        *_SERVER_LOOKALIKES,
        f"\nError: repo {CANARY} not found\n",
        f"\nError: UPGRADE FAILED: {_HELM_CONFLICT}\n",
        f'\nError: ConfigMap "{CANARY}" is invalid: x: field is immutable\n',
        f" && {_HELM_CONFLICT}",
        f"\ntemplate: {CANARY}/templates/{CANARY}.yaml:1:2: executing ",
        f": execution error at ({CANARY}.yaml:1:2): x",
        f"1 error occurred:\n\t* {CANARY}",
        f"resource {CANARY}/{CANARY}/{CANARY} not ready. status: InProgress",
        f'current value is "{CANARY}"',
    ],
}
"""Values that look like a part of a tool's error."""

MARK_IS_A_NAME = {
    "kubectl": ("context.", "crd-field.", "kustomize-missing."),
    "helm": ("cluster.context", "hook-broken.invalid", "invalid-field.name"),
}
"""Examples in which the mark is the name of a context, a field, a file or an object, and may be shown."""

MARK_IS_A_KEY = ("conflict-secret", "conflict.secret")
"""Examples in which the mark is a key of a Secret: not shown, but made of few characters."""

UNQUOTED = {
    "kubectl": r"(?!.*warning)webhook|policy",  # a warning is a header: one line
    "helm": r"denied-|template\.(required|fail|nested|name|type-of-subchart)",
}
"""Examples in which the text of others is passed on as it is; everywhere else a value is quoted."""


def hostile(tool: Tool, rng: Random) -> str:
    before, after = ("".join(rng.choices('ab".: \n\\[]{}-,=*#()<>', k=rng.choice((0, 0, 1, 3, 12)))) for _ in "ab")
    return before + rng.choice(LOOKALIKES[tool.name]) + after


def quoted(text: str) -> str:
    return json.dumps(text)[1:-1]


@pytest.mark.slow
@each_tool
@rounds
def test_no_value_in_an_example_is_in_its_reason(tool: Tool, rounds: int) -> None:
    rng = seeded_random(1)
    for name, text in tool.texts.items():
        if "CANARY" not in text or name.startswith(MARK_IS_A_NAME[tool.name]):
            continue
        assert "CANARY" not in everything(tool.reason_of(name)), name
        for _ in range(0 if name.startswith(MARK_IS_A_KEY) else 3 * rounds):
            value = hostile(tool, rng)
            plain, logged = value if re.match(UNQUOTED[tool.name], name) else quoted(value), quoted(quoted(value))
            lines = (
                (logged if "level=" in line else plain).join(re.split(r"CANARY\w*", line)) for line in text.split("\n")
            )
            assert CANARY not in everything(tool.reason("\n".join(lines), name)), (name, value)


@pytest.mark.slow
@each_tool
@rounds
def test_text_after_an_error_never_reaches_its_reason(tool: Tool, rounds: int) -> None:
    rng = seeded_random(1)
    for name, text in tool.texts.items():
        if tool is KUBECTL and "entry" not in tool.expected[name]:
            continue  # some of these contain no error, so the appended text would be the first
        # A list of conflicts goes on in the next line.
        end = "\n\nPlease review the fields above\n" if tool is KUBECTL and "conflict" in name else "\n\n"
        for _ in range(rounds):
            stderr = text.rstrip("\n") + end + hostile(tool, rng)
            assert CANARY not in everything(tool.reason(stderr, name)), stderr


@rounds
def test_a_value_in_the_key_of_a_list_item_is_never_part_of_a_field(rounds: int) -> None:
    rng = seeded_random(1)
    for _ in range(50 * rounds):
        pieces = rng.choices([".a", "[", "]", '"', "\\", CANARY, "=", "x", " ", ": ", ".b"], k=rng.randrange(13))
        key = json.dumps("".join(pieces))
        fields = f"- .spec.replicas\n- .spec.containers[name={key}].env[name={key}].value\n"
        conflict = f'Apply failed with 2 conflicts: conflicts with "m" using v1:\n{fields}'
        assert KUBECTL.reason(f"error: {conflict}").names["field"] == "spec.replicas, spec.containers[].env[].value"
        helm_reason = HELM.reason(f"Error: conflict occurred while applying object shop/a /v1, Kind=Pod: {conflict}")
        assert CANARY not in everything(helm_reason)
        assert helm_reason.names["field"].startswith("spec.replicas")


@rounds
def test_invalid_fields_name_neither_keys_nor_values(rounds: int) -> None:
    rng = seeded_random(1)
    for _ in range(50 * rounds):
        value = json.dumps(f"{hostile(KUBECTL, rng)}, {CANARY}: Forbidden")
        causes = f"[data[{CANARY}]: Invalid value: {value}: why, metadata.labels[{CANARY}]: Too long]"
        reason = KUBECTL.reason(f'Error from server (Invalid): Secret "s" is invalid: {causes}')
        assert reason.names["field"] == "data, metadata.labels[]", value


# How a command ended


@each_tool
@pytest.mark.parametrize(
    ("ended", "kind", "words"),
    [
        ("timed-out", "timed-out", "took longer than 10 minutes"),
        ("too-large", "output-too-large", "more than 128 MiB"),
        ("interrupted", "tool-error", "was asked to end"),
    ],
)
def test_command_that_did_not_exit_is_reported_by_how_it_ended(tool: Tool, ended: End, kind: str, words: str) -> None:
    stderr = tool.texts["conflict-one.diff" if tool is KUBECTL else "conflict.one-4.3.0"]
    reason = tool.failed(Outcome(ended, -2, b"", stderr, limit=10))
    assert (reason.kind, reason.detail) == (kind, None)
    assert words in reason.text


@each_tool
def test_tool_that_cannot_start_reports_the_runners_error(tool: Tool) -> None:
    reason = tool.failed(Outcome("not-started", None, b"", f"{tool.name}: not on PATH"))
    assert (reason.kind, dict(reason.names)) == ("tool-missing", {"tool": tool.name})
    assert f"{tool.name} can't be started: not on PATH" in reason.text
    assert tool_missing_reason("diff").text.startswith("diff can't be started: it is not on PATH")


@each_tool
def test_an_exit_code_or_a_signal_is_named(tool: Tool) -> None:
    for code, words in ((-9, "exited by signal 9"), (1, "exited with code 1"), (255, "with code 255")):
        assert words in tool.failed(Outcome("exited", code)).text
