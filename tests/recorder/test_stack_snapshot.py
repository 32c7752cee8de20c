"""What the snapshots lock, and what a failing replay prints. Bugs are planted in the real adapter."""

import json
from dataclasses import replace
from unittest.mock import Mock

import pytest

from recorder import snapshots, store
from recorder.inputs import InputsRunner
from recorder.replay import replay
from recorder.scenarios.model import Scenario
from recorder.stack_snapshot import PrintedOutput, StackSnapshot, build_stack_snapshot
from sluiceway.adapters.kubectl.adapter import KubectlAdapter
from sluiceway.job_log import gaps
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.rows import Row
from sluiceway.processes import Command
from sluiceway.reports.json import row_document
from tests.recorder.copies import ROOT, VERSION, copy_scenarios, edit
from tests.recorder.test_plugin import run

pytestmark = pytest.mark.usefixtures("few_plugins")

ADVICE = f"record:   sluiceway-recorder record kubectl/prune --version {VERSION}"


def first_stack(name, home=ROOT):
    scenario = Scenario.load(home / f"scenarios/kubectl/{name}.yaml")
    return next(iter(replay(scenario, store.load(scenario, VERSION)).snapshot.values()))[0]


@pytest.mark.slow
def test_scenario_can_override_the_repos_show_values(tmp_path):
    assert "~ spec.replicas: 2 → 3" in "\n".join(first_stack("named-lines").text)

    copy_scenarios(tmp_path, "named-lines")
    edit(tmp_path / "scenarios/kubectl/named-lines.yaml", "steps:", "showValues: ['data[*]']\nsteps:")
    stack = first_stack("named-lines", tmp_path)

    assert '~ data["log-level"]: info → debug' in "\n".join(stack.text)
    assert "2 → 3" not in "\n".join(stack.text)

    edit(tmp_path / "scenarios/kubectl/named-lines.yaml", "steps:", "values: true\nsteps:")
    stack = first_stack("named-lines", tmp_path)
    assert "spec.replicas: '2' -> '3'" in stack.data["allValues"]["Deployment.apps/shop/web"]["values"]


def test_snapshot_has_the_masked_log_and_diff():
    assert any("Invalid value: ***" in line for line in first_stack("immutable-field").data["log"])
    assert any("***" in line for line in first_stack("log-diff-changed-secret").data["diff"])


def split(reason, *notes, log=""):
    change = Change("Service/shop/web", "Service", "shop/web", "delete")
    row = Row("app", "kubectl", "pending", changes=(change,), notes=notes, reason=reason)
    return build_stack_snapshot(row_document(row), row, PrintedOutput(log=[log], messages=list(notes)))


def test_rewording_changes_no_data(monkeypatch):
    before = split(unreadable("line 1", "a list"), "Service/shop/web goes.", log=f"a{gaps.LINE_CUT_NOTE}")
    monkeypatch.setattr("recorder.stack_snapshot._CUT_NOTE_TOKENS", {" (cut)": " <line cut>"})
    reworded = replace(unreadable("the first line", "items"), what="Unreadable", next_step="")
    after = split(reworded, "It deletes `Service/shop/web`, see --help.", log="a (cut)")

    assert before.data == after.data
    assert before.text != after.text


def test_data_distinguishes_reasons_and_notes():
    reason = Reason("tool-error", "It failed")
    variants = [
        split(reason, "Service/shop/web goes."),
        split(reason, "Something goes."),
        split(reason),
        split(replace(reason, detail="denied")),
        split(replace(reason, names={"verb": "get"})),
        split(replace(reason, what="Service/shop/web failed")),
    ]
    assert len({json.dumps(variant.data) for variant in variants}) == len(variants)


def test_a_marker_outside_of_a_value_stays_for_a_search_to_find():
    stack = split(Reason("tool-error", "It failed", names={"object": "CANARY-a"}), log="CANARY-b")

    assert stack.data["reason"]["names"] == {"object": "CANARY-a"}
    assert stack.data["log"] == ["<marker>-b"]


def test_snapshots_read_back_as_they_were_written(tmp_path):
    text = ["=== step other: stack x", "", "  indented", ""]
    steps = {
        "a step": [StackSnapshot({"stack": "net:dev"}, text), StackSnapshot({"stack": "b"}, [])],
        "b": [StackSnapshot({"stack": "b"}, ["x"])],
    }
    snapshots.write(tmp_path / "v1.0.json", steps)

    assert snapshots.read(tmp_path / "v1.0.json") == steps


def test_a_released_snapshot_passes_although_its_repo_shows_values_and_an_update_converts_it(pytester):
    directory = copy_scenarios(pytester.path, "named-lines") / "scenarios/kubectl/snapshots/named-lines"
    new_files = {file.name: file.read_text() for file in directory.iterdir()}
    snapshots.remove(directory / f"{VERSION}.json")
    old_text = (ROOT / "tests/recorder/format_1_snapshots/kubectl/named-lines.json").read_text()
    # Only the hash is another, because it covers more than that release's did.
    old_text = old_text.replace("d43fe7251badbded", "7db960904143b438")
    (directory / f"{VERSION}.json").write_text(old_text)
    run(pytester, outcome={"passed": 1})

    (directory / f"{VERSION}.json").write_text(old_text.replace('"pending"', '"drift"'))
    run(pytester, outcome={"failed": 1}).stdout.fnmatch_lines(['    - state: "drift"', '    + state: "pending"'])

    run(pytester, "--snapshot-update", outcome={"passed": 1})
    assert {file.name: file.read_text() for file in directory.iterdir()} == new_files


