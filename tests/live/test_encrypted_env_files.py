"""Env files that the real sops encrypted, for stacks whose tool is scripted."""

from pathlib import Path

import pytest

from sluiceway.adapters import registry
from sluiceway.adapters.base import Workplace
from sluiceway.cli import run
from sluiceway.model.settings import SettingValue
from tests import fakes
from tests.commands.conftest import Program
from tests.live.test_decryption import Sops

pytestmark = pytest.mark.live

CONFIG = """
targets:
  prod: {envFile: key.env}
stacks:
  - {path: db, tool: fake}
  - {path: web, tool: fake, targets: [prod], envFile: FILE, set: {token: {env: TF_VAR_token}}}
"""


@pytest.mark.parametrize("name", ["prod.env", "prod.variables"])
def test_env_file_is_decrypted_with_the_key_in_the_targets_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], name: str
) -> None:
    def print_token(workplace: Workplace) -> list:
        workplace.relay(f"the token is {workplace.environment['TF_VAR_token']}.")
        return []

    adapter = fakes.CapableAdapter(previews={"web:prod": print_token})
    monkeypatch.setattr(fakes, "INSTALLED", adapter)
    monkeypatch.setitem(registry.BUILT_IN, "fake", "tests.fakes:INSTALLED")
    monkeypatch.chdir(tmp_path)
    program = Program(tmp_path, adapter, capsys)
    sops = Sops(tmp_path)
    monkeypatch.setenv("PATH", sops.environment["PATH"])
    monkeypatch.setenv("HOME", str(tmp_path))

    sops.encrypt(name, 'export TF_VAR_token="hunter\\"22" # quoted\n')
    key = sops.environment["SOPS_AGE_KEY"].splitlines()[-1]
    files = {"sluiceway.yaml": CONFIG.replace("FILE", name), "key.env": f"SOPS_AGE_KEY={key}\n"}
    fakes.write_files(tmp_path, {**files, "db/a": "", "web/a": ""})
    assert run(["check"]) == 0

    ended = program("preview", "web:prod")
    assert (ended.code, "the token is ***." in ended.err) == (0, True)
    assert adapter.places[0].settings == {"token": SettingValue('hunter"22', is_secret=True)}

    (tmp_path / "key.env").write_text("")
    db, web = program("preview", "--format=json").json["stacks"]
    assert (db["state"], web["state"], web["reason"]["names"]) == ("in-sync", "preview-failed", {"file": name})
