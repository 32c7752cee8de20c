"""What the diff plugin loses is on the row: on what the real helms and the real plugin printed (``losses/README.md``).

``losses/rows.txt`` has the row of each case: a mark, the object and its paths. ``!`` before the mark says that the
plugin's structured output alone would not have told it.
"""

from collections.abc import Iterator
from functools import cached_property

import pytest

from sluiceway.adapters.helm import manifests, release
from sluiceway.adapters.helm.comparison import (
    ManifestDiff,
    comparable_tree,
    compare,
    covers,
    find_duplicates,
    to_changes,
)
from sluiceway.adapters.helm.diff_plugin import structured, text
from sluiceway.adapters.helm.diff_plugin.names import match_known_scope, resolve_path
from sluiceway.adapters.helm.diff_plugin.three_way import PluginDiffs, find_drift
from sluiceway.adapters.helm.release import UNINSTALLED, Release
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.results import DriftFound
from sluiceway.model.trees import get_at_path, is_same_tree
from tests.adapters.helm.loss_table import LOSSES, VERSIONS
from tests.strategies import for_each

MARKS = {"create": "+", "update": "~", "delete": "-", "forget": ">"}
LEAST = 10
"""How many cases must show that the plugin alone loses something."""


def rows() -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for line in (LOSSES / "rows.txt").read_text().splitlines():
        if line.startswith("#"):
            found[line.removeprefix("# ")] = lines = []
        elif line:
            lines.append(line)
    return found


ROWS = rows()
CASES = [(case, helm) for case in ROWS for helm in VERSIONS if (LOSSES / case / helm / "render.yaml").stat().st_size]
"""Helm 4 refuses to render some that Helm 3 renders."""


class Case:
    """One case under one helm: what was printed, read."""

    def __init__(self, case: str, helm: str) -> None:
        self.directory = LOSSES / case / helm
        self.namespace = f"losses-{case}"

    @property
    def release(self) -> Release:
        printed = (self.directory / "release.yaml").read_bytes()
        found = release.parse_release(printed, self.namespace)
        assert isinstance(found, Release)
        return found

    @property
    def items(self) -> list[manifests.ChartManifest]:
        return manifests.parse_manifests((self.directory / "render.yaml").read_text(), self.namespace)

    def entries(self, name: str = "structured.json") -> list[structured.Entry]:
        found = structured.parse_structured_diff((self.directory / name).read_bytes(), self.namespace)
        assert isinstance(found, list)
        return found

    def sides(self) -> list[text.ObjectSides]:
        found = text.parse_text_diff((self.directory / "three-way.txt").read_bytes(), self.namespace)
        assert isinstance(found, list)
        return found

    @cached_property
    def compared(self) -> list[ManifestDiff]:
        return compare([] if self.release.state == UNINSTALLED else self.release.manifests, self.items)

    @cached_property
    def changes(self) -> tuple[Change, ...]:
        return to_changes(self.compared, lambda _path: False, lambda _named: None)

    @cached_property
    def printed(self) -> dict[str, structured.Entry]:
        known = {item.address for item in self.compared}
        return {match_known_scope(entry.object, known).address: entry for entry in self.entries()}

    def printed_paths(self, item: ManifestDiff) -> list[Path]:
        """Return the paths that the plugin printed of an object, as far as the two sides differ there."""
        sides = comparable_tree(item.before), comparable_tree(item.after)
        paths = (resolve_path(field.path, field.field, *sides) for field in self.printed[item.address].fields)
        return [path for path in paths if not is_same_tree(*(get_at_path(side, path) for side in sides))]

    def unseen(self) -> Iterator[str]:
        for item in (item for item in self.compared if item.op != "same"):
            if item.address not in self.printed or not all(covers(self.printed_paths(item), it) for it in item.paths):
                yield item.address

    def drift(self) -> DriftFound:
        plain, live, sides = self.entries(), self.entries("three-way.json"), self.sides()
        found = find_drift(PluginDiffs(plain, live, sides, self.release.manifests), self.changes)
        assert isinstance(found, DriftFound)
        return found

    def shown(self) -> Iterator[str]:
        yield from self.lines(self.changes, tuple(self.unseen()))
        yield from (f"twice {second.address}" for _, second in find_duplicates(self.items))
        if self.release.state != "deployed":
            yield f"release {self.release.state}"
        if (self.directory / "three-way.json").exists():
            yield from (f"drift {line}" for line in self.lines(self.drift().drift))
            yield from (f"untold {note.partition(',')[0]}" for note in self.drift().notes)

    def lines(self, changes: tuple[Change, ...], unseen: tuple[str, ...] = ()) -> Iterator[str]:
        for change in changes:
            mark = ("!" if change.address in unseen else "") + MARKS[change.tracking or change.op]
            keys = (key.replace("\n", "\\n") for key in change.changed_keys)
            yield " ".join([mark, change.address.replace(f"/{self.namespace}/", "/"), *keys])


@pytest.mark.slow
@for_each(CASES)
def test_the_row_shows_what_changes(case: str, helm: str) -> None:
    found = Case(case, helm)
    assert list(found.shown()) == ROWS[case]
    # And nothing that the plugin sees is lost without it.
    assert found.printed.keys() <= {item.address for item in found.compared}
    row = {change.address: change for change in found.changes}
    for item in (it for it in found.compared if it.op == "update" and it.address in found.printed):
        paths = () if item.manifest.object.is_secret else found.printed_paths(item)
        assert all(is_within(write_path(path), row[item.address].changed_keys) for path in paths)


def test_every_case_has_a_row() -> None:
    cases = {path.name for path in LOSSES.iterdir() if any(path.glob("*/release.yaml"))}
    assert set(ROWS) == cases


def test_enough_cases_show_changes_that_the_plugin_misses() -> None:
    assert sum(any(line.startswith("!") for line in lines) for lines in ROWS.values()) >= LEAST
