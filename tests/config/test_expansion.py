"""Targets, path globs and what stacks inherit. Their bad inputs are in ``tests/messages/cases.yaml``."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.config import expansion
from sluiceway.config.discovery import Discovered, discover
from sluiceway.config.document import parse
from sluiceway.config.reading import read_config, read_other_version
from sluiceway.config.schema import json_schema
from sluiceway.model.settings import Setting
from sluiceway.model.stacks import AutoDeployRule, Rules
from tests.fakes import FakeAdapter

MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
CHART = "apiVersion: v2\nname: web\nversion: 1.0.0\n"
TARGETS = """\
targets:
  staging: {vars: {context: eks-staging, replicas: 1, prune: false, version: 1.10}}
  prod: {vars: {context: eks-prod, replicas: 3, prune: true, version: 1.10}, tickers: admin, envFile: prod.env}
"""


class Capable(FakeAdapter):
    """Takes settings, gives outputs and destroys. It rejects the settings ``bad`` and ``late``."""

    def options(self):
        return KubectlOptions

    def check_settings(self, stack, _root):
        keys = [setting.key for setting in stack.settings if setting.key in ("bad", "late")]
        return [FileProblem(key, "is not declared", fails_preview=key == "late") for key in keys]

    read_outputs = preview_destroy = print


class Basic(FakeAdapter):
    def options(self):
        return KubectlOptions


FAKES = {"capable": Capable(), "basic": Basic()}.get


def write(root: Path, text: str, files: dict[str, str] | None = None) -> None:
    for name, content in {"sluiceway.yaml": text, "web/a.yaml": MANIFEST, **(files or {})}.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content)


def read_entries(root, text, files=None, *find):
    write(root, text, files)
    reading = read_config(root, *find)
    assert reading.problems == ()
    return {entry.stack.id: entry for entry in reading.config.entries}


def list_problems(root, text, files=None, *find):
    write(root, text, files)
    problems = discover(root, *find)
    assert not isinstance(problems, Discovered)
    return [f"{problem.line} {problem.key}: {problem.problem}" for problem in problems]


def test_variables_are_replaced_and_keep_their_type(tmp_path):
    text = """\
stacks:
  - path: web
    targets: [staging, prod]
    tool: capable
    options: {context: "${context}", prune: "${prune}"}
    set:
      replicas: "${replicas}"
      "${dir}.tag": "v${version}-$${version}"
      token: {env: TOKEN, secret: true}
      host: {stack: "db:${target}", output: host}
  - {path: db, targets: [staging, prod], tool: capable}
"""
    stack = read_entries(tmp_path, TARGETS + text, {}, FAKES)["web:prod"].stack
    assert stack.options == {"context": "eks-prod", "prune": True}
    assert stack.settings == (
        Setting("replicas", literal=3),
        Setting("web.tag", literal="v1.10-${version}"),
        Setting("token", env="TOKEN", is_secret=True),
        Setting("host", stack="db:prod", output="host"),
    )
    assert (stack.name, stack.target, stack.depends_on) == ("prod", "prod", ("db:prod",))
    assert Draft202012Validator(json_schema()).is_valid(parse(TARGETS + text.replace("capable", "kubectl"))[0].data)


def test_other_entries_are_not_searched_for_variables(tmp_path):
    text = TARGETS + 'stacks: [{path: web, tool: kubectl, options: {context: "${context}$${"}}]'
    assert read_entries(tmp_path, text)["web"].stack.options == {"context": "${context}$${"}


def test_entry_rewritten_with_targets_is_the_same_stack(tmp_path):
    before = read_entries(tmp_path, "stacks: [{path: web, name: prod, tool: kubectl, options: {context: eks-prod}}]")
    text = TARGETS + 'stacks: [{path: web, targets: [prod], tool: kubectl, options: {context: "${context}"}}]'
    after = read_entries(tmp_path, text)
    assert replace(after["web:prod"].stack, target=None, target_env_file=None) == before["web:prod"].stack


def test_inheritance(tmp_path):
    text = """\
protect: [Namespace]
hold: freeze
autoDeploy: [{op: update}]
drift: {enabled: true}
targets:
  staging: {}
  qa: {tickers: maintain}
  prod:
    {tickers: admin, environment: live, envFile: prod.env, previewTimeout: 20, deployTimeout: 30, hold: incident,
     drift: {enabled: false}, protect: [Secret], autoDeploy: [{op: [create, update], type: Job, paths: [spec]}]}
stacks:
  - path: web
    targets: [staging, qa, prod]
    tool: capable
    envFile: web.env
    protect: [Job, Secret]
    unprotect: {staging: [Job/a]}
    destroy: [qa]
  - {path: own, targets: [prod], tool: capable, previewTimeout: 10, drift: {enabled: true}, autoDeploy: []}
  - {path: guarded, tool: capable, tickers: [ann], hold: mine}
