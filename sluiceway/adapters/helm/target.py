"""The options of a Helm stack as plain values, and the flags that pass them to helm."""

from dataclasses import dataclass, replace

from sluiceway.adapters.kubernetes.ignore_differences.rules import (
    IGNORE_OPTION,
    NO_IGNORE_RULES,
    IgnoreRules,
)
from sluiceway.model.stacks import Stack


@dataclass(frozen=True, slots=True)
class HelmTarget:
    """The options of one stack, with defaults filled in. ``options.py`` describes each."""

    release: str
    namespace: str
    chart: str
    version: str | None = None
    values_files: tuple[str, ...] = ()
    create_namespace: bool = False
    ignored: IgnoreRules = NO_IGNORE_RULES
    wait: bool = True
    rollback: bool = True
    wait_for_jobs: bool = False
    timeout: int | None = None
    context: str | None = None
    repository: str | None = None

    @classmethod
    def from_stack(cls, stack: Stack) -> "HelmTarget":
        """Read a stack's options, which have already been validated."""
        options = stack.options
        wait = options.get("wait", True)
        return cls(
            release=options["release"],
            namespace=options["namespace"],
            chart=options["chart"],
            version=options.get("version"),
            values_files=tuple(options.get("valuesFiles", ())),
            create_namespace=options.get("createNamespace", False),
            ignored=IgnoreRules(options.get(IGNORE_OPTION, ())),
            wait=wait,
            rollback=wait and options.get("rollback", True),
            wait_for_jobs=options.get("waitForJobs", False),
            timeout=options.get("timeout"),
            context=options.get("context"),
            repository=options.get("repository"),
        )

    def with_wait(self, *, wait: bool | None) -> "HelmTarget":
        """Apply ``--wait`` or ``--no-wait``. Neither enables a rollback that is turned off."""
        if wait is None:
            return self
        return replace(self, wait=wait, rollback=wait and self.rollback)

    @property
    def is_local(self) -> bool:
        return is_local_chart(self.chart)

    def namespace_flag(self) -> str:
        return f"--namespace={self.namespace}"

    def version_flags(self) -> tuple[str, ...]:
        return (f"--version={self.version}",) if self.version else ()

    def chart_arguments(self) -> tuple[str, ...]:
        """Return the arguments that name the release, its chart and its namespace."""
        return (self.release, self.chart, self.namespace_flag(), *self.version_flags())

    def values_flags(self) -> tuple[str, ...]:
        """Return a flag for each values file. Later files override earlier ones."""
        return tuple(f"--values={file}" for file in self.values_files)


def is_local_chart(chart: str) -> bool:
    """Check whether ``chart`` is a directory of the repo, as opposed to a remote reference."""
    return chart in (".", "..") or chart.startswith(("./", "../"))
