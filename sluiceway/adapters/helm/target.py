"""The options of a Helm stack as plain values: its release, its chart, and the flags that name them."""

from dataclasses import dataclass, replace

from sluiceway.adapters.kubernetes.ignore_differences.rules import (
    IGNORE_OPTION,
    NO_IGNORE_RULES,
    IgnoreRules,
)
from sluiceway.model.stacks import Stack


@dataclass(frozen=True, slots=True)
class HelmTarget:
    """The options of one stack, with their defaults."""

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

    @classmethod
    def of(cls, stack: Stack) -> "HelmTarget":
        """Read a stack's options, which the configuration checked."""
        options = stack.options
        return cls(
            release=options["release"],
            namespace=options["namespace"],
            chart=options["chart"],
            version=options.get("version"),
            values_files=tuple(options.get("valuesFiles", ())),
            create_namespace=options.get("createNamespace", False),
            ignored=IgnoreRules(options.get(IGNORE_OPTION, ())),
            wait=options.get("wait", True),
            rollback=options.get("wait", True) and options.get("rollback", True),
            wait_for_jobs=options.get("waitForJobs", False),
            timeout=options.get("timeout"),
            context=options.get("context"),
        )

    def waiting(self, *, wait: bool | None) -> "HelmTarget":
        """Return it as ``--wait`` or ``--no-wait`` asks. Neither brings a rollback that the options rule out."""
        return self if wait is None else replace(self, wait=wait, rollback=wait and self.rollback)

    @property
    def is_local(self) -> bool:
        """Whether the chart is a directory of the repo, and not a reference."""
        return is_local(self.chart)

    def namespace_flag(self) -> str:
        """Return the flag of every command that reaches the cluster."""
        return f"--namespace={self.namespace}"

    def chart_flags(self) -> tuple[str, ...]:
        """Return what names the release, the chart, the namespace and an exact version, in the one order."""
        version = (f"--version={self.version}",) if self.version else ()
        return (self.release, self.chart, self.namespace_flag(), *version)

    def values_flags(self) -> tuple[str, ...]:
        """Return the flags of the values files, in their order: the later one counts."""
        return tuple(f"--values={file}" for file in self.values_files)


def is_local(chart: str) -> bool:
    """Tell whether ``chart`` names a directory: ``.``, ``./x`` or ``../x``."""
    return chart in (".", "..") or chart.startswith(("./", "../"))
