from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest

from sluiceway.adapters.helm.chart import charts
from sluiceway.adapters.helm.chart.build import build_charts
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, Running
from sluiceway.processes.streams import StderrFilter
from sluiceway.recordings import Invocation, PathPlaceholders
from sluiceway.recordings.reading import read_files
from tests.adapters.helm.chart.test_dependencies import hold
from tests.adapters.helm.scripted_runner import helm_stack
from tests.adapters.helm.test_errors import TEXTS

BUILT = Outcome("exited", 0, b"Saving 1 charts\nDeleting outdated charts\n")


@dataclass(frozen=True)
class Ended:
    outcome: Outcome

    def wait(self) -> Outcome:
        return self.outcome


@dataclass
class Helm:
    """A runner whose builds end as scripted, by the chart's path, and well without a script."""

    root: Path
    ends: dict[str, Outcome] = field(default_factory=dict)
    built: list[str] = field(default_factory=list)
    sources: list[str] = field(default_factory=list)

    def start(self, command: Command) -> Running:
        return Ended(self.run(command))

    def run(self, command: Command) -> Outcome:
        assert command.argv == ("helm", "dependency", "build", ".")
        path = Path(command.originals[str(command.cwd)]).relative_to(self.root).as_posix()
        self.built.append(path)
        self.sources += [it.repository for it in charts.read_dependencies(command.cwd, command.cwd)]
        return self.ends.get(path, BUILT)


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path)


def chart(root: Path, path: str, *needs: str) -> None:
    (root / path).mkdir(parents=True, exist_ok=True)
    listed = "".join(f"- {{name: x, version: 0.1.0, repository: 'file://../{need}'}}\n" for need in needs)
    (root / path / "Chart.yaml").write_text("name: x\nversion: 0.1.0\n" + (f"dependencies:\n{listed}" if needs else ""))


def stack(path: str, chart: str = "./", name: str | None = None) -> Stack:
    options = {"release": "x", "namespace": "shop", "chart": chart}
    return Stack(f"{path}:{name}" if name else path, path, "helm", options, name=name)


def run(helm: Helm, *stacks: Stack) -> dict[str, Failure]:
    (helm.root / "private").mkdir(exist_ok=True)
    made = build_charts(stacks, helm.root, helm, helm.root / "private")
    return {stack: failure for stack, failure in made.items() if isinstance(failure, Failure)}


def test_charts_are_built_once_by_level_then_path(helm: Helm) -> None:
    chart(helm.root, "worker", "web", "\uffee")
    chart(helm.root, "web", "base", "😀")
    chart(helm.root, "\uffee", "leaf")
    chart(helm.root, "😀", "leaf")
    chart(helm.root, "base", "leaf")
    chart(helm.root, "leaf")
    assert run(helm, stack("worker"), stack("web"), stack("worker", name="eu"), stack("base", "../worker")) == {}
    assert helm.built == ["base", "😀", "\uffee", "web", "worker"]


def test_a_chart_without_dependencies_is_not_built(helm: Helm) -> None:
    chart(helm.root, "web")
    assert run(helm, stack("web")) == {}
    assert helm.built == []


def test_chart_with_remote_dependencies_is_built(helm: Helm) -> None:
    chart(helm.root, "web")
    (helm.root / "web/Chart.yaml").write_text("dependencies: [{name: x, repository: 'https://example.com'}]\n")
    assert run(helm, stack("web")) == {}
    assert helm.built == ["web"]


