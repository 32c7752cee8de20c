"""The comment on a pull request as GitHub shows it, in a browser."""

import pytest

from tests.browser.conftest import Page
from tests.browser.test_dashboard import show
from tests.dashboard.pull_requests.forecasts import EVERY_FORM, hostile, text_of
from tests.strategies import HOSTILE

pytestmark = pytest.mark.browser


@pytest.mark.parametrize("width", [900, 360])
def test_own_deletes_are_seen_at_once_and_the_default_branchs_in_their_fold(page: Page, width: int) -> None:
    page.be(width=width)
    show(page, text_of(EVERY_FORM))

    assert [it for it in page.shown("li li") if "deleted" in it] == ["Will be deleted: ConfigMap/shop/old"]
    assert page.shown("input") == []
    page.click(".markdown-body > details > summary")
    assert page.shown(".markdown-body > details li li") == ["Will be deleted: Secret/shop/legacy"]
    assert page.run("return document.documentElement.scrollWidth") <= width


def test_no_name_fetches_anything_or_makes_a_box(page: Page) -> None:
    show(page, "\n".join(text_of(hostile(name)) for name in HOSTILE), raw=True)

    assert page.run("return document.querySelectorAll('main :is(input, img, script, iframe)').length") == 0
    assert [url for url in page.requests() if not url.startswith("file:")] == []
