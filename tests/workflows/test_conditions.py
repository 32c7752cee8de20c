import pytest

from sluiceway.workflows.conditions import evaluate_condition
from tests.github_actions.expressions import Expressions
from tests.strategies import for_each

EVENTS = ("push", "pull_request", "issues", "schedule")


@for_each(
    [
        ("github.event_name == 'push'", [True, False, False, False]),
        ("${{ github.event_name != 'pull_request' }}", [True, False, True, True]),
        ("!(github.event_name == 'PUSH' || github.event_name == 'issues')", [False, True, False, True]),
        ("github.event_name == 'push' && github.ref == 'refs/heads/main'", [None, False, False, False]),
        ("github.ref == 'a' || github.event_name == 'push'", [True, None, None, None]),
        ("!github.event.repository.fork && github.event_name == 'push'", [True, False, False, False]),
        ("always() && github.event_name == 'issues'", [False, False, True, False]),
        ("!cancelled()", [True] * 4),
        (
            "contains(github.event.head_commit.message, 'it''s') && github.event_name != 'push'",
            [False, None, None, None],
        ),
        ("failure()", [None] * 4),
        ("(github.event_name || 'x') == 'push'", [True, False, False, False]),
        (True, [True] * 4),
        (False, [False] * 4),
        ("false", [False] * 4),
        (None, [None] * 4),
        (7, [None] * 4),
        ("", [None] * 4),
        ("github.event_name == ${{ 'push' }}", [None] * 4),
        ("github.event_name ==", [None] * 4),
        ("github.event_name == 'push' )", [None] * 4),
        ("github['event_name'] == 'push'", [None] * 4),
        ("'", [None] * 4),
        ("github.event_name 'push'", [None] * 4),
        ("\0", [None] * 4),
        ("'\0\\d\ud800' != ''", [True] * 4),
        ("f" + "(a)" * 3_000, [None] * 4),
        ("(" * 10_000, [None] * 4),
        ("!" * 10_000 + "true", [None] * 4),
    ]
)
def test_condition_is_evaluated_from_the_event_name(condition: object, expected: list[bool | None]) -> None:
    assert [evaluate_condition(condition, event) for event in EVENTS] == expected


@pytest.mark.slow
@pytest.mark.parametrize("event", EVENTS)
def test_results_match_the_reference_evaluator(event: str) -> None:
    names = [f"github.event_name {sign} '{name}'" for sign in ("==", "!=") for name in EVENTS]
    for first in names:
        for second in names:
            for text in (f"{first} && {second}", f"{first} || !({second})", f"!({first} && !({second}))"):
                expected = Expressions({"github": {"event_name": event}}).value(text)
                assert evaluate_condition(text, event) is bool(expected), text
