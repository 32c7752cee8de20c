"""Which diagnostics the job log gets whole. The live tests hold the same against the real tools."""

import json
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import load_object
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.adapters.opentofu.job_log.report import report_diagnostics
from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.adapters.opentofu.plan.secrets import PlanSecrets, find_state_secrets
from sluiceway.job_log.gaps import apply_gaps
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome

BASE = """
variable "secret" { sensitive = true }
variable "plain" {}
locals { secret = upper(var.secret) }
resource "db" "main" {
  password = var.secret
  size     = 1
}
resource "terraform_data" "copy" { input = var.secret }
data "vault" "entry" {}
data "terraform_remote_state" "net" {}
ephemeral "token" "login" {}
check "scoped" {
  data "vault" "scoped" {}
}
module "child" {
  source = "./child"
  given  = var.secret
  other  = var.plain
}
module "fetched" { source = "example.test/acme/m/aws" }
"""
CHILD = 'variable "given" {}\nvariable "other" {}\noutput "a" { value = var.given }\noutput "b" { value = var.other }\n'
PROVIDER = {
    "resource_schemas": {"db": {"block": {"attributes": {"password": {"sensitive": True}, "size": {}}}}},
    "data_source_schemas": {"vault": {"block": {"attributes": {"value": {"sensitive": True}, "version": {}}}}},
}
DENIED = "reading (QUOTED): operation error RDS: DescribeDBInstances, StatusCode: 403, api error AccessDenied: no"


@dataclass
class Tool:
    root: Path
    has_state: bool = True
    calls: list[str] = field(default_factory=list)

    def run(self, command):
        self.calls.append(command.argv[1])
        if command.argv[1] == "state":
            return Outcome("exited", 0 if self.has_state else 1)
        return Outcome("exited", 0, json.dumps({"provider_schemas": {"acme": PROVIDER}}).encode())

    def logged(self, code, *, line=1, shown=False, **fields):
        """Return the log of a diagnostic about a line of ``code``, which quotes a value."""
        (self.root / "child").mkdir(exist_ok=True)
        file = "case.tf.json" if code.startswith("{") else "case.tf"
        for name, text in (("main.tf", BASE), ("child/main.tf", CHILD), (file, code)):
            (self.root / name).write_text(text)
        lines = []
        place = Workplace(Stack("app", ".", "opentofu"), self.root, self, self.root, built=self.root / "built")
        fields = {"severity": "error", "summary": "Bad input", "detail": "got QUOTED", "file": file} | fields
        log = LogWriter(lines.append, ())
        report_diagnostics(Commands(place), log, [Diagnostic(line=str(line), **fields)], plan_is_masked=shown)
        return "\n".join(lines)


@pytest.fixture
def tool(tmp_path):
    return Tool(tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("expression", "is_whole"),
    [
        ('"var.secret"', True),
        ("var.plain", True),
        ("db.main.size", True),
        ("db.main[0].id", True),
        ("data.vault.entry.version", True),
        ("module.child.b", True),
        ("each.key", True),
        ('"a${-var.secret}"', False),
        ("[for part in local.secret : part]", False),
        ("nonsensitive(var.secret)", False),
        ('sensitive("a")', False),
        ("db.main[*].password", False),
        ('db.main["a"]["password"]', False),
        ("terraform_data.copy.output", False),
        ("data.vault.entry.value", False),
        ("data.vault.scoped.value", False),
        ("data.terraform_remote_state.net.outputs.a", False),
        ("ephemeral.token.login.value", False),
        ("module.child.a", False),
        ("module.child", False),
        ("module.fetched.a", False),
        ("each.value", False),
    ],
)
def test_error_is_redacted_if_its_expression_leads_to_a_secret(tool, expression, is_whole):
    code = f'resource "db" "a" {{\nfor_each = {{ a = var.secret }}\nsize = [\n{expression}\n]\n}}'
    assert ("QUOTED" in tool.logged(code, line=4)) == is_whole


