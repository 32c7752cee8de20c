"""SOPS ciphertext is refused. The files in ``sops/`` are what sops 3.13.1 wrote, for a throwaway age key."""

import json
from base64 import b64encode, encodebytes
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.kubectl.manifests.encrypted import find_encrypted_manifests
from sluiceway.adapters.kubectl.manifests.rendering import render_kustomize_output
from sluiceway.adapters.kubernetes.ciphertext import ALLOW_ANNOTATION, undeclared_sops_reason
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.init.proposals import propose_stacks
from sluiceway.model.sops import contains_ciphertext, is_encrypted_file
from sluiceway.model.stacks import Stack
from sluiceway.processes.env_files import EnvFileProblem, parse_env
from tests.strategies import for_all, for_each, text_of

FILES = {path.name: path.read_text(encoding="utf-8") for path in (Path(__file__).parent / "sops").iterdir()}
VALUE = json.loads(FILES["values.json"])["password"]
CHART = {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"}
CLEAR = "{apiVersion: v1, kind: Secret, metadata: {name: db}}"


@for_each(sorted(FILES))
def test_every_format_is_recognised(name: str) -> None:
    assert is_encrypted_file(FILES[name])
    assert is_encrypted_file(FILES[name].replace("\n", "\r\n"))
    problem = parse_env(FILES[name].encode())
    assert isinstance(problem, EnvFileProblem)
    assert problem.is_encrypted


@for_each(
    [
        f"sops:\n  enabled: true\nsecret:\n  password: {VALUE}\n  sops:\n    mac: {VALUE}\n",
        f"sops:\n  secret:\n    mac: {VALUE}\n",
        json.dumps({"secret": json.loads(FILES["values.json"])}),
        "sops:\n  mac: none\n",
    ]
)
def test_values_for_a_sops_operator_are_no_encrypted_file(content: str) -> None:
    assert not is_encrypted_file(content)


@for_all(text_of("sop: \n#{}[]mac", 30), text_of("sop: \n#{}[]mac", 30), examples=60)
def test_ciphertext_is_found_in_any_text_and_no_text_raises(before: str, after: str) -> None:
    assert contains_ciphertext(before + VALUE + after)
    assert not is_encrypted_file(before + after)
    assert is_encrypted_file(f"{before}\n{FILES['values.yaml']}")


def thing(kind: str, api_version: str = "v1", annotations: Any = None, **fields: Any) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a", "annotations": annotations}, **fields}


def encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


@for_each(
    [
        *((thing("Secret", data={"a": encoded(content)}), True) for content in FILES.values()),
        *((thing("Widget", "a.example/v1", spec=[encoded("x" * offset + VALUE)]), True) for offset in range(3)),
        (thing("Secret", data={"a": encodebytes(f"{'x' * 50}{VALUE}".encode()).decode()}), True),
        (thing("Secret", data={"a": encoded(json.dumps({"auth": encoded(f"me:{VALUE}")}))}), True),
        (thing("Secret", stringData={"url": f"postgres://app:{VALUE}@db"}), True),
        (thing("ConfigMap", binaryData={"a": encoded(FILES["password.bin"])}), True),
        (thing("ConfigMap", data={"a": VALUE[:24]}), True),
        (thing("Secret", sops={"mac": VALUE}), True),
        (
            thing("ConfigMap", data={"script": "grep -q 'ENC[AES256_GCM,' file", "doc": "ENC[AES256_GCM,data:...]"}),
            False,
        ),
        (thing("ConfigMap", annotations={ALLOW_ANNOTATION: "true"}, data={"a": VALUE}), False),
        (thing("Widget", "a.example/v1", spec=VALUE, sops={"mac": VALUE}), False),
        (thing("SopsSecret", "a.example/v1", spec=FILES["values.yaml"]), False),
        (thing("PostgresOpsRequest", "awsops.example/v1", spec=VALUE), True),
    ]
)
def test_only_objects_with_unexpected_ciphertext_are_refused(tree: dict[str, Any], refused: bool) -> None:
    rendered = render_kustomize_output(json.dumps(tree).encode(), "app/kustomization.yaml")
    reasons = list(find_encrypted_manifests(rendered.manifests, rendered.content.decode()))
    assert len(reasons) == refused
    assert all("SOPS" in reason.what and "AES256" not in reason.text for reason in reasons)


def test_a_sops_key_is_refused_only_if_the_kind_does_not_declare_it() -> None:
    tree = thing("Widget", "a.example/v1", sops={"mac": VALUE})
    assert undeclared_sops_reason(tree, [("spec", "sops")], "a.yaml") is None
    refusal = undeclared_sops_reason(tree, [("sops",)], "a.yaml")
    assert refusal is not None
    assert refusal.what.startswith("a.yaml: Widget a is encrypted with SOPS")


def write(directory: Path, files: dict[str, str]) -> None:
    """Write files; a content that is the name of one of ``FILES`` stands for that file."""
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(FILES.get(content, content), encoding="utf-8")


def kustomization(text: str, content: str) -> dict[str, str]:
    return {"kustomization.yaml": text, "x": content, "clear.yaml": CLEAR}


@pytest.mark.parametrize(
    ("tool", "options", "files", "refused"),
    [
        ("kubectl", {}, {"x.yaml": "secret.yaml"}, "x.yaml"),
        ("kubectl", {"recursive": True}, {"a/x.yaml": "whole-secret.yaml"}, "a/x.yaml"),
        ("kubectl", {}, {"x.json": "password.bin"}, "x.json"),
        ("kubectl", {}, {"x.yaml": "sops-secret.yaml", "unread.env": "token.env"}, None),
        ("kubectl", {}, kustomization("resources: [x]", "secret.yaml"), "x"),
        ("kubectl", {}, kustomization("resources: [x, 'https://a.example/b', .]", "sops-secret.yaml"), None),
        ("kubectl", {}, kustomization("{resources: [clear.yaml], patches: [{path: x}]}", "secret.yaml"), "x"),
        ("kubectl", {}, kustomization("secretGenerator: [{name: a, envs: [x]}]", "token.env"), "x"),
        ("kubectl", {}, kustomization("configMapGenerator: [{name: a, files: [k=x]}]", "settings.ini"), "x"),
        (
            "kubectl",
            {},
            kustomization(
                f"secretGenerator: [{{files: [x], options: {{annotations: {{{ALLOW_ANNOTATION}: 'true'}}}}}}]",
                "token.env",
            ),
            None,
        ),
        ("helm", {"valuesFiles": ["x.yaml"]}, {**CHART, "x.yaml": "values.json"}, None),
        ("helm", {}, {**CHART, "values.yaml": "values.yaml"}, "values.yaml"),
        (
            "helm",
            {},
            {**CHART, "charts/a/Chart.yaml": "", "charts/a/values.yaml": "values.yaml"},
            "charts/a/values.yaml",
        ),
        ("helm", {}, {**CHART, "templates/x.yaml": "secret.yaml"}, "templates/x.yaml"),
        ("helm", {}, {**CHART, "templates/a.yaml": '{{ .Files.Get "x" }}', "x": "settings.ini"}, "x"),
        ("helm", {}, {**CHART, "templates/a.yaml": '{{ (.Files.Glob "f/**").AsSecrets }}', "f/x": "token.env"}, "f/x"),
        ("helm", {}, {**CHART, "templates/x.yaml": "sops-secret.yaml", "secrets.prod.yaml": "values.yaml"}, None),
        ("opentofu", {}, {"main.tf": "", "x.auto.tfvars.json": "values.json"}, None),
        ("opentofu", {}, {"main.tf": "", "x.auto.tfvars": "password.bin"}, "x.auto.tfvars"),
        ("opentofu", {"varFiles": ["x.tfvars"]}, {"main.tf": "", "x.tfvars": "password.bin"}, None),
        (
            "pulumi",
            {},
            {"Pulumi.yaml": "{name: a, runtime: yaml}", "Pulumi.dev.yaml": "values.yaml"},
            "Pulumi.dev.yaml",
        ),
    ],
)
def test_check_names_the_encrypted_file_and_stops_no_other_stack(
    tmp_path: Path, tool: str, options: dict[str, Any], files: dict[str, str], refused: str | None
) -> None:
    if tool == "kubectl":
        write(tmp_path / "app", files)
        assert find_adapter(tool).warnings(Stack("app", "app", tool, options), tmp_path, {}) == []
        # Only a file that sops can't decrypt is reported.
        files = {name: FILES.get(text, text).replace("lastmodified", "other") for name, text in files.items()}
    write(tmp_path / "app", files)
    adapter: Any = find_adapter(tool)
    stack = Stack(
        "app",
        "app",
        tool,
        {"release": "a", "namespace": "a", "chart": "./", **options} if tool == "helm" else options,
        "dev",
    )
    problems = adapter.warnings(stack, tmp_path, {})
    assert [
        (problem.problem.partition(" is encrypted with SOPS")[0], problem.fails_preview) for problem in problems
    ] == ([(f"app/{refused}", True)] if refused else [])
    assert adapter.check_files(stack, tmp_path) == []


def test_init_proposes_stacks_with_encrypted_files(tmp_path: Path) -> None:
    write(tmp_path / "chart", {**CHART, "values-prod.yaml": "values.yaml", "secrets.yaml": "values.yaml"})
    write(tmp_path / "generated", kustomization("secretGenerator: [{name: a, envs: [x]}]", "token.env"))
    write(tmp_path, {"plain/a.yaml": "whole-secret.yaml", "operator/a.yaml": "sops-secret.yaml"})
    proposals = [proposal for _tool, proposal in propose_stacks(tmp_path)]
    assert {proposal.path: "SOPS" in proposal.unsure for proposal in proposals if not proposal.left_out} == {
        "chart": False,
        "generated": False,
        "operator": False,
        "plain": False,
    }
    assert [proposal.path for proposal in proposals if "SOPS" in proposal.left_out] == []
