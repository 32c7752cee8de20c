"""The endings of sops that no recording has, and the masking of files that are read before a stack."""

from pathlib import Path

import pytest

from sluiceway.adapters.decryption import decrypt_with
from sluiceway.adapters.errors import StepFailed
from sluiceway.processes import Outcome
from tests.adapters.helm.scripted_runner import ScriptedRunner, exited, printed

CIPHERTEXT = "ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]"
FILES = {
    "values.yaml": f"password: {CIPHERTEXT}\nzone: north\nsops: {{mac: '{CIPHERTEXT}', version: 3.9.0}}\n",
    "job.env": f"PASSWORD={CIPHERTEXT}\nZONE=north\nsops_mac={CIPHERTEXT}\nsops_version=3.9.0\n",
}


def list_masked_values(root: Path, name: str, outcome: Outcome) -> list[str]:
    (root / name).write_text(FILES[name])
    masked: list[str] = []
    assert decrypt_with(ScriptedRunner({"sops decrypt": outcome}), root / name, root, masked.extend) == outcome.stdout
    return masked


@pytest.mark.parametrize(
    ("name", "plain_text"),
    [("values.yaml", "password: hunter22\nzone: north\n"), ("job.env", "PASSWORD=hunter22\nZONE=north\n")],
)
def test_only_encrypted_values_are_masked(tmp_path: Path, name: str, plain_text: str) -> None:
    assert list_masked_values(tmp_path, name, printed(plain_text)) == ["hunter22"]


@pytest.mark.parametrize(
    ("outcome", "expected"),
    [
        (Outcome("not-started"), "sops can't be started"),
        (Outcome("interrupted", -15), "sops decrypt was ended"),
        (exited(code=1), "sops can't decrypt values.yaml"),
        (printed("password: [hunter22"), "so they can't be masked"),
    ],
)
def test_failure_gives_no_plain_text(tmp_path: Path, outcome: Outcome, expected: str) -> None:
    with pytest.raises(StepFailed) as caught:
        list_masked_values(tmp_path, "values.yaml", outcome)

    assert expected in caught.value.reason.what
    assert "hunter22" not in caught.value.reason.text
