"""What moves the seal of a release's row, and what does not."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import pytest

from sluiceway.model.sealing import UNSEALED
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import (
    RELEASE_ANNOTATIONS,
    Tree,
    config,
    history,
    hook,
    kube_object,
    manifest,
    release_output,
)
from tests.adapters.helm.scenes import LOOKUP, NEW, OLD, DriftScene, PreviewScene, cluster
from tests.adapters.helm.scripted_runner import printed

THIRD = config("a", k="three")


def uids(*found: str, of: Sequence[Tree] = ()) -> Outcome:
    """Return a cluster that has the key, and then these objects, with those uids."""
    pairs = zip([config("kube-root-ca.crt"), *of], found, strict=False)
    return cluster(
        *(
            {**tree, "metadata": {**tree["metadata"], "uid": uid, "annotations": RELEASE_ANNOTATIONS}}
            for tree, uid in pairs
        )
    )


def sealed(root: Path, before: list[Tree], after: list[Tree], *found: str, **more: Any) -> str:
    scene = PreviewScene(
        Path(mkdtemp(dir=root)), release=printed(release_output(*before)), render=printed(manifest(*after))
    )
    row = replace(scene, live=uids(*found, of=before), **more).row()
    assert row.seals is not None
    return row.seals.over(row.diff.changes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "one", "other"),
    [
        ([OLD], [NEW], [THIRD]),
        ([], [NEW], [THIRD]),
        ([hook(OLD)], [hook(NEW)], [hook(THIRD)]),
        ([OLD, hook(OLD)], [NEW, hook(NEW)], [NEW, hook(THIRD)]),
    ],
)
def test_seal_depends_on_values_and_key(tmp_path: Path, before: list[Tree], one: list[Tree], other: list[Tree]) -> None:
    assert len({sealed(tmp_path, before, after, key) for after in (one, other) for key in ("key", "other")}) == 4


def test_seal_ignores_objects_that_are_not_on_the_row(tmp_path: Path) -> None:
    beside = config("b")
    assert sealed(tmp_path, [OLD], [NEW], "key") == sealed(
        tmp_path, [OLD, beside], [beside, NEW, hook(OLD, "test")], "key"
    )


def test_seal_of_a_delete_covers_its_uid_and_the_replacing_hook(tmp_path: Path) -> None:
    assert len({sealed(tmp_path, [OLD], [hook(it)], "key", uid) for it in (NEW, THIRD) for uid in "12"}) == 4


@pytest.mark.slow
def test_seal_of_a_secret_is_salted_with_its_live_uid(tmp_path: Path) -> None:
    before, after = ([kube_object("Secret", stringData={"p": value})] for value in ("one", "two"))
    assert sealed(tmp_path, before, after, "key", "1") != sealed(tmp_path, before, after, "key", "2")


def test_seal_of_a_failed_release_covers_all_objects(tmp_path: Path) -> None:
    failed = printed(history((1, "failed")))
    one, other = (
        sealed(tmp_path, [], [it], "key", release=printed(release_output(it, state="failed")), history=failed)
        for it in (NEW, THIRD)
    )
    assert one != other


def test_seal_of_a_repair_covers_the_restored_values(tmp_path: Path) -> None:
    def repair(tree: Tree) -> str:
        scene = DriftScene(Path(mkdtemp(dir=tmp_path)), release=[tree], ends={LOOKUP: uids("key")})
        scene.moves(OLD, tree, "data.k")
        found = scene.found()
        assert found.seals is not None
        return found.seals.over(found.drift)

    assert repair(NEW) == repair(NEW) != repair(THIRD)


def test_without_a_key_nothing_is_sealed(tmp_path: Path) -> None:
    assert sealed(tmp_path, [OLD], [NEW], "") == UNSEALED


def test_seal_key_is_masked(tmp_path: Path) -> None:
    scene = PreviewScene(tmp_path, render=printed(manifest(NEW)), live=uids("the-key"))
    assert "the-key" not in repr(scene.run(keep=True))
    assert "conceal the-key" in scene.events


@pytest.mark.parametrize("answer", [printed("something"), printed("    {}")])
def test_unreadable_lookup_output_fails_the_preview(tmp_path: Path, answer: Outcome) -> None:
    assert PreviewScene(tmp_path, render=printed(manifest(NEW)), live=answer).refusal().kind == "unreadable-output"
