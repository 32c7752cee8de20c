import hashlib
import stat
from pathlib import Path

import pytest

from sluiceway.adapters.kubectl.commands import Commands, version_command
from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.adapters.kubectl.private_files import NAMES_FILE, PrivateFiles, content_digest
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command
from sluiceway.processes.streams import StderrFilter
from tests.adapters.kubectl.cases import load_cases
from tests.strategies import for_each

CASES = load_cases("commands")

ROOT = Path("/repo")
SET, PRUNE, PROBE = "/private/manifests.yaml", "/private/prune.yaml", "/private/probe.yaml"
ALONE, KEY = "/private/alone.yaml", "/private/key.yaml"
FULL = KubectlTarget("c", "n", prune=True, force_conflicts=True, field_manager="m", concurrency=4)
CLUSTER = ("--context=c", "--namespace=n")
APPLY = (*CLUSTER, "--force-conflicts", "--field-manager=m")


def made(target: KubectlTarget = FULL) -> Commands:
    return Commands(target, ROOT / "web", Path("/private"))


def argv(command: Command) -> tuple[str, ...]:
    assert command.argv[0] == "kubectl"
    return command.argv[1:]


def test_version_command_is_client_only_and_runs_in_the_root() -> None:
    command = version_command(ROOT)
    assert (argv(command), command.cwd) == (("version", "--client", "--output=json"), ROOT)


@for_each(
    [
        (made().diff(), ("diff", "--server-side", *APPLY, "--concurrency=4", "-f", SET)),
        (
            made().diff(managed_fields=True),
            ("diff", "--server-side", *APPLY, "--concurrency=4", "--show-managed-fields", "-f", SET),
        ),
        (made().diff_for_user(), ("diff", "--server-side", *APPLY, "--concurrency=4", "-f", SET)),
        (made().apply(), ("apply", "--server-side", *APPLY, "-f", SET)),
        (
            made().get_set(),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", SET),
        ),
        (
            made().get_set(with_key=True),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", SET, "-f", KEY),
        ),
        (
            made().get_files(NAMES_FILE, with_key=False),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", ALONE),
        ),
        (
            made().get_files(NAMES_FILE, with_key=True),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", ALONE, "-f", KEY),
        ),
        (
            made().get_files(with_key=True),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", KEY),
        ),
        (
            made().list_kinds(["Deployment.v1.apps", "Pod.v1."], None),
            (
                "get",
                "Deployment.v1.apps,Pod.v1.",
                *CLUSTER,
                "--ignore-not-found",
                "--show-managed-fields",
                "--output=json",
            ),
        ),
        (
            made().list_kinds(["Pod.v1."], "u"),
            (
                "get",
                "Pod.v1.",
                "--context=c",
                "--namespace=u",
                "--ignore-not-found",
                "--show-managed-fields",
                "--output=json",
            ),
        ),
        (
            made().get_inventory("sluiceway-x"),
            ("get", "configmap", "sluiceway-x", *CLUSTER, "--ignore-not-found", "--output=json"),
        ),
        (
            made().list_inventories(),
            ("get", "configmaps", *CLUSTER, "--selector=app.kubernetes.io/managed-by=sluiceway", "--output=json"),
        ),
        (
            made().get_pruned(own_namespaces=False),
            ("get", *CLUSTER, "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", PRUNE),
        ),
        (
            made().get_pruned(own_namespaces=True),
            ("get", "--context=c", "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", PRUNE),
        ),
        (made().discover("e.com/v1"), ("get", "--context=c", "--raw=/apis/e.com/v1")),
        (made().delete_pruned(own_namespaces=False), ("delete", *CLUSTER, "--ignore-not-found", "-f", PRUNE)),
        (made().delete_pruned(own_namespaces=True), ("delete", "--context=c", "--ignore-not-found", "-f", PRUNE)),
        (
            made().dry_run_probes(),
            ("apply", "--server-side", "--dry-run=server", *APPLY, "--output=json", "-f", PROBE),
        ),
        (made().kustomize(), ("kustomize", ".")),
        (made(KubectlTarget()).diff(), ("diff", "--server-side", "-f", SET)),
        (made(KubectlTarget()).apply(), ("apply", "--server-side", "-f", SET)),
        (made(KubectlTarget()).delete_pruned(own_namespaces=False), ("delete", "--ignore-not-found", "-f", PRUNE)),
    ]
)
def test_command_lines_are_exact(command: Command, expected: tuple[str, ...]) -> None:
    assert argv(command) == expected
    assert command.cwd == ROOT / "web"


