"""What OpenTofu 1.12.6 prints on stdout before its JSON when TF_CLI_CONFIG_FILE names no file."""

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.plan.saved_plan import lineage_of
from sluiceway.adapters.opentofu.tools import TOOLS, json_of
from sluiceway.processes import Outcome

WARNING = b'\nWarning: Unable to open CLI configuration file\n\nThe CLI configuration file at "/x" does not exist.\n'


def printed(stdout):
    return Outcome("exited", 0, stdout)


def test_the_version_is_read_behind_it():
    with pytest.raises(StepFailed, match=r"1\.10\.0 is too old"):
        TOOLS["opentofu"].check_version_output(printed(WARNING + b'{\n  "terraform_version": "1.10.0"\n}\n'))


def test_a_state_is_read_behind_it_and_no_state_stays_none():
    assert lineage_of(json_of(printed(WARNING + b'{"lineage": "a", "serial": 1}'))) == "a"
    assert lineage_of(json_of(printed(WARNING))) == ""


def test_other_text_is_not_skipped_and_no_value_is_taken_for_a_warning():
    for stdout in (b'rubbish\n{"a": 1}', b'{"a": "Warning: ", "b":\n{}}'):
        assert json_of(printed(stdout)) == stdout
