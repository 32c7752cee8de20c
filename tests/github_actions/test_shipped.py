"""What holds of every workflow that comes from us. actionlint reads them in tests/live/runner."""

import re

from sluiceway.commands.init.workflow_text import ACTION
from tests.github_actions.shipped import commented_in, workflows


def test_each_action_has_one_full_commit_and_its_version() -> None:
    """A repo may demand that: then a workflow with a tag in it doesn't start."""
    used = {line for text in workflows().values() for line in re.findall(r"\buses: (.*)", text)}
    theirs = used - {ACTION, "a_b/c.d@e/f"}
    names = [line.partition("@")[0] for line in theirs]

    assert [line for line in theirs if not re.fullmatch(r"[\w-]+/[\w-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+", line)] == []
    assert sorted(names) == sorted(set(names))
    assert {"actions/checkout", "actions/setup-node"} <= set(names)


def test_no_account_can_have_the_name_of_the_placeholder() -> None:
    """A name has letters, digits and hyphens; that of a managed user an underscore too."""
    assert re.search(r"[^\w-]", ACTION.partition("/")[0])
    assert [name for name, text in workflows().items() if "your-org" in text] == []


def test_prose_stays_a_comment_where_code_is_commented_in() -> None:
    text = "  # Two jobs:\n  # a:\n  #   # Why.\n  #   steps:\n  #     # - run: b\n  #     #   env: c\n\n  # The end.\n"

    assert commented_in(text, steps=True) == (
        "  # Two jobs:\n  a:\n    # Why.\n    steps:\n      - run: b\n        env: c\n\n  # The end.\n"
    )
