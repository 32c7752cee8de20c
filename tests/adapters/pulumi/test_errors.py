"""The errors that no scenario records. ``printed/<case>.<command>.<stream>`` is what Pulumi v3.274.1 printed."""

import re
from pathlib import Path
from string import Formatter
from typing import get_args

from sluiceway.adapters.pulumi import errors
from sluiceway.model.reasons import Detail
from sluiceway.processes import Outcome
from tests.adapters.pulumi.stand_in import diagnostic, failing, urn

PRINTED = Path(__file__).with_name("printed")
EXPECTED = {
    "backend-unreachable": ("state-unreadable", "PULUMI_BACKEND_URL"),
    "backend-unreachable-http": ("state-unreadable", "PULUMI_BACKEND_URL"),
    "config-missing": ("variable-missing", "the config key zone"),
    "not-logged-in": ("denied", "not logged in"),
    "passphrase-missing": ("passphrase", "needs a passphrase"),
    "passphrase-missing-file": ("passphrase", "needs a passphrase"),
    "plugin-missing-language": ("plugin-missing", "pulumi-language-cobol"),
    "state-damaged": ("state-unreadable", "pulumi state repair"),
    "token-refused": ("denied", "does not accept the login"),
    "version-not-allowed": (None, "does not allow Pulumi 3.274.1"),
}
POLICY = {"policyName": "no-public", "message": "CANARY", "enforcementLevel": "mandatory", "resourceUrn": urn("db")}

# These take Pulumi Cloud, a policy pack or another language, or name the machine's paths: worded as in the source.
WORDED = [
    (failing(stderr="error: [409] Conflict: Another update is currently in progress."), "lock-held"),
    (failing(stderr="error: could not validate 'Pulumi.yaml': CANARY"), "program-error"),
    (failing(diagnostic("It looks like the Pulumi SDK has not been installed. CANARY")), "packages-missing"),
    (failing(diagnostic("ModuleNotFoundError: No module named 'pulumi_aws'", "info#err")), "packages-missing"),
    (failing(diagnostic("failed to load plugin CANARY", about=urn("db"))), "plugin-missing"),
    (failing({"policyEvent": POLICY}), "condition-failed"),
    (failing(diagnostic("Preview failed: resource 'CANARY' does not exist", about=urn("db"))), "import-missing"),
    (failing(diagnostic('unable to replace resource "x"\nas it is currently marked for protection.')), "protected"),
    (failing(diagnostic("error: incorrect passphrase CANARY", "info#err")), "program-error"),
    (failing(stderr="CANARY"), None),
]


def test_each_captured_error_has_its_reason(pulumi):
    assert {file.name.partition(".")[0] for file in PRINTED.iterdir()} == set(EXPECTED)
    for case, (detail, words) in EXPECTED.items():
        streams = {file.suffix: file.read_bytes() for file in PRINTED.glob(f"{case}.*")}
        outcome = Outcome("exited", 1, streams.get(".stdout", b""), streams[".stderr"].decode())
        pulumi.answers |= dict.fromkeys(("preview", "config", "stack"), outcome)

        reason = pulumi.row().reason

        assert (reason.detail, words in reason.text, reason.exit_code) == (detail, True, 1), case


def test_reason_never_quotes_the_output(pulumi):
    for outcome, detail in WORDED:
        pulumi.answers["preview"] = outcome
        reason = pulumi.row().reason
        assert (reason.detail, "CANARY" in repr(reason)) == (detail, False), outcome.stdout or outcome.stderr


def test_provider_failure_in_a_drift_check_advises_refreshing_credentials(pulumi):
    pulumi.answers["refresh"] = failing(diagnostic("Preview failed: expired", about=urn("db")))

    reason = pulumi.row(diagnostic("", "debug"), drift=True).drift_reason

    assert (reason.names, "PULUMI_RUN_PROGRAM" in reason.next_step) == ({"object": urn("db")}, True)


def test_each_entry_of_the_table_can_be_filled_in():
    for entry in errors.ERRORS.tables["errors"]:
        used = {name for _, name, _, _ in Formatter().parse(entry.what + entry.next) if name}
        assert used <= {"doing", "stack", "path", "object", *re.compile(entry.pattern).groupindex}, entry.id
        assert entry.detail in (None, *get_args(Detail))