def test_get_one_uses_the_namespace_of_the_candidate() -> None:
    reading = ("--ignore-not-found", "--show-managed-fields", "--output=json")
    alone = made().get_one
    assert argv(alone("Widget.e.com", "w", "other")) == (
        *("get", "Widget.e.com", "w", "--context=c", "--namespace=other"),
        *reading,
    )
    assert argv(alone("Widget.e.com", "w", None)) == ("get", "Widget.e.com", "w", *CLUSTER, *reading)
    assert argv(alone("Widget.e.com", "--all", None)) == ("get", "Widget.e.com/--all", *CLUSTER, *reading)


EVERY = [
    made().diff(),
    made().diff(managed_fields=True),
    made().apply(),
    made().get_set(),
    made().get_files(NAMES_FILE, with_key=True),
    made().list_kinds(["Pod.v1."], "u"),
    made().get_inventory("x"),
    made().list_inventories(),
    made().get_pruned(own_namespaces=True),
    made().get_one("A", "a", None),
    made().delete_pruned(own_namespaces=True),
    made().dry_run_probes(),
    made().kustomize(),
]


def test_commands_disable_kuberc_and_use_the_private_tmpdir() -> None:
    for command in EVERY:
        assert command.env["KUBERC"] == "off"
        assert command.env["TMPDIR"] == "/private"
    assert version_command(ROOT).env["KUBERC"] == "off"


def test_external_diff_is_set_only_for_parsed_diffs() -> None:
    for command in EVERY:
        reads = command.argv[1] == "diff"
        assert command.env.get("KUBECTL_EXTERNAL_DIFF") == ("diff -N -U1000000" if reads else None)


def test_user_diff_keeps_the_external_diff_and_kuberc_of_the_job() -> None:
    command = made().diff_for_user()
    assert command.env == {"TMPDIR": "/private"}
    assert command.shown
    assert not any(other.shown for other in EVERY)


def test_only_apply_and_delete_are_marked_as_writing() -> None:
    writing = {command.argv[1:4] for command in EVERY if command.writes}
    assert {verb for verb, *_flags in writing} == {"apply", "delete"}
    assert not made().dry_run_probes().writes


def test_no_command_shows_secrets_or_uses_kubectl_pruning() -> None:
    flags = {flag.partition("=")[0] for command in EVERY for flag in command.argv}
    assert flags.isdisjoint({"--show-secrets", "--prune", "--all", "--applyset", "--force", "--validate"})


def test_private_paths_have_placeholders() -> None:
    for command in EVERY:
        assert command.placeholders["<set>"] == SET
        assert command.placeholders["<prune>"] == PRUNE


CONFIG = "error: trouble configuring builtin PatchTransformer with config: `\n"


@for_each(CASES["text_quoted_by_a_kustomize_error_is_left_out_of_the_log"])
def test_text_quoted_by_a_kustomize_error_is_left_out_of_the_log(said: str) -> None:
    relayed = [line for line in map(StderrFilter(made().kustomize()), said.split("\n")) if line is not None]
    assert relayed[0].startswith(said[:20])
    assert relayed[-1].endswith("(all that follows is left out)")
    assert "CANARY" not in "\n".join(relayed)


