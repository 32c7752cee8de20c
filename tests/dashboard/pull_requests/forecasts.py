"""What ``pr-preview`` might hand over."""

from dataclasses import replace

from sluiceway.dashboard.pull_requests.handover import Forecast, Unpreviewed
from sluiceway.dashboard.pull_requests.text import format_comment
from sluiceway.model.changes import Change, ShownValue
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from tests.dashboard.body.boards import AT, PREVIEW, SETTINGS
from tests.fakes import CONFLICT, CREATE, DELETE, UPDATE


def pending(stack: str, *changes: Change, **facts: object) -> Row:
    return Row(stack, "kubectl", "pending", changes=changes or (UPDATE,), **facts)


def forecast(*rows: Row, **more: object) -> Forecast:
    return Forecast(rows, AT, AT, "", **more)


def text_of(given: Forecast, **settings: object) -> str:
    return format_comment(given, replace(SETTINGS, **settings), "abcdef0" + "1" * 33, PREVIEW)


EVERY_FORM = forecast(
    pending("web", DELETE, CREATE, UPDATE),
    pending("mail", CREATE),
    Row("net", "helm", "preview-failed", reason=CONFLICT.reason),
    Row("api", "helm", "in-sync", notes=("reverts 1 change that the default branch has not deployed yet",)),
    anyway=(pending("web", Change("Secret/shop/legacy", "Secret", "shop/legacy", "delete")),),
    added=("mail", "dns"),
    removed=("cache",),
    unseen=(Unpreviewed("dns", "opentofu", "tool"), Unpreviewed("prod/web", "helm", "skip")),
    shared="Makefile",
)


def hostile(name: str) -> Forecast:
    """Return a forecast that has ``name`` wherever a text can stand."""
    changed = Change(name, name, name, "replace", (name,), (name,), values=(ShownValue(name, name, name),))
    row = pending(name, changed, UPDATE, notes=(name,), hash="0123456789abcdef", upkeep=True)
    failed = Row(name, name, "preview-failed", reason=Reason("tool-error", name, name))
    unseen = (Unpreviewed(name, name, "tool"),)
    return forecast(row, failed, anyway=(row,), added=(name,), removed=(name,), unseen=unseen, shared=name)
