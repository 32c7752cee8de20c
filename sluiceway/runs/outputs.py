"""Remembers the outputs of a job's stacks, and what its previews say about them."""

from collections.abc import Callable
from threading import Lock

from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.settings import Forecast, Outputs


class OutputTracker:
    """Caches each stack's outputs, and the forecast of which will change. It is thread-safe."""

    def __init__(self) -> None:
        self._outputs: dict[str, Outputs | Failure] = {}
        self._forecasts: dict[str, Forecast] = {}
        self._probed_forecasts: dict[str, Forecast] = {}
        self._locks: dict[tuple[str, str], Lock] = {}

    def read(self, stack_id: str, read_state: Callable[[], Outputs | Failure]) -> Outputs | Failure:
        with self._lock("read", stack_id):
            if stack_id not in self._outputs:
                self._outputs[stack_id] = read_state()
            return self._outputs[stack_id]

    def forget(self, stack_id: str) -> None:
        """Drop what is out of date after a deploy of the stack, even one that failed."""
        with self._lock("read", stack_id):
            self._outputs.pop(stack_id, None)
        self._probed_forecasts = {}

    def record(self, row: Row) -> None:
        """Take the stack's forecast from a row that the job reports."""
        self._forecasts[row.stack] = _read_forecast(row)

    def get_forecast(self, stack_id: str) -> Forecast | None:
        """Return the forecast of the stack's last reported row, if the job has one."""
        return self._forecasts.get(stack_id)

    def probe(self, stack_id: str, preview: Callable[[], Row]) -> Forecast:
        """Like :meth:`get_forecast`, but preview a stack that has no row, without reporting it."""
        with self._lock("probe", stack_id):
            forecast = self._forecasts.get(stack_id) or self._probed_forecasts.get(stack_id)
            if forecast is None:
                forecast = _read_forecast(preview())
                self._probed_forecasts[stack_id] = forecast
            return forecast

    def _lock(self, purpose: str, stack_id: str) -> Lock:
        return self._locks.setdefault((purpose, stack_id), Lock())


def _read_forecast(row: Row) -> Forecast:
    if row.state == "waiting":
        return Forecast("waiting")
    if row.state == "preview-failed":
        return Forecast("failed")
    # A destroy is refused for as long as a living stack reads its outputs.
    if row.outcome in ("deployed", "in-sync") or row.destroys:
        return Forecast()
    return Forecast(changed=frozenset(row.changed_outputs))
