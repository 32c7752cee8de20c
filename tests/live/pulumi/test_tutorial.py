"""The parts of the pages that use Pulumi are followed word for word. REWRITE_PAGES=1 writes the current output."""

import pytest

from tests.live.pulumi.repo import need
from tests.live.reader import Reader, wants_rewriting
from tests.pages import cases, guides

pytestmark = pytest.mark.live


@pytest.mark.parametrize(("path", "heading"), cases("pulumi"), ids=lambda it: getattr(it, "name", it))
def test_a_guide_is_followed_and_shows_what_is_printed(path, heading, tmp_path):
    (tmp_path / "home").mkdir()
    machine = {
        "HOME": str(tmp_path / "home"),
        "TMPDIR": str(tmp_path),
        "PULUMI_HOME": str(tmp_path / "home" / ".pulumi"),
        "PULUMI_SKIP_UPDATE_CHECK": "true",
        "PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION": "true",
    }
    programs = {it.name: it for it in need()[0].parent.glob("pulumi*")}
    reader = Reader(tmp_path / "repo", programs, machine, rewrites=wants_rewriting())

    reader.check(path, guides(path)[heading])
