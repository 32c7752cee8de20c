"""Previews and deploys with a stand-in that answers what OpenTofu 1.12.6 printed for one update (``update/``)."""

import json
import stat
import threading
import zipfile
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest

from sluiceway.adapters.opentofu import opentofu
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, ProcessRunner
from sluiceway.processes.environment import command_environment
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.preview import preview_stack, preview_stacks
from tests.fakes import CONFLICT, World, override
from tests.runs.test_covered_files import ENVIRONMENT as GIT_ENVIRONMENT

PRINTED = {path.stem: path.read_text(encoding="utf-8") for path in Path(__file__).with_name("update").iterdir()}
NET = Stack("net", "net", "opentofu", {"workspace": "prod", "varFiles": ["prod.tfvars"]})


@dataclass
class Tofu:
    world: World
    printed: dict[str, str] = field(default_factory=PRINTED.copy)
    environment: dict[str, str] = field(default_factory=dict)
    lineage: str = "the-lineage"
    calls: list[Command] = field(default_factory=list)
    modes: list[int] = field(default_factory=list)

    def start(self, command):
        self.calls.append(command)
        return self

    def run(self, command):
        return self.start(command).wait()

    def wait(self):
        command = self.calls[-1]
        if command.argv[0] == "git":
            with ProcessRunner(environment=GIT_ENVIRONMENT, relay=print, shown=print, limit=1) as runner:
                return runner.run(command)
        stdout = self.printed.get(command.argv[1], "")
        for file in (Path(word[5:]) for word in command.argv if word.startswith("-out=")):
            self.modes.append(stat.S_IMODE(file.stat().st_mode))
            with zipfile.ZipFile(file, "w") as archive:
                for name in ("tfstate", "tfstate-prev"):
                    archive.writestr(name, json.dumps({"serial": 1, "lineage": self.lineage}))
        for line in stdout.splitlines() if command.watch else ():
            command.watch(line)
        return Outcome("exited", 0, stdout.encode())

    def job(self, *stacks):
        job = self.world.job(opentofu, stacks or [NET], environment=lambda _stack: self.environment)
        return override(job, open_runner=lambda *_given: nullcontext(self))

    def preview(self):
        return preview_stack(self.job(), NET)

    def deploy(self, approve=lambda row: Approved(row.hash), stack=NET):
        return deploy_stack(self.job(stack), stack, approve=approve)

    @property
    def does(self):
        return [command.argv[1] for command in self.calls]


@pytest.fixture
def tofu(tmp_path):
    (tmp_path / "net").mkdir()
    (tmp_path / "net/main.tf").write_text('resource "terraform_data" "a" {}')
    (tmp_path / "net/prod.tfvars").touch()
    return Tofu(World(tmp_path))


def test_a_deploy_applies_the_private_plan_in_its_workspace_and_leaves_no_file(tofu):
    tofu.environment = {
        "TF_LOG": "trace",
        "TF_LOG_PATH": "log",
        "TF_WORKSPACE": "other",
        "TF_CLI_ARGS": "-parallelism=2",
    }
    (tofu.world.root / "earlier").mkdir()
    earlier = Tofu(tofu.world)
    approved = preview_stack(replace(earlier.job(), private=tofu.world.root / "earlier"), NET).hash
    row = deploy_stack(tofu.job(), NET, approve=lambda _row: Approved(approved), approved=approved)
    assert (row.outcome, row.done) == ("deployed", ("applied terraform_data.a",))
    assert tofu.does == ["version", "init", "plan", "show", "apply"]
    assert "-refresh=false" not in tofu.calls[-3].argv
    seen = [command_environment(tofu.environment, command) for command in tofu.calls[1:]]
    assert [env.get("TF_WORKSPACE") for env in seen] == ["prod"] * 4
    assert ["TF_CLI_ARGS" in env for env in seen] == [False, True, False, True]
    assert not [name for env in seen for name in env if name.startswith("TF_LOG")]
    assert all("-var-file=prod.tfvars" in command.argv for command in tofu.calls[1:])
    assert f"-out={tofu.calls[-1].argv[-1]}" in tofu.calls[2].argv
    assert (tofu.modes, Path(tofu.calls[-1].argv[-1]).exists()) == ([0o600], False)


@pytest.mark.slow
def test_hash_depends_on_the_value_and_the_lineage(tofu):
    first = tofu.preview().hash
    assert tofu.preview().hash == first
    assert "the-lineage" in tofu.world.masked
    assert replace(tofu, lineage="another").preview().hash != first
    tofu.printed["show"] = tofu.printed["show"].replace("CANARY-2", "CANARY-3")
    assert tofu.deploy(lambda _row: Approved(first)).outcome == "moved"
    assert "apply" not in tofu.does


def test_without_a_lineage_no_value_is_in_the_hash(tofu):
    tofu.lineage = ""
    first = tofu.preview()
    tofu.printed["show"] = tofu.printed["show"].replace("CANARY-2", "CANARY-3")
    assert tofu.preview().hash == first.hash
    assert "does not cover values" in first.notes[-1]


