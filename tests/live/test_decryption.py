"""Decrypting with the real sops and age."""

import subprocess
from pathlib import Path

import pytest

from recorder import tools
from sluiceway.adapters.decryption import decrypt_with
from sluiceway.adapters.errors import StepFailed
from sluiceway.processes import ProcessRunner

pytestmark = pytest.mark.live

FILES = {
    "values.yaml": (
        (
            "# a comment\npassword: hunter22\nnested:\n    port: 54321\n    enabled: true\n"
            "    note_unencrypted: visible\n"
            "---\nlines:\n    - |-\n      first\n      second\n"
        ),
        {"hunter22", "54321", "first\nsecond"},
    ),
    "values.json": ('{\n\t"data": "hunter22"\n}', {"hunter22"}),
    "prod.env": ('TOKEN=hunter22\nQUOTED="two words"\n', {"hunter22", "two words", '"two words"'}),
    "settings.ini": ("[db]\npassword = hunter22\n", {"hunter22"}),
    "prod.tfvars": ('password = "hunter22"\n', {'password = "hunter22"\n'}),
    "-starts-with-a-dash.yaml": ("password: hunter22\n", {"hunter22"}),
}


class Sops:
    """A directory with a throwaway key, in which files are encrypted and decrypted."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.log: list[str] = []
        self.secrets: set[str] = set()
        self.program = tools.need("sops", tools.FLOORS["sops"]).path
        keygen = tools.need("age-keygen").path
        key = subprocess.check_output([keygen], text=True, stderr=subprocess.DEVNULL, timeout=60)
        self.recipient = subprocess.check_output([keygen, "-y"], input=key, text=True, timeout=60).strip()
        self.environment = {"PATH": str(self.program.parent), "HOME": str(root), "SOPS_AGE_KEY": key}

    def encrypt(self, name: str, text: str, *flags: str) -> Path:
        path = self.root / name
        path.write_text(text)
        argv = [self.program, "encrypt", "--in-place", f"--age={self.recipient}", *flags, path]
        subprocess.run(argv, check=True, timeout=60)
        return path

    def decrypt(self, path: Path) -> str:
        log = self.log.append
        with ProcessRunner(environment=self.environment, relay=log, shown=log, limit=1) as runner:
            return decrypt_with(runner, path, self.root, self.secrets.update).decode()


@pytest.fixture
def sops(tmp_path: Path) -> Sops:
    return Sops(tmp_path)


@pytest.mark.parametrize("name", FILES)
def test_each_format_is_decrypted_and_its_values_are_masked(sops: Sops, name: str) -> None:
    text, secrets = FILES[name]
    assert sops.decrypt(sops.encrypt(name, text)).strip() == text.strip()
    assert sops.secrets == secrets


def test_format_comes_from_the_content_of_a_renamed_file(sops: Sops) -> None:
    path = sops.encrypt("prod.env", "TOKEN=hunter22\n").rename(sops.root / ".env.prod")
    assert sops.decrypt(path) == "TOKEN=hunter22\n"


@pytest.mark.parametrize(("variable", "message"), [("SOPS_AGE_KEY", "has no key"), ("PATH", "can't be started")])
def test_missing_key_or_program_has_its_own_reason(sops: Sops, variable: str, message: str) -> None:
    path = sops.encrypt("values.yaml", "password: hunter22\n")
    sops.environment[variable] = str(sops.root) if variable == "PATH" else ""
    with pytest.raises(StepFailed, match=message):
        sops.decrypt(path)


@pytest.mark.parametrize(("old", "new"), [("visible", "altered"), ("password:", "passphrase:")])
def test_tampered_file_is_refused_and_the_digest_of_its_values_is_not_logged(sops: Sops, old: str, new: str) -> None:
    path = sops.encrypt("values.yaml", "password: hunter22\nnote_unencrypted: visible\n")
    path.write_text(path.read_text().replace(old, new))
    with pytest.raises(StepFailed, match="was changed after SOPS encrypted it"):
        sops.decrypt(path)
    assert "computed" not in "".join(sops.log)
