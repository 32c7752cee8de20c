"""One Helm stack at work: its target and its commands."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart.values import values_of, with_cause
from sluiceway.adapters.helm.commands import Commands
from sluiceway.adapters.helm.errors import failed
from sluiceway.adapters.helm.target import Target
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome


@dataclass(frozen=True, slots=True)
class Session:
    """What every step of one stack needs."""

    place: Workplace
    target: Target
    commands: Commands

    @classmethod
    def at(cls, place: Workplace) -> "Session":
        """Open a session for the stack of ``place``, and conceal what its values files hold."""
        target = Target.of(place.stack)
        place.conceal(values_of(place))
        place.spare((target.release, target.namespace))
        chart = str(place.built or target.chart)
        originals = {chart: target.chart} if place.built else {}
        return cls(place, target, Commands(replace(target, chart=chart), place.directory, place.private, originals))

    def conceal_secrets(self, printed: bytes) -> None:
        """Conceal what the Secrets of a printed text hold."""
        self.place.conceal(manifests.secret_values(printed, self.target.namespace))

    def spare_names(self, items: Iterable[manifests.Item]) -> None:
        """Keep the kinds, names and namespaces of objects readable in the job log, as they are on a row."""
        self.place.spare(
            name
            for it in (item.object for item in items)
            for name in (it.api_version, it.group, it.kind, f"{it.kind.lower()}s", it.namespace or "", it.name)
        )

    def failed(self, outcome: Outcome, doing: str) -> Reason:
        """Return why a command of this stack failed."""
        reason = failed(outcome, doing, release=self.target.release, namespace=self.target.namespace)
        return with_cause(reason, self.place)