def test_a_plan_file_that_changed_is_not_applied(tofu):
    def approve(row):
        Path(tofu.calls[-1].argv[-1]).write_text("another plan")
        return Approved(row.hash)

    assert (tofu.deploy(approve).outcome, tofu.does[-1]) == ("moved", "show")


@pytest.mark.parametrize(("options", "outcome"), [({}, "refused"), ({"localState": True}, "deployed")])
def test_deploy_in_ci_needs_a_backend_or_local_state(tofu, options, outcome):
    tofu.environment = {"CI": "true"}
    assert tofu.deploy(stack=replace(NET, options=options)).outcome == outcome
    assert ("apply" in tofu.does) == (outcome == "deployed")


@pytest.mark.parametrize("text", ["-destroy", "-var a=CANARY --target=x.y", "-var='CANARY", "CANARY"])
@pytest.mark.parametrize("variable", ["TF_CLI_ARGS", "TF_CLI_ARGS_plan"])
def test_flags_from_the_environment_fail_the_preview(tofu, variable, text):
    tofu.environment = {variable: text}
    row = tofu.preview()
    assert (row.reason.kind, row.reason.names, tofu.does) == ("preparation-failed", {"variable": variable}, ["version"])
    assert "CANARY" not in repr(row)


def test_a_preview_never_copies_a_state(tofu):
    tofu.environment = {"TF_CLI_ARGS_init": "-reconfigure -force-copy"}
    row = tofu.preview()
    assert (row.reason.names, tofu.does) == ({"variable": "TF_CLI_ARGS_init"}, ["version"])


@pytest.mark.parametrize(
    ("changed", "kind"),
    [
        ({"format_version": "2.0"}, "unreadable-output"),
        ({"errored": True}, "unreadable-output"),
        ({"complete": False}, "unreadable-output"),
        ({"deferred_changes": [{}]}, "unreadable-output"),
        ({"resource_changes": {}}, "unreadable-output"),
        ({"resource_changes": [{"address": "a.b", "type": "a", "mode": "managed"}]}, "unreadable-output"),
        ({"output_changes": {"a": {"actions": ["CANARY"]}}}, "unknown-step"),
        ({"terraform_version": "1.10.7"}, "tool-too-old"),
    ],
)
def test_a_plan_that_is_not_understood_fails_and_is_removed(tofu, changed, kind):
    tofu.printed["show"] = json.dumps(json.loads(PRINTED["show"]) | changed)
    row = tofu.deploy()
    assert (row.outcome, row.reason.kind) == ("failed", kind)
    assert "CANARY" not in repr(row)
    assert not Path(tofu.calls[-1].argv[-1]).exists()


@pytest.mark.slow
def test_each_workspace_has_its_own_init_and_only_a_deploy_takes_the_lock(tofu):
    stacks = [NET, replace(NET, id="b", options={**NET.options, "workspace": "b"})]
    job = tofu.job(*stacks)
    assert [preview_stack(job, stack).state for stack in (*stacks, NET)] == ["pending"] * 3
    assert [command.env["TF_WORKSPACE"] for command in tofu.calls if command.argv[1] == "init"] == ["prod", "b"]
    assert all("-lock=false" in command.argv for command in tofu.calls if command.argv[1] == "plan")

    deploy_stack(job, NET, approve=lambda row: Approved(row.hash))
    plain, refreshing = [command.argv for command in tofu.calls if command.argv[1] == "plan"][-2:]
    assert {"-refresh=false", "-lock=false"} <= set(plain)
    assert "-lock-timeout=60s" in refreshing
    assert f"-out={tofu.calls[-1].argv[-1]}" in refreshing


NO_CHANGE = '{"type":"change_summary","changes":{"add":0,"change":0,"remove":0,"operation":"plan"}}'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("messages", "is_shown"),
    [
        ([NO_CHANGE], False),
        ([NO_CHANGE, '{"type":"outputs","outputs":{"o":{"action":"noop"}}}', '{"type":"resource_drift"}'], False),
        ([], True),
        ([NO_CHANGE, '{"type":"outputs","outputs":{"o":{"action":"update"}}}'], True),
        ([NO_CHANGE, '{"type":"diagnostic","diagnostic":{"severity":"warning"}}'], True),
        ([NO_CHANGE, '{"type":"planned_change","change":{"action":"new","resource":{"addr":"a.b"}}}'], True),
        ([NO_CHANGE, '{"type":"of_a_later_version"}'], True),
        ([NO_CHANGE, "no JSON"], True),
        ([NO_CHANGE.replace('"add":0', '"later":1')], True),
    ],
)
def test_show_is_skipped_only_if_the_messages_prove_an_empty_plan(tofu, messages, is_shown):
    tofu.printed["plan"] = "\n".join([PRINTED["plan"].splitlines()[0], *messages])
    assert (tofu.preview().state, "show" in tofu.does) == (("pending", True) if is_shown else ("in-sync", False))