"""
    entries = read_entries(tmp_path, text, {}, FAKES)
    staging, qa, prod, own, guarded = (entry.stack for entry in entries.values())
    protect = ("Namespace", "Job", "Secret")
    assert staging.rules == Rules(protect, ("Job/a",), "freeze", (AutoDeployRule(("update",)),))
    assert qa.rules == Rules(protect, (), "freeze", None)
    rule = AutoDeployRule(("create", "update"), "Job", ("spec",))
    assert prod.rules == Rules(("Namespace", "Secret", "Job"), (), "incident", (rule,))
    assert own.rules.auto_deploy is None
    assert guarded.rules == Rules(("Namespace",), (), "mine", None)
    assert [stack.destroy for stack in (staging, qa, prod)] == [False, True, False]
    assert (prod.env_files, prod.preview_timeout, prod.deploy_timeout) == (("prod.env", "web.env"), 20, 30)
    assert (staging.drift_enabled, prod.drift_enabled, own.drift_enabled, own.preview_timeout) == (
        True,
        False,
        True,
        10,
    )
    assert (entries["web:prod"].tickers, entries["web:prod"].environment) == ("admin", "live")


def test_found_stack_inherits_protect_and_hold_only(tmp_path):
    files = {"infra/Pulumi.yaml": "name: a\nruntime: yaml\n", "infra/Pulumi.dev.yaml": "config: {}\n"}
    write(tmp_path, "protect: [a]\nhold: freeze\nautoDeploy: [{op: update}]", files)
    assert [stack.rules for stack in discover(tmp_path).stacks] == [Rules(protect=("a",), hold="freeze")]


GLOB_FILES = {
    "apps/chart/Chart.yaml": CHART,
    "apps/library/Chart.yaml": CHART + "type: library\n",
    "apps/values/prod.yaml": "a: 1\n",
    "apps/plain/a.yaml": MANIFEST,
    "apps/${odd}/kustomization.yaml": "resources: []\n",
    "apps/component/kustomization.yaml": "kind: Component\n",
    "apps/nested/deep/a.yaml": MANIFEST,
    "apps/ignored/deep/a.yaml": MANIFEST,
    "apps/.hidden/a.yaml": MANIFEST,
    "apps/module/main.tofu": "",
    "apps/program/Pulumi.yaml": "name: a\nruntime: yaml\n",
    "apps/program/Pulumi.dev.yaml": "config: {}\n",
    "apps/a.yaml": MANIFEST,
    ".gitignore": "ignored/\n",
}
RELEASE = 'tool: helm, options: {release: "${dir}", namespace: a, '


@pytest.mark.parametrize(
    ("keys", "names"),
    [
        ("path: apps/*, tool: kubectl", "${odd} plain"),
        ("path: apps/n*, tool: kubectl, options: {recursive: true}", "nested"),
        ("path: apps/**, tool: kubectl", "${odd} nested/deep plain"),
        ("path: ./apps/*/deep/, tool: kubectl", "ignored/deep nested/deep"),
        ('path: "**/deep", tool: kubectl', "nested/deep"),
        ("path: apps/*, tool: opentofu", "module"),
        ("path: apps/*, tool: pulumi, name: dev", "program:dev"),
        ("path: apps/*, name: dev", "program:dev"),
        ("path: apps/*r*, " + RELEASE + "chart: ./}", "chart"),
        ("path: apps/*u*e*, " + RELEASE + "chart: ../chart}", "values"),
    ],
)
def test_glob_matches_directories_with_something_for_the_tool(tmp_path, keys, names):
    entries = read_entries(tmp_path, f"stacks: [{{{keys}}}]", GLOB_FILES)
    assert list(entries) == [f"apps/{name}" for name in names.split()]


def test_explicit_entry_takes_the_place_of_a_match_and_stays_in_its_target(tmp_path):
    text = """\
stacks:
  - {path: apps/b, name: prod, tool: capable, destroy: true}
  - {path: "apps/*", targets: [staging, prod], tool: capable, options: {prune: true}}
  - {path: apps/a, targets: [staging], tool: capable}
"""
    entries = read_entries(tmp_path, TARGETS + text, {"apps/a/x": "", "apps/b/x": "", "apps/c/.keep": ""}, FAKES)
    assert {stack_id: entry.stack.path_glob for stack_id, entry in entries.items()} == {
        "apps/b:prod": "",
        "apps/b:staging": "apps/*",
        "apps/a:prod": "apps/*",
        "apps/a:staging": "",
    }
    replaced = entries["apps/b:prod"]
    assert (replaced.stack.options, replaced.stack.env_files, replaced.tickers) == ({}, ("prod.env",), "admin")


def test_retired_stack_stays_in_its_target_when_its_files_are_gone(tmp_path):
    text = """\
