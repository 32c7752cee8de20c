"""The table of changes since earlier releases must fit the commands that the adapters build today."""

from base64 import b64encode
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import commands as helm_commands
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.private_files import NAMES_FILE
from sluiceway.adapters.pulumi import commands as pulumi
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command
from sluiceway.recordings import Invocation, PathPlaceholders
from sluiceway.recordings.legacy_commands import may_be_missing, older_forms, upgrade_stdout
from tests.fakes import FakeRunner

ROOT, PRIVATE = Path("/repo"), Path("/private")


def workplace(tool, **options):
    return Workplace(Stack("web", "web", tool, options, name="dev"), ROOT, FakeRunner(), PRIVATE)


helm = HelmClient.for_stack(workplace("helm", release="web", namespace="shop", chart="./")).commands
kubectl = Kubectl.for_stack(workplace("kubectl", namespace="shop")).commands
PULUMI = workplace("pulumi")
FAST = RenderMode(upgrade=True, schemas=False)


def invocation(command):
    return Invocation.from_command(command, PathPlaceholders(ROOT, PRIVATE, command.placeholders))


def older_argvs(command):
    return [form.argv for form in older_forms(command, invocation(command))]


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        helm_commands.plugin_version(ROOT),
        helm_commands.build_dependencies(PRIVATE, {}),
        helm.second_render(FAST),
        helm.dry_upgrade(),
        helm.show_crds(),
        helm.render_capabilities(PRIVATE / "served", validate=False),
        helm.probe_sql_driver(),
        helm.lookup(PRIVATE / "live"),
        helm.short_version(),
        helm.short_version_for_listing(),
        helm.get_release(3),
        helm.history(),
        helm.trial_render(FAST, "--include-crds"),
        kubectl.get_files(with_key=True),
        kubectl.get_status(NAMES_FILE),
        kubectl.list_inventories(quiet=True),
        kubectl.list_release_revisions("web", "shop"),
        kubectl.get_deletion_times(),
        kubectl.get_server_version(),
        kubectl.resolve_namespaces(),
        kubectl.dry_run_apply(),
        kubectl.dry_run_client_side_apply(),
        kubectl.patch(),
        pulumi.whoami(PULUMI),
        pulumi.decrypt(PULUMI, PRIVATE / "secrets"),
    ],
    ids=lambda command: " ".join(command.argv[:3]),
)
def test_an_older_recording_may_lack_a_command_that_was_added_later(command):
    assert may_be_missing(command, invocation(command))
    assert not may_be_missing(command, invocation(command), has_digest=True)


@pytest.mark.parametrize(
    "command",
    [
        helm.schema_checked_render(FAST),
        helm.trial_render(FAST, "--include-crds", "--output-dir=/private/out"),
        helm.show_helper_crds(PRIVATE / "kinds"),
        helm.diff(),
        helm.get_release(),
        helm.upgrade("--wait"),
        helm.version(),
        kubectl.get_set(with_key=True),
        kubectl.get_inventory("inventory"),
        kubectl.list_inventories(),
        replace(kubectl.get_status(NAMES_FILE), look=1),
        kubectl.dry_run_probes(),
        kubectl.diff(),
        kubectl.apply(),
        pulumi.config(PULUMI, PRIVATE / "config"),
        pulumi.export(PULUMI),
        Command(("tofu", "state", "pull"), ROOT),
    ],
    ids=lambda command: " ".join(command.argv[:3]),
)
def test_every_other_command_needs_an_answer(command):
    assert not may_be_missing(command, invocation(command))


def test_a_recording_with_a_digest_may_lack_the_decrypted_state():
    command = pulumi.export_for_outputs(PULUMI, "other")
    assert may_be_missing(command, invocation(command), has_digest=True)


def test_kubectl_did_not_read_the_seal_key():
    assert older_argvs(kubectl.get_set(with_key=True)) == [invocation(kubectl.get_set()).argv]
    assert older_argvs(kubectl.get_set()) == []


def test_helm_upgrade_gained_two_flags_one_after_the_other():
    upgrade = helm.upgrade("--wait")
    with_timeout = replace(upgrade, argv=(*upgrade.argv, "--timeout=1080s"))
    assert upgrade.argv[-1] == "--skip-crds"
    assert older_argvs(with_timeout) == [upgrade.argv[:-1], upgrade.argv]


def test_the_first_render_did_not_check_schemas():
    assert older_argvs(helm.schema_checked_render(FAST)) == [helm.render(FAST).argv]


def test_status_in_base64_is_decoded():
    lookup = invocation(helm.lookup(PRIVATE / "status"))
    today = b'  found: |\n    list {"items":[]}\n'
    older = b"  found: |\n    list " + b64encode(b'{"items":[]}') + b"\n"
    assert upgrade_stdout(lookup, older) == upgrade_stdout(lookup, today) == today
    assert upgrade_stdout(invocation(helm.render()), older) == older