@for_each(
    [
        "error: accumulating resources from 'x.yaml': MalformedYAMLError: yaml: unknown anchor 'CANARY' referenced",
        "error: error loading config file \"/kubeconfig\": yaml: unknown anchor 'CANARY' referenced",
        'error: invalid \'proxy-url\' "http://me:CANARY word@proxy" for cluster "c": could not parse: http://me:CANARY',
        'error: host must be a URL or a host:port pair: "https://me:CANARY word@cluster"',
        """error: unable to decode "set.yaml": Object 'Kind' is missing in '{"data":{"k":"CANARY"}}'""",
    ]
)
def test_text_quoted_by_a_parse_error_is_left_out_of_the_log(said: str) -> None:
    for command in (*EVERY, made().diff_for_user()):
        relayed = StderrFilter(command)(said)
        assert relayed is not None or command.tried
        assert "CANARY" not in (relayed or "")


def test_the_file_that_a_kustomization_lacks_is_named_in_the_log() -> None:
    said = f"{CONFIG}path: no.yaml\n`: failed to get the patch file from path(no.yaml)"
    assert list(map(StderrFilter(made().kustomize()), said.split("\n"))) == said.split("\n")


# the options


def target(**options: object) -> KubectlTarget:
    return KubectlTarget.from_stack(Stack("web", "web", "kubectl", options))


def test_a_stack_that_sets_nothing_adds_no_flag() -> None:
    assert target() == KubectlTarget()
    assert (target().apply_flags(), target().cluster_flags(), target().context_flags()) == ((), (), ())
    assert target().manager == "kubectl"


def test_every_option_is_read_into_the_target() -> None:
    left = [{"kind": "Job", "paths": ["spec.suspend"]}]
    options = {
        "context": "c",
        "namespace": "n",
        "recursive": True,
        "prune": True,
        "forceConflicts": True,
        "allowEmpty": True,
        "fieldManager": "m",
        "concurrency": 4,
        "inventoryLabels": {"a": "1"},
        "inventoryAnnotations": {"b": "2"},
        "ignoreDifferences": left,
        "wait": True,
        "replace": ["Job"],
    }
    assert options.keys() == {field.alias or name for name, field in KubectlOptions.model_fields.items()}
    inventory = {"labels": {"a": "1"}, "annotations": {"b": "2"}}
    assert target(**options) == KubectlTarget(
        "c", "n", True, True, True, True, "m", 4, inventory, IgnoreRules(left), True, True
    )


def test_flags_have_a_fixed_order() -> None:
    full = target(context="c", namespace="n", forceConflicts=True, fieldManager="m")
    assert full.apply_flags() == ("--context=c", "--namespace=n", "--force-conflicts", "--field-manager=m")
    assert full.cluster_flags() == ("--context=c", "--namespace=n")
    assert full.context_flags() == ("--context=c",)
    assert full.manager == "m"


@pytest.mark.parametrize("context", ["-looks=like --a flag", "a b"])
def test_a_context_never_reads_as_a_flag(context: str) -> None:
    assert target(context=context).context_flags() == (f"--context={context}",)


# on disk


def test_private_file_is_owner_only_and_has_its_digest(tmp_path: Path) -> None:
    path, files = tmp_path / "manifests.yaml", PrivateFiles(tmp_path)
    for content in (b"longer than the next", b"a: 1\n"):
        digest = files.write(path.name, content)
        assert digest == hashlib.sha256(content).hexdigest() == content_digest(content)
        assert stat.S_IMODE(path.stat().st_mode) == 0o600
        assert path.read_bytes() == content
        assert files.has_digest(path.name, digest)


def test_changed_or_missing_file_fails_the_digest_check(tmp_path: Path) -> None:
    path, files = tmp_path / "manifests.yaml", PrivateFiles(tmp_path)
    digest = files.write(path.name, b"a: 1\n")
    path.write_bytes(b"a: 1\n\n")
    assert not files.has_digest(path.name, digest)
    path.unlink()
    assert not files.has_digest(path.name, digest)


def test_a_private_file_is_never_written_through_a_link(tmp_path: Path) -> None:
    target = tmp_path / "target"
    (tmp_path / "manifests.yaml").symlink_to(target)
    with pytest.raises(OSError, match="symbolic link"):
        PrivateFiles(tmp_path).write("manifests.yaml", b"a")
    assert not target.exists()
