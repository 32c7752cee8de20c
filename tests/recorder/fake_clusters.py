"""Fake clusters for the recorder, and a clock that only advances when something sleeps."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

from recorder import tools
from recorder.clusters.admin import Admin, ApiClient
from recorder.clusters.base import ClusterError
from recorder.record.pace import Timeline
from recorder.record.resources import Resources, RunningCluster

NOW = 1_796_000_000.0


@dataclass
class Clock:
    """The time, in seconds since the epoch."""

    time: float = NOW + 0.4

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        self.time += seconds

    def timeline(self, since: float) -> Timeline:
        return Timeline(since, now=self.now, sleep=self.sleep)


@dataclass
class FakeCluster:
    """The part of a cluster that the recorder uses."""

    minor: str
    kubeconfig: Path
    kind: Literal["local"] = "local"
    context: str = "said"
    lost: bool = False

    @property
    def directory(self) -> Path:
        return self.kubeconfig.parent

    def check(self) -> None:
        if self.lost:
            raise ClusterError("its kubeconfig leads elsewhere")

    @property
    def server_version(self) -> str:
        return f"v{self.minor}.9"

    def environment(self) -> dict[str, str]:
        return {"KUBECONFIG": str(self.kubeconfig)}


class UnusedApiClient:
    """Fails the test on any request."""

    def get(self, path: str) -> Any:
        raise AssertionError(path)

    def send(self, method: str, path: str, body: object = None, *, content_type: str = "") -> int:
        raise AssertionError(method, path, body, content_type)


@dataclass
class FakeAdmin(Admin):
    """Logs the calls that it receives."""

    kube: ApiClient = field(default_factory=UnusedApiClient)
    calls: list[str] = field(default_factory=list)
    pods: bool | None = None

    def reset(self, namespaces: Iterable[str]) -> None:
        self.calls.append(f"reset {' '.join(namespaces)}")

    def allow_pods(self, *, allowed: bool) -> None:
        self.pods = allowed

    def read_objects(self) -> dict[str, dict[str, Any]]:
        self.calls.append("look")
        return {}


@dataclass
class FakeResources(Resources):
    """Resources with fake clusters."""

    admin: FakeAdmin = field(default_factory=FakeAdmin)
    calls: list[tuple[str, str, int]] = field(default_factory=list)
    lost: bool = False

    def get_cluster(self, kind: str, minor: str, *, nodes: int = 0) -> RunningCluster:
        self.calls.append((kind, minor, nodes))
        return RunningCluster(FakeCluster(minor, self.directory / "kubeconfig", lost=self.lost), self.admin, NOW)


def tool_finder(cache: Path) -> Any:
    """Return a function that finds the tools that a test wrote to ``cache``."""
    return lambda name, wanted: tools.need(name, wanted, {"XDG_CACHE_HOME": str(cache)})
