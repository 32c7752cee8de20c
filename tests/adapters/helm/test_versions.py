from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm import versions
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import combine_cases
from tests.adapters.helm.scripted_runner import ScriptedRunner, exited, printed
from tests.adapters.helm.test_errors import TEXTS
from tests.strategies import for_each

CANARY = "c4n4ry-v4lue"

INSTALL = {
    "3.18.0": "`helm plugin install https://github.com/databus23/helm-diff --version v3.15.11`",
    "4.3.0": "`helm plugin install https://github.com/databus23/helm-diff --version v3.15.11 --verify=false`",
}


def check(helm: Outcome, plugin: Outcome) -> Reason | None:
    runner = ScriptedRunner({"helm version": helm, "helm diff version": plugin})
    try:
        versions.require_helm(runner, Path("/repo"))
        versions.require_plugin(make_workplace(runner))
    except StepFailed as error:
        return error.reason
    return None


def make_workplace(runner: ScriptedRunner) -> Workplace:
    return Workplace(Stack("app", "app", "helm"), Path("/repo"), runner, Path("/private"))


def of_helm(version: str) -> Reason | None:
    return check(printed(version), printed("3.15.11\n"))


def of_plugin(version: str) -> Reason | None:
    return check(printed("v4.3.0"), printed(f"{version}\n"))


def test_plugin_version_is_checked_only_when_needed_and_once() -> None:
    runner = ScriptedRunner({"helm version": printed("v3.18.0"), "helm diff version": printed("3.15.11\n")})
    versions.require_helm(runner, Path("/repo"))
    assert runner.lines == ["helm version --template={{.Version}}"]
    workplace = make_workplace(runner)
    versions.require_plugin(workplace)
    versions.require_plugin(workplace)
    assert runner.lines[1:] == ["helm diff version"]
    assert [command.cwd for command in runner.calls] == [Path("/repo")] * 2
    assert runner.calls[1].without == ("HELM_DIFF_*", "HELM_DEBUG")
    assert runner.waited == ["helm version", "helm diff version"]


@for_each(["v3.18.0", "v3.22.1", "v4.3.0", "v3.18.1-rc.1", "v3.18.0+g0123456"])
def test_supported_helm_is_accepted(version: str) -> None:
    assert of_helm(version) is None


@for_each(["3.15.11", "v3.15.13", "3.16.0-rc.1", "4.0.0"])
def test_supported_plugin_is_accepted(version: str) -> None:
    assert of_plugin(version) is None


@for_each(["v3.17.4", "v3.18.0-rc.1", "v2.17.0"])
def test_old_helm_is_refused(version: str) -> None:
    reason = of_helm(version)
    assert reason is not None
    assert (reason.kind, reason.names) == (
        "tool-too-old",
        {"tool": "helm", "found": version, "needed": "v3.18.0"},
    )
    assert reason.text == f"helm {version} is too old: v3.18.0 or newer is needed. Install a newer helm."


@for_each(["3.15.10", "3.15.11-rc.1", "2.0.0"])
def test_old_plugin_is_refused(version: str) -> None:
    reason = of_plugin(version)
    assert reason is not None
    assert (reason.kind, reason.names) == (
        "tool-too-old",
        {"tool": "helm diff plugin", "found": version, "needed": "3.15.11"},
    )
    assert reason.text.startswith(f"helm diff plugin {version} is too old: 3.15.11 or newer is needed. ")


@for_each([printed(""), printed(CANARY), printed(b"\xff"), printed("v3.18"), exited(CANARY)])
def test_output_without_a_version_is_refused(outcome: Outcome) -> None:
    for reason, tool in (
        (check(outcome, printed("3.15.11")), "helm"),
        (check(printed("v3.18.0"), outcome), "helm diff plugin"),
    ):
        assert reason is not None
        assert (reason.kind, reason.names["tool"]) == ("unreadable-output", tool)
        assert reason.text.startswith(f"{tool} prints no version: expected one like ")
        assert CANARY not in f"{reason!r} {reason.text}"


@for_each(
    combine_cases(zip(["3.18.0", "4.3.0"]), [("missing", "helm has no command diff"), ("not-executable", "permission")])
)
def test_missing_plugin_advises_the_install_command(version: str, case: str, why: str) -> None:
    reason = check(printed(f"v{version}"), exited(TEXTS[f"plugin.{case}-{version}"]))
    assert reason is not None
    assert (reason.kind, reason.names) == ("tool-missing", {"tool": "helm diff plugin", "needed": "3.15.11"})
    assert f"helm diff plugin can't be started: {why}" in reason.text
    assert reason.next_step == f"Run {INSTALL[version]}; helm looks for it in HELM_PLUGINS."


@for_each(zip(INSTALL))
def test_old_plugin_advises_the_install_command_for_this_helm(version: str) -> None:
    reason = check(printed(f"v{version}"), printed("3.9.0"))
    assert reason is not None
    assert reason.next_step == f"Run `helm plugin uninstall diff`, then {INSTALL[version]}."


def test_missing_helm_is_reported_and_not_the_plugin() -> None:
    missing = Outcome("not-started", None, b"", "helm: not found on PATH")
    reason = check(missing, missing)
    assert reason is not None
    assert (reason.kind, dict(reason.names)) == ("tool-missing", {"tool": "helm"})


def test_version_timeout_is_reported() -> None:
    late = Outcome("timed-out", -2, limit=1)
    for reason, doing in ((check(late, late), "helm version"), (check(printed("v3.18.0"), late), "helm diff version")):
        assert reason is not None
        assert reason.kind == "timed-out"
        assert reason.text.startswith(f"{doing} took longer")


@for_each(
    [
        (printed("v3.18.0"), 3),
        (printed("v4.3.0\n"), 4),
        (printed("v12.0.0"), 12),
        (printed("v3.17.0"), None),
        (printed(CANARY), None),
        (exited(), None),
        (Outcome("interrupted", 0, b"v4.3.0"), None),
    ]
)
def test_major_version_is_recognised(outcome: Outcome, major: int | None) -> None:
    assert major is None or versions.is_helm_3(outcome) == (major == 3)
    assert (check(outcome, printed("3.15.11")) is None) == (major is not None)


def test_warning_names_only_the_bug_of_that_version() -> None:
    said = [
        versions.known_bug_warning(printed(it))
        for it in ("v3.18.0+gcc58e3f", "v3.18.1", "v3.18.4", "v3.18.5", "v4.0.0")
    ]
    assert ["number 0" in it for it in said] == [True, False, False, False, False]
    assert ["v3.18.5 or newer" in it for it in said] == [True, True, True, False, False]
