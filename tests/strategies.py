"""Input for property tests: rows of every kind, with names as hostile as the world can make them.

A strategy is a function from a ``random.Random`` to a value. :func:`for_all` feeds it fixed seeds in the plain run,
which is fast and repeatable; under ``-m slow`` Hypothesis rolls the dice, tries far more, and shrinks what fails.
"""

from math import ceil
from random import Random
from typing import get_args

import pytest

from sluiceway.model.changes import Change, Edit, EditOp, Holder, ShownValue
from sluiceway.model.reasons import Detail, Kind, Reason
from sluiceway.model.rows import Row

HOSTILE = (
    "@octocat",
    "#1",
    "GH-1",
    "a|b",
    "`code`",
    "```",
    "<!-- x -->",
    "</code><b>",
    "<details>",
    "- [x] done",
    "# head",
    "two\nlines",
    "\x1b[31mred\x1b[0m",
    "\x9b2J",
    "\u202egnp.exe",
    "\u2066\u2069",
    "\x00",
    "\x07",
    "::set-env name=X::y",
    "a ##[add-mask]b",
    "https://example.com",
    "www.example.com",
    "[a](b)",
    "![a](b)",
    "*a*",
    "$a$",
    "\\",
    "\udc80",
    " ",
    "é😀",
    ":tada:",
    "deadbeef",
    "web\u3164",
)
_ODD = "ab01 -_.:/@#`*[]<>&|~!$%\\\"'\x00\x07\t\r\n\x1b\x85\x9b\xa0\u200b\u2028\u202e\u2066\ufeff\ufffe\ud800\udc80é😀"


def for_all(*strategies, examples=20, plain_examples=None):
    """Run a test with one value from each strategy.

    ``-m slow`` runs it on ``examples`` seeds, and on five times as many examples from Hypothesis.
    The plain run has only the first ``plain_examples`` seeds, by default a third.
    """

    def decorate(check):
        def run_once(dice):
            check(*(strategy(dice) for strategy in strategies))

        def run_seeds(count):
            _each(lambda seed: run_once(Random(seed)), [(seed,) for seed in range(count)])  # noqa: S311 - no secret

        @pytest.mark.parametrize("run", ["seeded", pytest.param("hypothesis", marks=pytest.mark.slow)])
        def test(run):
            if run == "hypothesis":
                run_seeds(examples)
                _explore(run_once, 5 * examples)
            else:
                run_seeds(plain_examples or ceil(examples / 3))

        return test

    return decorate


def for_each(cases):
    """Run a test with each case of a long table, as one item: a tuple is its arguments, anything else the only one."""
    table = [case if isinstance(case, tuple) else (case,) for case in cases]
    assert table

    def decorate(check):
        def test():
            _each(check, table)

        return test

    return decorate


def _each(check, table):
    for case in table:
        try:
            check(*case)
        except BaseException as failure:
            failure.add_note(f"in the case {case!r:.300}")
            raise


def _explore(once, examples):
    from hypothesis import HealthCheck, given, settings, strategies  # noqa: PLC0415 - the plain run does without

    @settings(
        max_examples=examples, suppress_health_check=list(HealthCheck), deadline=None, database=None, derandomize=True
    )
    @given(strategies.randoms(use_true_random=False))
    def explored(dice):
        once(dice)

    explored()


def dice_itself(dice):
    return dice


def flags(dice):
    return dice.choice([False, True])


def between(least, most):
    return lambda dice: dice.randint(least, most)


def one_of(*choices):
    """Draw one of ``choices``; one that is a strategy draws in turn."""

    def strategy(dice):
        choice = dice.choice(choices)
        return choice(dice) if callable(choice) else choice

    return strategy


def sampled_from(choices):
    """Draw one of ``choices`` as it is, even if it is a function."""
    return lambda dice: dice.choice(choices)


def some(strategy, most, least=0):
    return lambda dice: tuple(strategy(dice) for _ in range(dice.randint(least, most)))


def text_of(alphabet, most, least=0):
    return lambda dice: "".join(dice.choice(alphabet) for _ in range(dice.randint(least, most)))


def builds(kind, *strategies):
    return lambda dice: kind(*(strategy(dice) for strategy in strategies))


def any_text(most, least=0):
    """Draw text of any code points, lone surrogates too: a file name can hold one."""
    planes = (between(0, 0x7F), between(0x80, 0x2FFF), between(0xD700, 0xFFFF), between(0x10000, 0x10FFFF))
    return builds("".join, some(builds(chr, one_of(*planes)), most, least))


names = one_of(one_of(*HOSTILE), text_of(_ODD, 12), "web")
maybe = one_of(None, names)
hashes = text_of("0123456789abcdef", 16, 16)
paths = some(names, 3)
shown_values = some(builds(ShownValue, names, maybe, maybe), 2)
edits = some(builds(Edit, one_of(*get_args(EditOp)), names, paths, shown_values, paths), 2)
holders = some(builds(Holder, names, names, maybe, maybe, paths, edits), 2)
reasons = builds(
    Reason,
    one_of(*get_args(Kind)),
    names,
    names,
    one_of(None, between(-9, 255)),
    one_of(None, one_of(*get_args(Detail))),
    lambda dice: {key: names(dice) for key in ("object", "manager") if flags(dice)},
)


def changes(dice, *, drift=False):
    op = dice.choice(["update", "delete"] if drift else ["create", "update", "replace", "delete", "none"])
    tracking = None if drift else dice.choice(["import", "forget", "move"] if op == "none" else [None, "move"])
    keyed = op in {"update", "replace"}
    keys = paths(dice) if keyed else ()
    return Change(
        address=names(dice),
        type=names(dice),
        name=names(dice),
        op=op,
        changed_keys=keys,
        replace_keys=keys[:1] if op == "replace" else (),
        tracking=tracking,
        previous_address=maybe(dice) if tracking == "move" else None,
        values=shown_values(dice) if keyed else (),
        holders=holders(dice),
        unchecked=not drift and flags(dice),
        edits=edits(dice) if keyed else (),
    )


def rows(dice):
    """Draw a row that a run could give."""
    outcome = dice.choice([None, None, None, "deployed", "in-sync", "moved", "refused", "failed"])
    facts = {"notes": some(names, 2)(dice), "seconds": dice.uniform(0, dice.choice([60, 1e6])), "outcome": outcome}
    if outcome in {None, "refused", "failed"} and dice.randrange(4) == 0:
        return Row(names(dice), names(dice), "preview-failed", reason=reasons(dice), **facts)
    asked = flags(dice)
    broken = reasons(dice) if asked and outcome in {None, "failed"} and flags(dice) else None
    drift = some(lambda dice: changes(dice, drift=True), 2)(dice) if asked and not broken else ()
    found = () if outcome == "in-sync" else some(changes, 4)(dice)
    return Row(
        names(dice),
        names(dice),
        "pending" if found else "drift" if drift else "in-sync",
        hash=None if broken else hashes(dice),
        changes=found,
        drift=drift if asked else None,
        drift_checked=broken is None if asked else None,
        drift_reason=broken,
        reason=reasons(dice) if outcome == "failed" and not broken else None,
        done=tuple(f"applied {name}" for name in some(names, 2)(dice)) if outcome == "deployed" else (),
        **facts,
    )
