"""A recording job: one scenario with one version of its tool, and what it needs to run."""

from collections.abc import Callable
from dataclasses import dataclass

from recorder.record.resources import Resources
from recorder.scenarios.check import list_providers, resolve_tools
from recorder.scenarios.model import Scenario
from recorder.tools import FLOORS, MissingToolError
from recorder.versions import server_minor


@dataclass(frozen=True, slots=True)
class RecordingJob:
    """Everything that is needed to make one recording."""

    scenario: Scenario
    version: str
    resources: Resources
    cluster_kind: str

    log: Callable[[str], None] = lambda _line: None
    """Receives each line that a tool writes to stderr, and the reason for a repeated take."""

    is_stopped: Callable[[], bool] = lambda: False
    """Checked before each step. The job gives up when it returns true."""

    on_take: Callable[[int, str], None] = lambda _number, _reason: None
    """Receives the number of each take as it begins, and the reason why it is needed."""

    @property
    def kubernetes_minor(self) -> str | None:
        """The Kubernetes version to record on, or None if the scenario needs no cluster."""
        if not self.scenario.needs_cluster:
            return None
        return server_minor(self.scenario.home / "scenarios", self.scenario.tool, self.version)

    @property
    def node_count(self) -> int:
        """Helm always waits for pods and needs a node. Other tools get one with ``pods: ready``."""
        return 1 if self.scenario.tool == "helm" or self.scenario.pods else 0


def require_tools(job: RecordingJob) -> None:
    """Raise ``MissingToolError`` if a program that the job needs is missing. Starts nothing."""
    scenario = job.scenario
    for tool, version in resolve_tools(scenario, job.version).values():
        job.resources.tool_directory(tool, version)
        if tool == "helm":
            job.resources.find_diff_plugin()

    for provider in list_providers(scenario):
        job.resources.find_tool(provider, FLOORS[provider])

    if scenario.needs_sops:
        job.resources.tool_directory("sops", FLOORS["sops"])

    problem = job.resources.describe_missing_program(
        job.cluster_kind, job.kubernetes_minor, job.node_count, scenario.services
    )
    if problem:
        raise MissingToolError(problem)
