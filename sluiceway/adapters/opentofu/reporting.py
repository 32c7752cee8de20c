"""Reports the diagnostics of a plan or an apply in the job log."""

from collections.abc import Sequence

from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.adapters.opentofu.initialising import ReadyStack


def report_diagnostics(ready: ReadyStack, diagnostics: Sequence[Diagnostic], *, shown: bool) -> None:  # noqa: ARG001
    """Log ``diagnostics``. ``shown`` says that ``show -json`` read the plan, so that its secrets are masked already."""
    ready.log.tell(diagnostics)