stacks:
  - {path: "apps/*", targets: [staging, prod], tool: capable}
  - {path: apps/gone, name: prod, tool: capable, destroy: true}
  - {path: apps/other-tool, name: prod, tool: basic}
  - {path: elsewhere, name: prod, tool: capable, destroy: true}
"""
    entries = read_entries(tmp_path, TARGETS + text, {"apps/a/x": ""}, FAKES)
    retired = entries["apps/gone:prod"]
    assert (retired.stack.env_files, retired.tickers) == (("prod.env",), "admin")
    assert entries["apps/other-tool:prod"].stack.target is entries["elsewhere:prod"].stack.target is None
    assert "apps/gone:staging" not in entries


def test_problem_of_some_stacks_names_them_and_one_of_all_is_told_once(tmp_path):
    text = """\
stacks:
  - {path: gone, targets: [staging, prod], tool: basic}
  - {path: "${target}", targets: [staging, prod], tool: basic}
"""
    problems = list_problems(tmp_path, TARGETS + text, {"prod/x": ""}, FAKES)
    missing = "there is no such directory: fix the path, or create the directory"
    assert problems == [f"5 stacks[0].path: {missing}", f"6 stacks[1].path: {missing} (for `staging:staging`)"]


def test_keys_need_an_adapter_that_supports_them(tmp_path):
    text = """\
stacks:
  - {path: web, tool: basic, set: {a: 1}, destroy: true}
  - {path: web, name: b, tool: capable, set: {bad: 1, late: 1}}
  - {path: web, name: c, tool: capable, set: {a: {stack: web, output: b}}}
"""
    assert list_problems(tmp_path, text, {}, FAKES) == [
        "2 stacks[0].set: is not supported for basic stacks: remove it",
        "2 stacks[0].destroy: is not supported for basic stacks: remove it",
        "3 stacks[1].set.bad: is not declared",
        "4 stacks[2].set.a.stack: `web` is a basic stack, which has no outputs: name a root module or a Pulumi stack",
    ]


def test_cycle_through_outputs(tmp_path):
    text = """\
stacks:
  - {path: web, id: a, name: a, tool: capable, set: {x: {stack: b, output: x}}}
  - {path: web, id: b, name: b, tool: capable, set: {x: {stack: a, output: x}}}
"""
    assert list_problems(tmp_path, text, {}, FAKES) == [
        "3 stacks[1].set.x.stack: reads an output in a cycle. Remove one of these dependencies: a → b → a"
    ]


def test_stack_to_destroy_needs_no_directory_and_a_respelled_number_is_remarked(tmp_path):
    write(tmp_path, "stacks: [{path: gone, tool: capable, destroy: true, set: {tag: 1.10, count: 2}}]")
    discovered = discover(tmp_path, FAKES)
    assert discovered.warnings == ()
    assert [remark.key for remark in discovered.remarks] == ["stacks[0].set.tag"]


@pytest.mark.parametrize("path", ["web", "w*"])
def test_limit_of_stacks(tmp_path, monkeypatch, path):
    monkeypatch.setattr(expansion, "MAX_STACKS", 4)
    entry = f'  - {{path: "{path}", targets: [staging, prod], tool: kubectl}}\n'
    text = TARGETS + "stacks:\n" + entry + "  - {path: a, targets: [staging, prod], tool: kubectl}\n"
    assert len(read_entries(tmp_path, text)) == 4
    assert list_problems(tmp_path, text + "  - {path: b, tool: kubectl}") == [
        "4 stacks: has more than 4 stacks: split the repo into several roots"
    ]


def test_limit_of_expanded_size(tmp_path):
    targets = json.dumps({"a": {"vars": {"x": "x" * 100_000}}})
    text = f'targets: {targets}\nstacks: [{{path: web, targets: [a], id: "{"${x}" * 1000}"}}]'
    assert list_problems(tmp_path, text) == ["2 stacks: has more than 2,000,000 values when it is expanded: use fewer"]


def test_other_version_is_expanded_in_this_checkout(tmp_path):
    write(tmp_path, "stacks: []")
    text = TARGETS + 'stacks: [{path: "w*", targets: [prod], tool: kubectl}, {path: "new/*", tool: kubectl}]'
    config = read_other_version("sluiceway.yaml", text.encode(), tmp_path)
    assert [(entry.stack.id, entry.tickers) for entry in config.entries] == [("web:prod", "admin")]
    assert read_other_version("sluiceway.yaml", text.replace("[prod]", "[qa]").encode(), tmp_path) is None