def test_remote_chart_is_not_built(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    chart(helm.root, "base")
    assert run(helm, stack("web", "bitnami/redis")) == {}
    assert helm.built == []


def test_chart_outside_stack_directory_is_built_once_at_its_real_path(helm: Helm) -> None:
    chart(helm.root, "charts/web", "base")
    chart(helm.root, "charts/base")
    (helm.root / "apps").mkdir()
    (helm.root / "link").symlink_to("charts")
    assert run(helm, stack("apps", "../charts/web"), stack("apps", "../link/web", "eu")) == {}
    assert helm.built == ["charts/web"]


@pytest.mark.slow
def test_failed_build_fails_only_stacks_that_need_the_chart(helm: Helm) -> None:
    chart(helm.root, "top", "middle")
    chart(helm.root, "middle", "bottom", "fine")
    chart(helm.root, "bottom", "leaf")
    chart(helm.root, "fine", "leaf")
    chart(helm.root, "leaf")
    helm.ends["bottom"] = Outcome("exited", 1, stderr="Error: c4n4ry\n")
    failures = run(helm, *map(stack, ("top", "middle", "bottom", "fine", "leaf")))
    assert sorted(failures) == ["bottom", "middle", "top"]
    assert helm.built == ["bottom", "fine"]
    assert {failure.reason.names["chart"] for failure in failures.values()} == {"bottom"}
    reason = failures["top"].reason
    assert (reason.kind, reason.exit_code) == ("preparation-failed", 1)
    assert reason.text == "helm dependency build in bottom exited with code 1. See its error in the job log."


def test_stack_reports_first_of_two_failed_builds(helm: Helm) -> None:
    chart(helm.root, "top", "high", "low")
    chart(helm.root, "high", "leaf", "mid")
    chart(helm.root, "mid", "leaf")
    chart(helm.root, "low", "leaf")
    chart(helm.root, "leaf")
    helm.ends = dict.fromkeys(("high", "low"), Outcome("exited", 1))
    assert run(helm, stack("top"))["top"].reason.names["chart"] == "low"
    assert helm.built == ["low", "mid", "high"]


def test_build_failure_names_its_cause(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    helm.ends["web"] = Outcome("exited", 1, stderr=TEXTS["dependency-build.version-4.3.0"])
    reason = run(helm, stack("web"))["web"].reason
    assert reason.kind == "preparation-failed"
    assert reason.what.startswith("helm dependency build in web exited with code 1: there is no base of the version")


def test_quoted_error_is_not_taken_as_the_cause(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    helm.ends["web"] = Outcome("exited", 1, stderr="Error: x: Error: no repository definition for y\n")
    assert run(helm, stack("web"))["web"].reason.what == "helm dependency build in web exited with code 1"


def test_killed_build_names_the_signal(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    helm.ends["web"] = Outcome("exited", -9)
    assert run(helm, stack("web"))["web"].reason.what == "helm dependency build in web exited by signal 9"


@pytest.mark.parametrize(
    ("outcome", "kind"),
    [
        (Outcome("not-started", stderr="helm: not found on PATH"), "tool-missing"),
        (Outcome("timed-out", -2, limit=10), "timed-out"),
        (Outcome("too-large", -2), "output-too-large"),
        (Outcome("interrupted", -2), "tool-error"),
    ],
)
def test_unfinished_build_keeps_its_failure_kind(helm: Helm, outcome: Outcome, kind: str) -> None:
    chart(helm.root, "web", "base")
    helm.ends["web"] = outcome
    assert run(helm, stack("web"))["web"].reason.kind == kind


def test_charts_in_a_cycle_are_each_built_once(helm: Helm) -> None:
    chart(helm.root, "a", "b")
    chart(helm.root, "b", "a")
    assert run(helm, stack("a")) == {}
    assert helm.built == ["b", "a"]
    helm.built.clear()
    assert run(helm, stack("a"), stack("b")) == {}
    assert sorted(helm.built) == ["a", "b"]


def test_a_chart_whose_dependency_is_broken_is_left_to_helm(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    chart(helm.root, "base", "leaf")
    (helm.root / "base/Chart.yaml").write_text("[")
    helm.ends["web"] = Outcome("exited", 1)
    assert run(helm, stack("web"))["web"].reason.names == {"chart": "web"}
    assert helm.built == ["web"]


def test_unprintable_chart_path_is_not_shown(helm: Helm) -> None:
    chart(helm.root, "a\nb", "base")
    helm.ends["a\nb"] = Outcome("exited", 1)
    assert run(helm, stack("a\nb"))["a\nb"].reason.what == "helm dependency build in a chart exited with code 1"


def test_chart_is_built_in_a_copy_from_copies_of_its_dependencies(helm: Helm) -> None:
    chart(helm.root, "top", "middle")
    chart(helm.root, "middle", "leaf")
    chart(helm.root, "leaf")
    hold(helm.root / "top", "x-0.1.0.tgz", "db-1.0.0.tgz")
    before = read_files(helm.root / "top")

    made = build_charts([stack("top"), stack("middle"), stack("leaf")], helm.root, helm, helm.root)

    top = made.pop("top")
    assert list(made) == ["middle"]
    assert helm.sources == [f"file://{helm.root}/leaf", f"file://{made['middle']}"]
    assert read_files(helm.root / "top") == before
    assert isinstance(top, Path)
    assert read_files(top) == {name: before[name] for name in ("Chart.yaml", "charts/db-1.0.0.tgz")}


def test_failed_copy_fails_only_stacks_that_need_it(helm: Helm) -> None:
    chart(helm.root, "web", "base")
    chart(helm.root, "base")
    (failure,) = build_charts([stack("web"), stack("base")], helm.root, helm, helm.root / "gone").values()
    assert isinstance(failure, Failure)
    assert failure.reason.what == "the chart in web can't be copied (No such file or directory)"


def test_neither_log_nor_recording_names_the_copy(tmp_path: Path) -> None:
    workplace = replace(helm_stack(tmp_path, {}).workplace, built=Path("/private/chart-1"))
    render = HelmClient.for_stack(workplace).commands.render()
    assert render.argv[3] == "/private/chart-1"
    assert (
        Invocation.from_command(render, PathPlaceholders(tmp_path, workplace.private, {}, render.originals)).argv[3]
        == "./web"
    )
    assert StderrFilter(render)("Error: open /private/chart-1/values.yaml") == "Error: open ./web/values.yaml"
    assert StderrFilter(render)("walk.go:75: found symbolic link in path: /private/chart-1/templates") is None
