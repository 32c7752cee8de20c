"""Decrypts files with ``sops``. The plain text stays in memory or in the private directory."""

import hashlib
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

import yaml

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.encrypted_files import display_path, read_if_encrypted
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason, succeeded
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Runner

Conceal = Callable[[Iterable[str]], None]

# The exit codes of sops, from cmd/sops/codes/codes.go.
_NO_KEY = 128
_TAMPERED = (24, 25, 51, 52)

_YAML_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_NOT_SECRET = frozenset({"", "true", "false", "null"})


class _Decrypted(NamedTuple):
    plain_text: bytes
    secrets: set[str]


def is_encrypted(path: Path, root: Path) -> bool:
    """Check whether ``path`` is a file of the repo that SOPS encrypted."""
    return sops.is_encrypted_file(read_if_encrypted(path, root))


def decrypt(workplace: Workplace, path: Path) -> bytes:
    """Return the plain text of an encrypted file, and mask its values. Raise ``StepFailed``."""
    ciphertext = read_if_encrypted(path, workplace.root)
    cache_key = ("sops", path, hashlib.sha256(ciphertext.encode()).digest())
    if cache_key not in workplace.shared:
        workplace.shared[cache_key] = _decrypt_file(
            workplace.runner, path, workplace.root, ciphertext
        )

    decrypted: _Decrypted = workplace.shared[cache_key]
    workplace.conceal(decrypted.secrets)
    return decrypted.plain_text


def decrypt_with(runner: Runner, path: Path, root: Path, conceal: Conceal) -> bytes:
    """Like :func:`decrypt`, for a file that is needed before the stack has a workplace."""
    decrypted = _decrypt_file(runner, path, root, read_if_encrypted(path, root))
    conceal(decrypted.secrets)
    return decrypted.plain_text


def _decrypt_file(runner: Runner, path: Path, root: Path, ciphertext: str) -> _Decrypted:
    plain_text = _run_sops(runner, path, root, ciphertext)
    return _Decrypted(plain_text, _list_encrypted_values(path, ciphertext, plain_text))


def _run_sops(runner: Runner, path: Path, root: Path, ciphertext: str) -> bytes:
    name = display_path(path, root)
    file_format = sops.detect_format(path.name, ciphertext)
    formats = (f"--input-type={file_format}", f"--output-type={file_format}")
    command = Command(
        ("sops", "decrypt", *formats, f"./{name}"),
        cwd=root,
        env={"SOPS_DISABLE_VERSION_CHECK": "1"},
        # What follows is an unkeyed digest of the plain values, which would confirm a guess.
        cut_all=("MAC mismatch",),
    )
    outcome = runner.run(command)
    if not succeeded(outcome):
        raise StepFailed(_failure_reason(outcome, name))
    if outcome.replayed and not outcome.stdout:
        # The recording is from a release that refused encrypted files.
        raise StepFailed(sops.encrypted_file_reason(name))
    return outcome.stdout


def _failure_reason(outcome: Outcome, name: str) -> Reason:
    if outcome.ended == "not-started":
        return Reason(
            "preparation-failed",
            f"{name} {sops.ENCRYPTED}, and sops can't be started",
            "Install sops 3.9 or later and put it on PATH.",
            names={"file": name, "tool": "sops"},
        )
    if reason := abnormal_end_reason(outcome, "sops decrypt", "sops"):
        return reason

    if outcome.exit_code == _NO_KEY:
        what = f"sops has no key that decrypts {name}"
        next_step = "Give this job the key, for example in SOPS_AGE_KEY, or access to its KMS key."
    elif outcome.exit_code in _TAMPERED:
        what = f"{name} was changed after SOPS encrypted it"
        next_step = "Restore it from git, and change it only with `sops edit`."
    else:
        what = f"sops can't decrypt {name}"
        next_step = "See its error in the job log."
    return Reason("preparation-failed", what, next_step, outcome.exit_code, names={"file": name})


def _list_encrypted_values(path: Path, ciphertext: str, plain_text: bytes) -> set[str]:
    """Return the values of the plain text that the encrypted file doesn't have in clear.

    SOPS encrypts a file of an unknown format as one value. A caller that parses such a file has to
    mask the values in it too.
    """
    text = plain_text.decode("utf-8", "surrogateescape")
    file_format = sops.detect_format(path.name, ciphertext)
    if file_format == "binary":
        return {text}
    if file_format in ("dotenv", "ini"):
        return _list_assigned_values(text) - _list_assigned_values(ciphertext) - _NOT_SECRET

    try:
        return _list_yaml_values(text) - _list_yaml_values(ciphertext) - _NOT_SECRET
    except yaml.YAMLError:
        name = path.name
        what = f"The values of {name} can't be read after it was decrypted, so they can't be masked"
        next_step = "Check the file with `sops decrypt`."
        reason = Reason("preparation-failed", what, next_step, names={"file": name})
        raise StepFailed(reason) from None


def _list_assigned_values(text: str) -> set[str]:
    values: set[str] = set()
    for line in text.splitlines():
        value = line.partition("=")[2].strip()
        values.update((value, value.strip("\"'"), value.replace("\\n", "\n")))
    return values


def _list_yaml_values(text: str) -> set[str]:
    """Return the scalars of a YAML or JSON text that are not keys. This uses no recursion."""
    values: set[str] = set()
    # Each open collection has an item: for a map, whether a key comes next. For a list it is None.
    expects_key: list[bool | None] = [None]
    for event in yaml.parse(text, Loader=_YAML_LOADER):
        if isinstance(event, yaml.CollectionEndEvent):
            expects_key.pop()
        if not isinstance(event, yaml.NodeEvent):
            continue

        is_key = expects_key[-1]
        if is_key is not None:
            expects_key[-1] = not is_key
        if isinstance(event, yaml.ScalarEvent) and not is_key:
            values.add(event.value)
        elif isinstance(event, yaml.CollectionStartEvent):
            expects_key.append(True if isinstance(event, yaml.MappingStartEvent) else None)
    return values
