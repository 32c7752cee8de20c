"""What reaches the job log of errors that quote values.

``quoted/*.txt`` is what the tools wrote: kubectl v1.34.0 and helm v3.18.0 on a 1.34 server, v1.37.1 and v4.3.0 on 1.37.
"""

import json
import time
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.job_log.gaps import LINE_CUT_NOTE, OUTPUT_CUT_NOTE
from sluiceway.job_log.masking import Masker
from sluiceway.processes import Command
from sluiceway.processes.streams import StderrFilter
from tests.adapters.kubernetes.random_trees import seeded_random, seeds, tree

REAL_ERRORS = {
    path.stem: path.read_text(encoding="utf-8") for path in sorted((Path(__file__).parent / "quoted").iterdir())
}


def logged(stderr: str, *known: str) -> str:
    masker = Masker()
    masker.add(known)
    lines = map(StderrFilter(Command(("tool",), Path(), sieve=QuotedValues)), stderr.split("\n"))
    return "\n".join(masker.mask(line) for line in lines if line is not None)


def test_no_value_of_a_real_error_is_logged() -> None:
    for name, text in REAL_ERRORS.items():
        assert "CANARY" in text, name
        assert "CANARY" not in logged(text), name
        assert logged(text).startswith(text[:17]), name


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("jobs.apply-1.34", '"j2" is invalid: spec.template: Invalid value: ***: field is immutable'),
        ("selector.helm-1.37", '"sel" is invalid: spec.selector: Invalid value: ***: field is immutable'),
        ("pods.apply-1.37", '+     "Value": ***\nError from server (Invalid): Pod "q" is invalid'),
        ("pods.helm-1.34", ' && cannot patch "q" with kind Pod'),
        ("fields.diff-1.37", 'Unsupported value: ***: supported values: "Always", "IfNotPresent", "Never"'),
        ("custom.diff-1.34", 'spec.day in body must be of type date: "***"'),
        ("type-lines.helm-1.34", "Invalid value: ***: json: cannot unmarshal string into Go struct field"),
        ("type-lines.diff-1.34", f".args: expected list, got {OUTPUT_CUT_NOTE}"),
    ],
)
def test_field_and_explanation_are_logged(name: str, expected: str) -> None:
    assert expected in logged(REAL_ERRORS[name])


@pytest.mark.parametrize(
    "message",
    [
        'denied the request: [must-have-team] you must provide labels: {"team"}',
        '(container "a" must set securityContext.capabilities.drop=["ALL"])',
        'Warning: metadata.annotations["a"]: use [a-z]{1,3} or ${NAME:x}',
        "wrong type for value; expected map[string]interface {}; got []interface {}",
        'parse error at (a.yaml:1): unexpected {{end}}, unexpected "{" in command',
        "error validating data: [apiVersion not set, kind not set]",
        "* spec: Invalid value: `min` is above `max`\n* spec.a: Invalid value: null: needed",
    ],
)
def test_brackets_without_values_stay(message: str) -> None:
    assert logged(message) == message


@pytest.mark.slow
@pytest.mark.parametrize(
    "value",
    [
        'v1.LabelSelector{MatchLabels:map[string]string{"a":"}CANARY"}, MatchExpressions:[]v1.Requirement(nil)}',
        '[]string{"a", "CANARY"}',
        'map[string]interface {}{"a":[]interface {}{"CANARY"}}',
        "{Name:a Value:CANARY}",
        "[a CANARY]",
        "[a, CANARY]",
        "[{a CANARY}]",
        '[1,"CANARY"]',
        '[true,"CANARY"]',
        '[{"op":"add","path":"/a","value":"CANARY"}]',
        'core.PodSpec{\n- \tValue: "CANARY",\n  }',
    ],
)
@pytest.mark.parametrize("before", ["spec: Invalid value: ", "denied the request: not "])
def test_go_and_json_values_are_cut(before: str, value: str) -> None:
    assert "CANARY" not in logged(f"{before}{value}: why")


def test_error_after_a_multiline_warning_is_logged() -> None:
    warning = "coalesce.go:301: warning: destination for a.b is a table. Ignoring non-table value ("
    message = f"{warning}CANARY\nError: CANARY (a)\nCANARY)\nError: why"
    assert logged(message) == f"{warning}{LINE_CUT_NOTE}\nError: why"


@pytest.mark.parametrize("known", ['CANARY {"a":1} CANARY', "CANARY&{x", "Invalid value"])
def test_gaps_and_known_secrets_are_both_masked(known: str) -> None:
    assert "CANARY" not in logged(f'a: Invalid value: "CANARY": {known}', known)


@pytest.mark.slow
@seeds
def test_exactly_the_refused_value_is_cut(seed: int) -> None:
    rng = seeded_random(seed)

    def text() -> str:
        return "".join(rng.choices([*"{}[]()\"'\\\n:, ", "CANARY", "\nError: "], k=rng.randrange(7)))

    def leaf() -> Any:
        return rng.choice([f"{text()}CANARY", f"{text()}CANARY", rng.randint(-99, 10**9), True, False])

    for _ in range(150):
        value = tree(rng, leaf, [text(), text(), text()], depth=2)
        message = f"spec: Invalid value: {json.dumps(value, separators=(',', ':'))}: why"
        assert logged(message) == "spec: Invalid value: ***: why", message
        assert "CANARY" not in logged(f'level=WARN msg="failed" error={json.dumps(message)}'), message
        for indent in (None, 2):
            assert "CANARY" not in logged(f"denied: {json.dumps([value], indent=indent)}"), message


@pytest.mark.slow
@pytest.mark.parametrize("piece", ["[", "{", '{"', "[a ", " ", "\\", 'Invalid value: "aaaa"', "aa{1}", '"['])
def test_a_long_line_takes_linear_time(piece: str) -> None:
    began = time.process_time()
    logged(piece * (100_000 // len(piece)))
    assert time.process_time() - began < 5


def test_repetition_of_a_long_refused_value_is_left_out() -> None:
    value = "hide" * 500

    assert "hide" not in logged(f'Invalid value: "{value}": {value} is too long')
