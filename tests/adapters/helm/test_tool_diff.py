from pathlib import Path

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm.tool_diff import show_tool_diff
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.processes import Outcome
from tests.adapters.helm.scripted_runner import HelmStack, exited, helm_stack, printed
from tests.adapters.helm.test_errors import TEXTS

MANIFEST = "apiVersion: v1\nkind: Secret\nmetadata: {{name: token}}\nstringData: {{password: {}}}\n"
NEW, OLD = "new-v4lue", "old-v4lue"


def at(tmp_path: Path, diff: Outcome, **answers: Outcome) -> HelmStack:
    return helm_stack(
        tmp_path,
        {
            "helm template": printed(MANIFEST.format(NEW)),
            "helm get all": printed(f"deployed 3\n---\n{MANIFEST.format(OLD)}"),
            "helm diff upgrade": diff,
        }
        | {f"helm {name.replace('_', ' ')}": outcome for name, outcome in answers.items()},
    )


@pytest.mark.parametrize(("stdout", "differs"), [("shop, settings, ConfigMap (v1) has changed:\n", True), ("", False)])
def test_the_plugins_own_diff_is_shown(tmp_path: Path, stdout: str, differs: bool) -> None:
    here = at(tmp_path, printed(stdout))
    assert returns_failure(show_tool_diff)(here.workplace) == ToolDiff(differs=differs)
    *before, shown = here.runner.calls
    assert [command.argv[:3] for command in before] == [("helm", "template", "web"), ("helm", "get", "all")]
    assert " ".join(shown.argv) == (
        "helm diff upgrade web ./web --namespace=shop --install --reset-values --dry-run=server "
        "--output=diff --no-color"
    )
    assert [command.shown for command in here.runner.calls] == [False, False, True]


def test_secrets_of_both_sides_are_masked_before_the_diff_is_shown(tmp_path: Path) -> None:
    here = at(tmp_path, exited("x"))
    (here.workplace.directory / "web" / "values.yaml").write_text("password: v4lue-of-the-chart\n")
    returns_failure(show_tool_diff)(here.workplace)
    assert (here.masked["v4lue-of-the-chart"], here.masked[NEW], here.masked[OLD]) == (0, 2, 2)
    assert len(here.runner.calls) == 3


def test_helm_3_retries_with_validate_after_kube_version_error(tmp_path: Path) -> None:
    refused = exited("Error: chart requires kubeVersion: >=1.34.0-0 which is incompatible with Kubernetes v1.33.0\n")
    here = at(tmp_path, printed("all of it"), template=refused, version=printed("v3.18.0"))
    here.runner.answers |= {"helm template web ./web --namespace=shop --validate": printed(MANIFEST.format(NEW))}
    assert returns_failure(show_tool_diff)(here.workplace) == ToolDiff(differs=True)
    assert NEW in here.masked


@pytest.mark.parametrize("version", ["3.18.0", "4.3.0"])
def test_missing_release_is_diffed_with_the_render_masked(tmp_path: Path, version: str) -> None:
    here = at(tmp_path, printed("all of it"), get_all=exited(TEXTS[f"not-found.get-{version}"]))
    assert returns_failure(show_tool_diff)(here.workplace) == ToolDiff(differs=True)
    assert NEW in here.masked


@pytest.mark.parametrize(
    ("command", "text", "words"),
    [
        ("template", "template.required-template-4.3.0", "helm template exited with code 1: the chart's template "),
        ("get all", "cluster.unreachable-get-4.3.0", "helm get all exited with code 1: the cluster can't be reached"),
        ("diff upgrade", "reference.norepo-diff-4.3.0", "helm diff upgrade exited with code 1: helm knows no chart "),
    ],
)
def test_failed_command_fails_the_diff(tmp_path: Path, command: str, text: str, words: str) -> None:
    here = at(tmp_path, printed("never shown"), **{command: exited(TEXTS[text])})
    result = returns_failure(show_tool_diff)(here.workplace)
    assert isinstance(result, Failure)
    assert result.reason.text.startswith(words)
    assert len(here.runner.calls) == (3 if command == "diff upgrade" else 2)
    assert here.runner.waited[:2] == ["helm get all", "helm template"]
