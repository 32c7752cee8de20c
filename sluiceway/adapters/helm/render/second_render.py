"""The second render of a preview, which tells what the chart draws. Only a chart that may draw pays for it."""

import json
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart import inputs
from sluiceway.adapters.helm.commands import Way
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.render import drawn, rendering
from sluiceway.adapters.helm.render.drawn import Drawn
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

_CLOCK = frozenset({"now", "ago"})
_DRAWING = re.compile(
    r"rand(?:Alpha|AlphaNum|Ascii|Numeric|Bytes|Int)|gen(?:PrivateKey|(?:CA|SelfSignedCert|SignedCert)(?:WithKey)?)"
    r"|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|now|ago"
)
_A_TIME = re.compile(r"\d:\d\d:\d\d|(?<![0-9a-f])(?:20\d\d(?:\D?\d\d){5}|(?:1[7-9]|20)\d{8})(?![0-9a-f])")
"""A time of day, a date with its seconds, or the seconds since 1970."""
_FIRST_REVISION = re.compile(r"[-.](?:r|v|rev)?1(?:-|\Z)")


@dataclass(frozen=True, slots=True)
class SecondRender:
    """The render, which runs; there is nothing to ``wait`` for where none is needed.

    ``helm template`` takes every revision for 1. Where a hook is ``numbered`` by it, this is a dry run of the upgrade.
    """

    session: Session
    first: Sequence[Item] = field(repr=False)
    way: Way
    wait: Callable[[], Outcome] | None = None
    numbered: bool = False

    @classmethod
    def start(cls, session: Session, first: Sequence[Item], way: Way, *, pending: bool) -> "SecondRender":
        """Begin to render, if the chart may give something else than ``first``."""
        hooks = (item.object.name for item in first if item.hook and item.made_by("upgrade"))
        numbered = way.upgrade and any(
            _FIRST_REVISION.search(name.replace(session.target.release, "", 1)) for name in hooks
        )
        words = inputs.words(session) if pending or numbered else frozenset()
        numbered = numbered and (words is None or ".Revision" in words)
        if not numbered and not (pending and (words is None or any(map(_DRAWING.fullmatch, words)))):
            return cls(session, first, way)
        if _holds_a_time(first) if words is None else words & _CLOCK:
            session.place.next_second()  # two renders within one second would tell the same time
        if way.ahead:
            return cls(session, first, way, lambda: rendering.run(session, way))
        command = session.commands.dry_upgrade() if numbered else session.commands.second_render(way)
        return cls(session, first, way, session.place.runner.start(command).wait, numbered)

    def finish(self) -> Drawn | Reason:
        """Return what the chart draws."""
        outcome = self.wait() if self.wait else None
        doing = "helm upgrade --dry-run" if self.numbered else "helm template"
        if outcome is not None and not succeeded(outcome):
            return self.session.failed(outcome, doing)
        if outcome is None or not outcome.stdout:  # an older recording holds no second render
            return Drawn(self.first)
        try:
            render, revision = _of_release(outcome.stdout) if self.numbered else (outcome.stdout, 1)
            self.session.conceal_secrets(render)
            second = manifests.read(manifests.decoded(render), self.session.target.namespace)
        except (manifests.UnreadableManifest, ValueError, TypeError, KeyError, RecursionError):
            return unreadable(doing, "the objects of the chart")
        found = drawn.between(self.first, [manifests.placed(it, self.way.cluster_kinds) for it in second], revision)
        return replace(found, inputs=inputs.digest(self.session)) if isinstance(found, Drawn) and found.paths else found


def _holds_a_time(items: Sequence[Item]) -> bool:
    return any(_A_TIME.search(str(item.tree)) for item in items if item.object.kind != "CustomResourceDefinition")


def _of_release(printed: bytes) -> tuple[bytes, int]:
    """Return the objects and hooks of a release in JSON as a render, and its revision."""
    release = {"manifest": "", "hooks": [], **json.loads(printed.splitlines()[-1])}
    texts = [release["manifest"], *(hook["manifest"] for hook in release["hooks"])]
    return "\n---\n".join(texts).encode(), int(release["version"])
