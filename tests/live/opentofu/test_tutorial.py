"""The parts of the pages that use OpenTofu are followed word for word. REWRITE_PAGES=1 writes the current output."""

from pathlib import Path

import pytest

from recorder.providers import mirror
from tests.live.opentofu.repo import need
from tests.live.reader import Reader, wants_rewriting
from tests.pages import cases, guides

pytestmark = pytest.mark.live


@pytest.mark.parametrize(("path", "heading"), cases("opentofu"), ids=lambda it: getattr(it, "name", it))
def test_a_guide_is_followed_and_shows_what_is_printed(path: Path, heading: str, tmp_path: Path) -> None:
    (tmp_path / "home").mkdir()
    machine = {"HOME": str(tmp_path / "home"), "TMPDIR": str(tmp_path), **mirror.set_up(tmp_path)}
    reader = Reader(tmp_path / "repo", {"tofu": need("opentofu")}, machine, rewrites=wants_rewriting())

    reader.check(path, guides(path)[heading])