def change_previews(monkeypatch, change):
    original = KubectlAdapter.preview
    monkeypatch.setattr(KubectlAdapter, "preview", lambda *args, **options: change(original(*args, **options)))


def run_another_command_in_deploys(monkeypatch):
    def deploy(_adapter, place, _plan, **_options):
        place.runner.run(Command(("kubectl", "other"), place.root))

    monkeypatch.setattr(KubectlAdapter, "deploy", deploy)


def renamed(preview):
    changes = tuple(replace(change, name="w" * 300) for change in preview.diff.changes)
    return replace(preview, diff=replace(preview.diff, changes=changes))


@pytest.mark.slow
def test_a_failure_names_step_and_stack_and_shows_whole_lines(pytester, monkeypatch):
    copy_scenarios(pytester.path, "prune")
    change_previews(monkeypatch, renamed)
    run(pytester, outcome={"failed": 1}).stdout.fnmatch_lines(
        [
            f"kubectl/prune {VERSION}, step preview, stack app",
            "    -   -   DELETE  Service shop/web",
            f"    +   -   DELETE  Service {'w' * 300}",
            f"kubectl/prune {VERSION}, step deploy, stack app",
        ]
    )


@pytest.mark.parametrize(("scenario", "step"), [("prune", "preview"), ("deploy", "deploy")])
def test_missing_command_shows_the_earlier_differences(pytester, monkeypatch, scenario, step):
    copy_scenarios(pytester.path, scenario)
    change_previews(monkeypatch, renamed)
    run_another_command_in_deploys(monkeypatch)
    printed = run(pytester, outcome={"failed": 1}).stdout

    printed.fnmatch_lines([f"kubectl/{scenario} {VERSION}, step {step}, stack app", "*asked:    kubectl other*"])
    printed.no_fnmatch_line("*sluiceway-recorder record*")


def test_new_command_alone_advises_recording_again(pytester, monkeypatch):
    copy_scenarios(pytester.path, "prune")
    run_another_command_in_deploys(monkeypatch)
    run(pytester, outcome={"failed": 1}).stdout.fnmatch_lines(["*(step deploy of *, stack app)", f"  {ADVICE}"])


def test_an_exception_names_step_and_stack(pytester, monkeypatch):
    copy_scenarios(pytester.path, "prune")
    change_previews(monkeypatch, lambda _preview: 1 / 0)
    printed = run(pytester, outcome={"failed": 1}).stdout

    printed.fnmatch_lines(["*ZeroDivisionError*", "*in stack app", "*in step preview of *prune.yaml"])


@pytest.mark.slow
def test_show_inputs_adds_masked_inputs_to_the_snapshot(tmp_path):
    assert "inputs" not in first_stack("changed-secret").data

    copy_scenarios(tmp_path, "changed-secret")
    edit(tmp_path / "scenarios/kubectl/changed-secret.yaml", "steps:", "showInputs: true\nsteps:")
    inputs = first_stack("changed-secret", tmp_path).data["inputs"]

    assert [line for line in inputs if not line.startswith(" ")] == [
        "kubectl diff < manifests.yaml (text 1)",
        "kubectl get < manifests.yaml (text 1)",
        "kubectl get < key.yaml (text 2)",
    ]
    assert inputs.count("  kind: Secret") == 1
    assert {"    password: ***", "    token: ***", "    second: ***"} <= set(inputs)


def test_show_inputs_has_the_private_copy_in_which_a_tool_runs(tmp_path):
    file = tmp_path / "copy/base/a.yaml"
    file.parent.mkdir(parents=True)
    file.write_text("a: secret")
    command = Command(("tool", "build", "."), tmp_path / "copy/overlay", originals={str(tmp_path / "copy"): "/repo"})

    inputs = []
    InputsRunner(Mock(), tmp_path, inputs, mask=lambda text: text.replace("secret", "***")).start(command)
    assert inputs == [("tool build < copy/base/a.yaml", "a: ***")]


@pytest.mark.slow
def test_show_internals_notices_a_secret_that_nothing_prints(tmp_path, monkeypatch):
    copy_scenarios(tmp_path, "named-lines")
    scenario_file = tmp_path / "scenarios/kubectl/named-lines.yaml"
    assert "internals" not in first_stack("named-lines", tmp_path).data

    edit(scenario_file, "steps:", "showInternals: true\nsteps:")
    before = first_stack("named-lines", tmp_path).data
    monkeypatch.setattr("sluiceway.adapters.kubectl.manifests.rendering.secret_values", lambda _manifests: ["another"])
    after = first_stack("named-lines", tmp_path).data

    assert any(line.startswith("kubectl diff ") and " cut=" in line for line in before["internals"]["commands"])
    assert before.pop("internals")["secrets"] != after.pop("internals")["secrets"]
    assert before == after