@pytest.mark.parametrize(
    ("code", "line"),
    [
        ('resource "db" "a" {\ndynamic "b" {\nfor_each = var.secret\ncontent {\nsize = b.value\n}\n}\n}', 5),
        ('resource "db" "a" {\nsize = var.secret\n}', 1),
        ('resource "db" "a" {\nsize = var.secret\n}', 99),
        ('resource "db" "a" {\npassword = "literal"\n}', 2),
        ('data "vault" "a" {\nversion = 1\npath = var.secret\n}', 2),
        ('provider "db" { url = data.vault.entry.value }\nresource "db" "a" {}', 2),
        ('{"resource": {"db": {"a": {"size": "${var.secret}"}}}}', 1),
    ],
)
def test_provider_error_is_redacted_beyond_the_line_that_it_names(tool, code, line):
    logged = tool.logged(code, line=line, address="db.a", summary="expected value, got QUOTED", detail="")
    assert logged.startswith("Error: expected value, *** (db.a, case.tf")
    assert "QUOTED" not in logged


def test_an_invalid_literal_beside_a_secret_is_readable(tool):
    code = 'resource "db" "a" {\npassword = data.vault.entry.value\nsize = -1\n}'
    assert "QUOTED" in tool.logged(code, line=3, address="db.a")


def test_redacted_error_names_its_argument(tool):
    code = 'resource "db" "a" {\nsize = var.secret\n}'
    logged = tool.logged(code, line=2, address="db.a", summary='"size" is not valid: QUOTED', detail="")
    assert logged.startswith('Error: "size" is not valid: *** (db.a, case.tf:2)\n  in the argument "size" (the rest')


def test_error_without_a_location_may_quote_an_ephemeral_resource(tool):
    code = 'ephemeral "token" "a" { scope = var.secret }'
    assert "QUOTED" not in tool.logged(code, file="")
    assert "QUOTED" in tool.logged(code, file="", summary="Error acquiring the state lock")
    assert "QUOTED" not in tool.logged(code, file="", address="ephemeral.token.a")
    assert "QUOTED" in tool.logged(code, file="", address="db.main")


def test_error_without_a_location_may_quote_an_action(tool):
    assert "QUOTED" not in tool.logged('action "ring" "a" {\nconfig { text = var.secret }\n}', file="")


def test_computed_secret_of_a_provider_is_not_masked_by_the_plan(tool):
    code = 'provider "db" { url = upper(var.secret) }\nresource "db" "a" {}'
    assert "QUOTED" not in tool.logged(code, line=2, address="db.a", shown=True)


@pytest.mark.parametrize(
    "fields",
    [{"address": "db.a", "summary": "Invalid index"}, {"summary": "got QUOTED", "detail": ""}],
    ids=["worded like the tool's", "without address and detail"],
)
def test_provider_error_is_not_taken_for_one_of_the_tool(tool, fields):
    assert "QUOTED" not in tool.logged('resource "db" "a" { size = var.secret }', **fields)


def test_write_only_and_nested_arguments_count_as_secrets(tool, monkeypatch):
    nested = {"block": {"attributes": {"phrase": {"sensitive": True}}}}
    block = {"attributes": {"once": {"write_only": True}}, "block_types": {"login": nested}}
    monkeypatch.setitem(PROVIDER["resource_schemas"], "db", {"block": block})

    assert "QUOTED" not in tool.logged('resource "db" "a" {\nonce = "literal"\n}', line=2, address="db.a")
    assert "QUOTED" not in tool.logged('resource "db" "a" {\nlogin {\nphrase = "a"\n}\n}', line=3, address="db.a")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("password", "in_plan", "in_apply"),
    [
        ("var.secret", True, True),
        ("db.main.password", True, True),
        ("local.secret", False, True),
        ("data.vault.entry.value", False, True),
        ("upper(db.main.password)", False, False),
        ("ephemeral.token.login.value", False, False),
    ],
)
def test_access_error_is_complete_only_if_its_secrets_are_masked(tool, password, in_plan, in_apply):
    for shown, is_whole in ((False, in_plan), (True, in_apply)):
        logged = tool.logged(
            f'resource "db" "a" {{ password = {password} }}', address="db.a", summary=DENIED, shown=shown
        )
        assert ("reading (QUOTED)" in logged, "QUOTED" in logged) == (is_whole, is_whole)
        assert "operation error RDS: DescribeDBInstances, StatusCode: 403, api error AccessDenied" in logged


