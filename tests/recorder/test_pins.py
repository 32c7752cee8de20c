"""A scenario whose steps changed since its recording fails, also if the recording is older than that rule."""

from dataclasses import replace

import pytest
from typer.testing import CliRunner

from recorder import pins, store
from recorder.cli import app
from recorder.replay import replay
from recorder.scenarios.model import Scenario
from recorder.writing import dump
from sluiceway.recordings import RecordingError
from tests.recorder.copies import VERSION, copy_scenarios, edit
from tests.recorder.test_review import Home

ARRANGED = "  - deploy: arranged\n"
MORE = f"{ARRANGED}  - outside: [kubectl, get, pods]\n"


class Project(Home):
    @property
    def scenario_file(self):
        return self.path / "scenarios/kubectl/update.yaml"

    @property
    def scenario(self):
        return Scenario.load(self.scenario_file)

    @property
    def recording(self):
        return store.load(self.scenario, VERSION)

    def pin(self, code):
        result = CliRunner().invoke(app, ["pin", f"--home={self.path}"], catch_exceptions=False)
        assert result.exit_code == code, result.output
        return result.output

    def assert_outdated(self):
        with pytest.raises(RecordingError, match=r"before the steps .* changed\n.* record kubectl/update --version"):
            replay(self.scenario, self.recording)


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A committed recording that has no digest of its scenario."""
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "none"))
    project = Project(copy_scenarios(tmp_path / "package", "update"))
    project.file("update").write_text(dump(replace(project.recording, scenario_digest="")))
    project.git("init", "..")
    project.git("add", ".")
    project.git("commit", "-m", "Record")
    return project


@pytest.mark.slow
def test_a_recording_without_a_digest_keeps_replaying(project):
    edit(project.scenario_file, ARRANGED, MORE)
    assert replay(project.scenario, project.recording).rows


@pytest.mark.slow
@pytest.mark.parametrize("new", [MORE, f"{ARRANGED}    may_fail: true\n", "  - preview: arranged\n"])
def test_a_new_recording_fails_once_a_step_changes(project, new):
    store.save(replace(project.recording, scenario_digest=project.scenario.digest))
    edit(project.scenario_file, ARRANGED, new)
    project.assert_outdated()


def test_comments_quotes_and_show_values_do_not_change_the_digest(project):
    before = project.scenario.digest
    edit(project.scenario_file, ARRANGED, '  # a comment\n  - {deploy: "arranged"}\n')
    edit(project.scenario_file, "description: ", "showValues: [spec.replicas]\ndescription: Now ")
    assert project.scenario.digest == before


def test_a_pin_protects_a_recording_and_leaves_its_bytes(project):
    assert "1 recording pinned, 0 left over" in project.pin(0)
    store.save(replace(project.recording, scenario_digest=project.scenario.digest))
    assert project.status() == [f"?? recordings/{pins.FILE}"]

    edit(project.scenario_file, ARRANGED, MORE)
    project.assert_outdated()
    project.pin(0)
    project.assert_outdated()

    store.save(replace(project.recording, scenario_digest=project.scenario.digest))
    assert replay(project.scenario, project.recording).rows


def test_a_scenario_that_changed_after_its_recording_is_not_pinned(project):
    edit(project.scenario_file, ARRANGED, MORE)
    project.git("commit", "-am", "Add a step")

    assert "the scenario was different in" in project.pin(1)
    assert project.status() == []


def test_a_recording_that_is_not_committed_is_not_pinned(project):
    edit(project.file("update"), "cluster: local", "cluster: kind")
    assert "the recording is not committed" in project.pin(1)
