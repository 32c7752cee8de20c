"""What OpenTofu 1.12.6 prints on stdout before its JSON when TF_CLI_CONFIG_FILE names no file."""

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.plan.saved_plan import parse_lineage
from sluiceway.adapters.opentofu.tools import TOOLS, extract_json
from sluiceway.processes import Outcome

WARNING = b'\nWarning: Unable to open CLI configuration file\n\nThe CLI configuration file at "/x" does not exist.\n'


def printed(stdout):
    return Outcome("exited", 0, stdout)


def test_version_is_read_after_the_warning():
    with pytest.raises(StepFailed, match=r"1\.10\.0 is too old"):
        TOOLS["opentofu"].check_version_output(printed(WARNING + b'{\n  "terraform_version": "1.10.0"\n}\n'))


def test_state_is_read_after_the_warning():
    assert parse_lineage(extract_json(printed(WARNING + b'{"lineage": "a", "serial": 1}'))) == "a"
    assert parse_lineage(extract_json(printed(WARNING))) == ""


def test_only_a_leading_warning_is_skipped():
    for stdout in (b'rubbish\n{"a": 1}', b'{"a": "Warning: ", "b":\n{}}'):
        assert extract_json(printed(stdout)) == stdout
