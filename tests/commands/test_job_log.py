from dataclasses import replace
from pathlib import Path

import pytest

from recorder import store
from sluiceway.recordings import load_recording
from tests.commands.conftest import Program
from tests.recorded import recorded

RECORDED = Path(__file__).parents[2] / "recordings" / "helm"


@pytest.mark.slow
def test_faulty_helm_is_warned_of_once(program: Program) -> None:
    ended = program("deploy", "charts/web", "--hash=0000000000000000", f"--replay={RECORDED}/v3.18.0/deploy")
    assert (ended.err.count("treats the number 0"), "number 0" in ended.out) == (1, False)


@pytest.mark.slow
def test_job_log_is_explained_outside_of_github(program: Program) -> None:
    failed, fine = (program("preview", "--replay", recorded(f"helm/{name}")) for name in ("program-error", "update"))
    assert failed.err.endswith('see the lines above that begin with "charts/web |".\n')
    assert "sluiceway: " not in fine.err


def test_values_file_does_not_mask_kinds_or_names(program: Program, tmp_path: Path) -> None:
    visible, recording = load_recording(Path(recorded("helm/log-diff"))), tmp_path / "words.yaml"
    values = {"charts/web/values-shop.yaml": b"words: [Config, settings, changed]\n"}
    steps = tuple(replace(step, files={**step.files, **values}) for step in visible.steps)
    store.save(replace(visible, path=recording, steps=steps))
    assert "shop, web-settings, ConfigMap (v1) has ***:" in program("diff", "charts/web", f"--replay={recording}").out