@pytest.mark.parametrize(("env_file", "is_shared"), [("TF_WORKSPACE=b", False), ("TOKEN=b", True), ("broken", False)])
def test_a_stack_that_is_previewed_alone_knows_its_neighbours(tofu, env_file, is_shared):
    environments = {}

    def set_up(stack):
        if stack.env_file == "broken":
            return CONFLICT
        environments[stack.id] = dict([stack.env_file.split("=")]) if stack.env_file else {}
        return None

    own = replace(NET, options={})
    job = tofu.job(own, replace(own, id="other", env_file=env_file))
    row = preview_stack(override(job, set_up=set_up, environment=lambda stack: environments[stack.id]), own)
    assert (row.state, row.reason and row.reason.detail) == (
        ("preview-failed", "state-shared") if is_shared else ("pending", None)
    )


@pytest.mark.slow
@pytest.mark.parametrize(("action", "is_listed"), [("update", True), ("delete", True), ("create", False)])
def test_an_output_beside_an_object_is_on_the_row_and_in_the_hash(tofu, action, is_listed):
    def row(value):
        plan = json.loads(PRINTED["show"]) | {"output_changes": {"o": {"actions": [action], "after": value}}}
        tofu.printed["show"] = json.dumps(plan)
        return tofu.preview()

    first, second = row("one"), row("other")
    assert [change.address for change in first.changes] == ["output.o"] * is_listed + ["terraform_data.a"]
    assert ("also adds output.o" in first.notes) != is_listed
    assert first.hash != second.hash


@pytest.mark.slow
@pytest.mark.parametrize("is_unknown", [False, True])
@pytest.mark.parametrize(("attribute", "counts"), [("input", True), ("last_backup", False)])
def test_output_is_hashed_unless_it_follows_a_provider_update(tofu, attribute, counts, is_unknown):
    code = f'resource "terraform_data" "a" {{ input = 1 }}\noutput "o" {{ value = terraform_data.a.{attribute} }}'
    (tofu.world.root / "net/main.tf").write_text(code)

    def row_with(value):
        after = {"after_unknown": True} if is_unknown else {"after": value}
        plan = json.loads(PRINTED["show"]) | {"output_changes": {"o": {"actions": ["update"], **after}}}
        drift = {"actions": ["update"], "before": {attribute: "then"}, "after": {attribute: value}}
        plan["resource_drift"] = [plan["resource_changes"][0] | {"change": drift}]
        plan["prior_state"]["values"]["root_module"]["resources"][0]["values"][attribute] = value
        tofu.printed["show"] = json.dumps(plan)
        return tofu.preview()

    first, second = row_with("now"), row_with("later")
    assert (first.hash != second.hash) == counts
    assert any("keeps updating (output.o)" in note for note in first.notes) != counts


@pytest.mark.slow
@pytest.mark.parametrize("lineage", ["", "of a state that was copied"])
def test_an_approval_is_for_one_workspace(tofu, lineage):
    tofu.lineage = lineage
    approved = Approved(tofu.preview().hash)
    other = replace(NET, options={**NET.options, "workspace": "other"})
    assert tofu.deploy(lambda _row: approved, other).outcome == "moved"
    tofu.lineage = lineage or "made since"
    assert tofu.deploy(lambda _row: approved).outcome == "deployed"


CODE = """
locals { command = "run ${var.a}" }
locals { unused = 1 }
provider "x" { region = "north" }
output "o" { value = "${terraform_data.a.id}-tail" }
resource "terraform_data" "a" {
  output = { b = x.y.id, c = [1, 2], d = x.y.n == 3 }
}
resource "terraform_data" "quiet" { output = local.unused }
output "p" { value = local.command }
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "counts"),
    [
        ("run", "remove", True),
        ("north", "south", True),
        ("tail", "other", True),
        ("[1, 2]", "[2, 1]", True),
        ("==", "!=", True),
        ("unused = 1", "unused = 2", True),
        ("b = x.y.id, c = [1, 2],", "c = [\n1,\n2,\n] # why\nb = x.y.id\n", False),
    ],
)
def test_unknown_argument_hashes_all_code_but_not_its_layout(tofu, old, new, counts):
    def hash_of(code):
        (tofu.world.root / "net/main.tf").write_text(code)
        return tofu.preview().hash

    assert (hash_of(CODE) != hash_of(CODE.replace(old, new))) == counts


def test_stacks_run_each_command_concurrently(tofu):
    both_running = threading.Barrier(2, timeout=20)

    class Meeting(Tofu):
        def wait(self):
            if self.calls[-1].argv[1] in ("plan", "show"):
                both_running.wait()
            return super().wait()

    stacks = [NET, replace(NET, id="b", options={**NET.options, "workspace": "b"})]
    job = override(tofu.job(*stacks), concurrency=2, open_runner=lambda *_given: nullcontext(Meeting(tofu.world)))

    assert [row.state for row in preview_stacks(job, stacks)] == ["pending"] * 2
