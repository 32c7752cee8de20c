"""Removes the values that Terragrunt's errors quote. It can't tell which of them are secret."""

import re
from collections.abc import Sequence

from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.job_log.gaps import LINE_CUT_NOTE, Gap

# After a line of code, HCL prints `with NAME as VALUE, ….` Terragrunt may log each part alone.
_VALUE_LINE = re.compile(r"(?:with | {5})\S.*? (?:as|set to) ")
_VALUE_PART = re.compile(r" (?:as|set to) |^[.,]$")

_FAILED_CALL = re.compile(
    r'Invalid value for "(?P<parameter>\w+)" parameter|Call to function "(?P<function>\w+)" failed'
    r"|Two different items produced the key"
)
# The errors of these quote only paths, names and commands.
_HARMLESS_NAMES = frozenset({
    "path", "file", "find_in_parent_folders", "get_env", "get_repo_root", "read_terragrunt_config",
    "read_tfvars_file", "run_cmd", "sops_decrypt_file", "get_aws_account_id",
    "get_aws_account_alias", "get_aws_caller_identity_arn", "get_aws_caller_identity_user_id",
    "get_path_from_repo_root", "get_path_to_repo_root",
})  # fmt: skip


class StderrFilter:
    """The sieve for one start of Terragrunt."""

    def __init__(self) -> None:
        self._filter_as_tool = LogWriter(lambda _text: None, ()).filter_stderr
        self._is_in_values = False

    def __call__(self, line: str) -> Sequence[Gap] | None:
        text = line.strip()
        if text == "with" or _VALUE_LINE.match(line):
            self._is_in_values = True
            return None
        if self._is_in_values and (not text or _VALUE_PART.search(text)):
            self._is_in_values = text != "."
            return None
        self._is_in_values = False

        gaps = self._filter_as_tool(line)
        for call in _FAILED_CALL.finditer(line):
            is_harmless = (call["parameter"] or call["function"]) in _HARMLESS_NAMES
            if gaps is not None and not is_harmless:
                return [*gaps, Gap(call.end(), len(line), LINE_CUT_NOTE)]
        return gaps
