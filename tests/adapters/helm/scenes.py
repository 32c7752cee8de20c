"""A stack with a scripted helm, for a preview and for a drift check."""

import json
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Preview
from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm import drift as drifts
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import lookup_arguments
from sluiceway.adapters.helm.preview import row as previews
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import ApplyMethod, Release
from sluiceway.model.changes import Change, Diff
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import Tree, config, diff_entry, history, manifest, release_output, structured
from tests.adapters.helm.diff_plugin.test_text import of_trees
from tests.adapters.helm.scripted_runner import LOOKUP, ScriptedRunner, helm_stack, printed

CANARY = "c4n4ry-v4lue"

CHART = "web ./web --namespace=shop"
ARGV = f"helm diff upgrade {CHART} --install --reset-values --dry-run=server"
DIFF, RENDER, RELEASE = "helm diff upgrade", "helm template", "helm get all"
RENDER_UPGRADE, HISTORY, VERSION = f"helm template {CHART} --is-upgrade", "helm history", "helm version"
VALIDATED = f"helm template {CHART} --validate"
SHORT_VERSION = "helm version --short"
STORED_DIFF, LIVE_DIFF, LIVE_TEXT_DIFF = (
    f"{ARGV} --output=structured",
    f"{ARGV} --three-way-merge --no-hooks --output=structured",
    f"{ARGV} --three-way-merge --no-hooks --output=diff",
)

OLD, NEW = config("a", k="one"), config("a", k="two")


def cluster(*existing: Tree, gone: Iterable[Tree] = ()) -> Outcome:
    """Return what the chart that reads live objects prints."""

    def line(tree: Tree, *, found: bool) -> str:
        (item,) = manifests.parse_manifests(manifest(tree), "shop")
        return f"    {json.dumps({'name': lookup_arguments(item.ref), 'object': item.tree if found else {}})}\n"

    return printed(
        "".join([*(line(tree, found=True) for tree in existing), *(line(tree, found=False) for tree in gone)])
    )


@dataclass
class PreviewScene:
    """A stack with a scripted helm. ``events`` are waits and masked values, in order."""

    root: Path
    diff: Outcome = field(default_factory=printed)
    """Only an older recording is asked for it."""
    render: Outcome = field(default_factory=lambda: printed(manifest(OLD)))
    again: Outcome | None = None
    validated: Outcome | None = None
    shown: Outcome = field(default_factory=printed)
    release: Outcome | list[Outcome] = field(default_factory=lambda: printed(release_output(OLD)))
    history: Outcome = field(default_factory=lambda: printed(history((1, "deployed"))))
    version: Outcome = field(default_factory=lambda: printed("v4.3.0"))
    which: Outcome = field(default_factory=lambda: printed("v4.3.0+g0123456"))
    """An older recording answers nothing here."""
    live: Outcome = field(default_factory=printed)
    crds: Outcome = field(default_factory=printed)
    shows: bool = False
    values: str = ""
    directories: tuple[str, ...] = ()
    events: list[str] = field(default_factory=list)
    runner: ScriptedRunner = field(default_factory=lambda: ScriptedRunner({}))

    def run(self, *, keep: bool = False, **options: Any) -> Preview | Failure:
        answers: dict[str, Outcome | list[Outcome]] = {
            DIFF: self.diff,
            RENDER: self.render,
            "helm show chart": self.shown,
            RENDER_UPGRADE: self.again or self.render,
            VALIDATED: self.validated or self.render,
            RELEASE: self.release,
            HISTORY: self.history,
            VERSION: self.version,
            SHORT_VERSION: self.which,
            LOOKUP: self.live,
            "helm get metadata": printed('{"name": "web"}'),
            "helm show crds": self.crds,
        }
        setup = helm_stack(self.root, answers, **options)
        (self.root / "stack" / "web" / "values.yaml").write_text(self.values)
        for name in self.directories:
            (self.root / "stack" / "web" / name).mkdir()
        self.runner = setup.runner
        self.events = self.runner.waited

        def conceal(values: Iterable[str]) -> None:
            self.events.extend(f"conceal {value}" for value in values)

        workplace = replace(setup.workplace, conceal=conceal, shows=lambda _path: self.shows)
        return returns_failure(previews.preview_stack)(workplace, keep=keep)

    def row(self, **options: Any) -> Preview:
        result = self.run(**options)
        assert isinstance(result, Preview), result
        return result

    def changes(self) -> list[str]:
        return [
            " ".join([change.tracking or change.op, change.address, *change.changed_keys])
            for change in self.row().diff.changes
        ]

    def refusal(self) -> Reason:
        result = self.run()
        assert isinstance(result, Failure), result
        assert CANARY not in f"{result!r}{result.reason.text}"
        return result.reason

    @property
    def started(self) -> list[str]:
        """The commands in the order in which they were started, by their first words; not the lookup."""
        return [
            " ".join(command.argv[1:3])
            for command, line in zip(self.runner.calls, self.runner.lines, strict=True)
            if not line.startswith(LOOKUP)
        ]


@dataclass
class DriftScene:
    """A stack with a scripted helm. Objects of the diffs are put in the release's namespace."""

    root: Path
    plain: list[Tree] = field(default_factory=list)
    live: list[Tree] = field(default_factory=list)
    sides: list[tuple[Tree | None, Tree | None]] = field(default_factory=list)
    release: list[Tree] = field(default_factory=lambda: [OLD])
    state: str = "deployed"
    server_side: bool = True
    code: list[Change] = field(default_factory=list)
    ends: dict[str, Outcome] = field(default_factory=dict)
    events: list[str] = field(default_factory=list)
    runner: ScriptedRunner = field(default_factory=lambda: ScriptedRunner({}))

    def check(self) -> DriftFound | Failure:
        answers = {
            STORED_DIFF: printed(structured(*self.plain)),
            LIVE_DIFF: printed(structured(*self.live)),
            LIVE_TEXT_DIFF: printed("".join(of_trees(*map(_placed, sides)) for sides in self.sides)),
        }
        setup = helm_stack(self.root, {**answers, **self.ends})
        self.runner, self.events = setup.runner, setup.runner.waited

        def conceal(values: Iterable[str]) -> None:
            self.events.extend(f"conceal {value}" for value in values)

        items = manifests.parse_manifests(manifest(*self.release), "shop")
        last = Release(self.state, 1, items)
        start = None if self.state == "uninstalled" else last
        readings = ReleaseReadings(
            items, last, start, diffs=compare(items, items), apply_method=ApplyMethod(self.server_side)
        )
        preview = previews.HelmPreview(Diff("shop/web", tuple(self.code)), readings=readings, forecast=Forecast())
        return returns_failure(drifts.check_drift)(replace(setup.workplace, conceal=conceal), preview)

    def found(self) -> DriftFound:
        result = self.check()
        assert isinstance(result, DriftFound), result
        return result

    def drift(self) -> list[Change]:
        return list(self.found().drift)

    def lines(self) -> list[str]:
        return [" ".join([change.op, change.address, *change.changed_keys]) for change in self.found().drift]

    def refusal(self) -> Reason:
        result = self.check()
        assert isinstance(result, Failure), result
        assert CANARY not in f"{result!r}{result.reason.text}"
        return result.reason

    def moves(self, before: Tree, after: Tree, *fields: str) -> None:
        """Let the three-way diff show this in both of its forms."""
        self.live.append(diff_entry("MODIFY", after, *fields))
        self.sides.append((before, after))


def _placed(tree: Tree | None) -> Tree | None:
    return tree and {**tree, "metadata": {"namespace": "shop", **tree["metadata"]}}
