"""Loads the env files of stacks. It decrypts those that SOPS encrypted, and masks their values."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.decryption import decrypt_with
from sluiceway.adapters.encrypted_files import read_if_encrypted
from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.job_log.masking import HiddenValue, Masker
from sluiceway.model.reasons import Reason
from sluiceway.processes import Runner
from sluiceway.processes.env_files import EnvFileProblem, Variables, parse_env, read_env_file
from sluiceway.processes.environment import DecryptedValue

_UNENCRYPTED_VARIABLE = re.compile(r"^(?:export )?(\w+)=(?!ENC\[)", re.MULTILINE)
_DESTINATION_VARIABLES = ("HELM_KUBECONTEXT", "TF_WORKSPACE")
"""Rows show where a stack deploys to, so these values of an env file are not masked."""


@dataclass(frozen=True, slots=True)
class EnvFileLoader:
    """Reads the env files of the project in ``root``."""

    root: Path
    masker: Masker
    open_runner: Callable[[Mapping[str, str]], AbstractContextManager[Runner]]
    """Opens a runner for ``sops``, with these variables added to the job's environment."""

    @returns_failure
    def load(self, names: tuple[str, ...]) -> Variables:
        """Merge the files in order. The variables of one may hold the key for the next."""
        variables = Variables()
        for name in names:
            content = read_env_file(self.root / name)
            if isinstance(content, EnvFileProblem) and content.is_encrypted:
                content = self._decrypt(name, variables)
            if isinstance(content, EnvFileProblem):
                raise StepFailed(_env_file_reason(name, content))
            self.masker.add(_values_to_mask(content))
            variables.update(content)
        return variables

    def _decrypt(self, name: str, variables: Variables) -> Variables | EnvFileProblem:
        with self.open_runner(variables) as runner:
            plain_text = decrypt_with(runner, self.root / name, self.root, self.masker.add)

        content = parse_env(plain_text)
        if isinstance(content, EnvFileProblem):
            return content

        # SOPS can leave some variables in clear. Only the others count as secrets in `set`.
        ciphertext = read_if_encrypted(self.root / name, self.root)
        for variable in content.keys() - _UNENCRYPTED_VARIABLE.findall(ciphertext):
            content[variable] = DecryptedValue(content[variable])
        return content


def _values_to_mask(file_variables: Mapping[str, str]) -> Iterator[str]:
    for name, value in file_variables.items():
        if name.startswith("TF_VAR_") and not isinstance(value, DecryptedValue):
            # A root module's variable may be part of a resource's address. The adapter adds the
            # sensitive ones as real secrets.
            yield HiddenValue(value)
        elif name not in _DESTINATION_VARIABLES:
            yield value


def _env_file_reason(name: str, problem: EnvFileProblem) -> Reason:
    return Reason(
        "preparation-failed",
        f"envFile {name}: {problem.problem}",
        "Each line is NAME=value, a comment, or blank.",
        names={"file": name},
    )
