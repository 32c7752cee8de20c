"""Input for property tests: rows of every kind, with hostile names.

A strategy is a function from a ``random.Random`` to a value. :func:`for_all` feeds it fixed seeds in the plain run,
which is fast and repeatable; under ``-m slow`` Hypothesis drives the generator, tries more inputs and shrinks failures.
"""

from math import ceil
from random import Random
from typing import get_args

import pytest

from sluiceway.model.changes import Change, Edit, EditOp, Holder, ShownValue
from sluiceway.model.effects import Effect, EffectKind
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
_ODD_CHARACTERS = (
    "ab01 -_.:/@#`*[]<>&|~!$%\\\"'\x00\x07\t\r\n\x1b\x85\x9b\xa0\u200b\u2028\u202e\u2066\ufeff\ufffe\ud800\udc80é😀"
)


def for_all(*strategies, examples=20, plain_examples=None):
    """Run a test with one value from each strategy.

    ``-m slow`` runs it on ``examples`` seeds, and on five times as many examples from Hypothesis.
    The plain run has only the first ``plain_examples`` seeds, by default a third.
    """

    def decorate(check):
        def run_once(rng):
            check(*(strategy(rng) for strategy in strategies))

        def run_seeds(count):
            _run_cases(lambda seed: run_once(Random(seed)), [(seed,) for seed in range(count)])  # noqa: S311 - no secret

        @pytest.mark.parametrize("run", ["seeded", pytest.param("hypothesis", marks=pytest.mark.slow)])
        def test(run):
            if run == "hypothesis":
                run_seeds(examples)
                _run_with_hypothesis(run_once, 5 * examples)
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
            _run_cases(check, table)

        return test

    return decorate


def _run_cases(check, table):
    for case in table:
        try:
            check(*case)
        except BaseException as failure:
            failure.add_note(f"in the case {case!r:.300}")
            raise


def _run_with_hypothesis(run_once, examples):
    from hypothesis import HealthCheck, given, settings, strategies  # noqa: PLC0415 - the plain run does without

    @settings(
        max_examples=examples, suppress_health_check=list(HealthCheck), deadline=None, database=None, derandomize=True
    )
    @given(strategies.randoms(use_true_random=False))
    def property_holds(rng):
        run_once(rng)

    property_holds()


def random_generator(rng):
    return rng


def booleans(rng):
    return rng.choice([False, True])


def integers(minimum, maximum):
    return lambda rng: rng.randint(minimum, maximum)


def one_of(*choices):
    """Draw one of ``choices``; one that is a strategy draws in turn."""

    def strategy(rng):
        choice = rng.choice(choices)
        return choice(rng) if callable(choice) else choice

    return strategy


def sampled_from(choices):
    """Draw one of ``choices`` as it is, even if it is a function."""
    return lambda rng: rng.choice(choices)


def tuples_of(strategy, max_size, min_size=0):
    return lambda rng: tuple(strategy(rng) for _ in range(rng.randint(min_size, max_size)))


def text_of(alphabet, max_size, min_size=0):
    return lambda rng: "".join(rng.choice(alphabet) for _ in range(rng.randint(min_size, max_size)))


def builds(factory, *strategies):
    return lambda rng: factory(*(strategy(rng) for strategy in strategies))


def any_text(max_size, min_size=0):
    """Draw text of any code points, lone surrogates too: a file name can contain one."""
    planes = (integers(0, 0x7F), integers(0x80, 0x2FFF), integers(0xD700, 0xFFFF), integers(0x10000, 0x10FFFF))
    return builds("".join, tuples_of(builds(chr, one_of(*planes)), max_size, min_size))


names = one_of(one_of(*HOSTILE), text_of(_ODD_CHARACTERS, 12), "web")
optional_names = one_of(None, names)
hashes = text_of("0123456789abcdef", 16, 16)
paths = tuples_of(names, 3)
shown_values = tuples_of(builds(ShownValue, names, optional_names, optional_names), 2)
edits = tuples_of(builds(Edit, one_of(*get_args(EditOp)), names, paths, shown_values, paths), 2)
holders = tuples_of(builds(Holder, names, names, optional_names, optional_names, paths, edits), 2)
reasons = builds(
    Reason,
    one_of(*get_args(Kind)),
    names,
    names,
    one_of(None, integers(-9, 255)),
    one_of(None, one_of(*get_args(Detail))),
    lambda rng: {key: names(rng) for key in ("object", "manager") if booleans(rng)},
)


def changes(rng, *, drift=False):
    op = rng.choice(["update", "delete"] if drift else ["create", "update", "replace", "delete", "none"])
    tracking = None if drift else rng.choice(["import", "forget", "move"] if op == "none" else [None, "move"])
    has_keys = op in {"update", "replace"}
    keys = paths(rng) if has_keys else ()
    return Change(
        address=names(rng),
        type=names(rng),
        name=names(rng),
        op=op,
        changed_keys=keys,
        replace_keys=keys[:1] if op == "replace" else (),
        tracking=tracking,
        previous_address=optional_names(rng) if tracking == "move" else None,
        values=shown_values(rng) if has_keys else (),
        holders=holders(rng),
        unchecked=not drift and booleans(rng),
        edits=edits(rng) if has_keys else (),
    )


def effects(rng):
    kind = rng.choice(get_args(EffectKind))
    paths = tuples_of(names, 2)(rng) if kind == "overwrite" else ()
    objects = tuples_of(names, 2)(rng) if kind == "delete-claims" else ()
    return Effect(kind, names(rng), names(rng), names(rng), names(rng), paths, objects)


def rows(rng):
    """Draw a row that a run could produce."""
    outcome = rng.choice([None, None, None, "deployed", "in-sync", "moved", "refused", "failed"])
    common_fields = {
        "notes": tuples_of(names, 2)(rng),
        "seconds": rng.uniform(0, rng.choice([60, 1e6])),
        "outcome": outcome,
    }
    if outcome in {None, "refused", "failed"} and rng.randrange(4) == 0:
        return Row(names(rng), names(rng), "preview-failed", reason=reasons(rng), **common_fields)
    checks_drift = booleans(rng)
    drift_reason = reasons(rng) if checks_drift and outcome in {None, "failed"} and booleans(rng) else None
    drift = tuples_of(lambda rng: changes(rng, drift=True), 2)(rng) if checks_drift and not drift_reason else ()
    code_changes = () if outcome == "in-sync" else tuples_of(changes, 4)(rng)
    return Row(
        names(rng),
        names(rng),
        "pending" if code_changes else "drift" if drift else "in-sync",
        hash=None if drift_reason else hashes(rng),
        changes=code_changes,
        effects=tuples_of(effects, 2)(rng) if code_changes else (),
        drift=drift if checks_drift else None,
        drift_checked=drift_reason is None if checks_drift else None,
        drift_reason=drift_reason,
        reason=reasons(rng) if outcome == "failed" and not drift_reason else None,
        done=tuple(f"applied {name}" for name in tuples_of(names, 2)(rng)) if outcome == "deployed" else (),
        **common_fields,
    )