def test_a_secret_of_a_state_that_cannot_be_read_is_not_masked(tool):
    tool.has_state = False
    code = 'resource "db" "a" { password = db.main.password }'
    assert "QUOTED" not in tool.logged(code, address="db.a", summary=DENIED)


def test_a_warning_and_a_typo_cost_no_command(tool):
    code = 'resource "db" "a" { size = db.main.password }'
    assert "QUOTED" not in tool.logged(code, severity="warning", shown=True)
    assert "QUOTED" in tool.logged(code, summary="Unsupported argument")
    assert tool.calls == []


@pytest.mark.parametrize(("value", "is_whole"), [("secret", False), (MaybeSecret("plain"), True)])
def test_function_errors_of_init_are_cut_if_a_variable_is_sensitive(value, is_whole):
    log = LogWriter(print, [value])
    lines = ["Error: Error in function call", 'Call to function "cidrhost" failed: QUOTED', "QUOTED", "Error: Other"]
    kept = [apply_gaps(line, gaps) for line in lines if (gaps := log.filter_stderr(line)) is not None]
    assert (any("QUOTED" in line for line in kept), "cidrhost" in kept[1], kept[-1]) == (is_whole, True, lines[-1])


def test_an_address_keeps_the_value_of_a_plain_variable_but_not_a_secret():
    masker, lines = Masker(), []
    masker.add([MaybeSecret("prod"), "hunter2"])
    log = LogWriter(lambda line: lines.append(masker.mask(line)), (), masker.exempt)
    log.write_progress('a.prod_db["hunter2"]', "created")
    log.write_diagnostics([Diagnostic("error", "Not prod", address='rule.a["prod"]', file="prod.tf", line="1")])
    assert lines == ['a.prod_db["***"]: created', 'Error: Not *** (rule.a["prod"], prod.tf:1)']


def test_the_secrets_of_a_state_are_its_marked_attributes_and_outputs():
    path = [{"type": "get_attr", "value": "input"}, {"type": "index", "value": {"value": 1, "type": "number"}}]
    instance = {"attributes": {"input": {"value": ["open", "marked-1"], "type": []}}, "sensitive_attributes": [path]}
    outputs = {"a": {"value": {"key-2": "value-2"}, "sensitive": True}, "b": {"value": "open"}}
    state = load_object(json.dumps({"resources": [{"instances": [instance]}], "outputs": outputs}), "state")
    assert find_state_secrets(state) == {"marked-1", "key-2", "value-2"}


@pytest.mark.parametrize(
    ("values", "hides_longer"),
    [
        ({"value": "prod", "name": "/prod/env", "tags": {"env": "prod"}}, False),
        ({"value": "prod", "output": "prod"}, True),
        ({"value": "pr0d"}, True),
        ({"value": "production"}, True),
    ],
)
def test_marked_short_word_hides_only_exact_copies(values, hides_longer):
    change = {"after": values, "after_sensitive": {"value": True}}
    secrets, word = PlanSecrets({"resource_changes": [{"change": change}]}), values["value"]
    assert (secrets.for_object({}).is_secret_value(word), secrets.for_object(change).is_secret_value(f"{word}-db")) == (
        True,
        True,
    )
    assert secrets.for_object({}).is_secret_value(f"{word}-db") == hides_longer
