import json
import time

import pytest

from sluiceway.model.sides import MISSING, UNKNOWN, Sensitive, Unordered
from sluiceway.values.writing import MAX_BLOCK_LINES
from tests.values.rows import create, object_lines, show, with_values

SHA = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
ARN = "arn:aws:iam::123456789012:role/platform/{}/deploy-from-github"


def policy(action, **layout) -> str:
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": action}]}, **layout)


def rule(port: int, cidr: str = "10.0.0.0/16") -> dict:
    return {"cidr": [cidr], "description": "", "from": port, "groups": [], "protocol": "tcp", "to": port}


def numbered(*replaced: str, count: int = 12) -> str:
    lines = [f"line {number};" for number in range(count)]
    lines[6:7] = replaced
    return "\n".join(lines) + "\n"


CASES = {
    "scalar": (2, 3, ["~ x: 2 → 3"]),
    "type": ("3", 3, ['~ x: "3" → 3']),
    "white space": ("a", "a\n", ['~ x: a → "a\\n"']),
    "looks like a placeholder": ("", "(none)", ['~ x: "" → "(none)"']),
    "added": (MISSING, "::/0", ['+ x: "::/0"']),
    "removed": ({"a": 1}, MISSING, ["- x: {a: 1}"]),
    "null is not set": ({"a": None}, {"a": 1, "b": None}, ["+ x.a: 1"]),
    "null in JSON": ("{}", '{"a": null}', ["+ x.a: null"]),
    "unknown": ("a", UNKNOWN, ["~ x: a → (known after the deploy)"]),
    "equal sides keep their path": (1, 1, ["x"]),
    "long": (
        ARN.format("staging"),
        ARN.format("prod"),
        ["~ x  (staging → prod)", f"  - {ARN.format('staging')}", f"  + {ARN.format('prod')}"],
    ),
    "text": (
        numbered("old;"),
        numbered("new; "),
        [
            *("~ x", "  … 4 unchanged lines", "    line 4;", "    line 5;", "  - old;", "  + new;\\x20"),
            *("    line 7;", "    line 8;", "  … 3 unchanged lines"),
        ],
    ),
    "last line break": ("a\nb", "a\nb\n", ["~ x", "  … the line break at the end is added"]),
    "JSON": (policy("s3:GetObject"), policy("*"), ["~ x.Statement[0].Action: s3:GetObject → *"]),
    "layout": (
        policy("*"),
        policy("*", indent=2, sort_keys=True),
        ["~ x  (only the layout or the order of keys changes)"],
    ),
    "duplicate keys": ('{"a":1,"a":2}', '{"a":3,"a":2}', ['~ x: {"a":1,"a":2} → {"a":3,"a":2}']),
    "YAML": ("a:\n  b: 1\nc: x\n", "c: x\na: {b: '1'}\n", ['~ x.a.b: 1 → "1"']),
    "only a comment": ("# a\nb: 1\n", "# c\nb: 1\n", ["~ x", "  - # a", "  + # c", "    b: 1"]),
    "a comment too": ("# a\nb: 1\n", "# c\nb: 2\n", ["~ x.b: 1 → 2", "~ x  (its comments change too)"]),
    "named items": (
        [{"name": "a", "n": 1}, {"name": "b", "n": 2}],
        [{"name": "c"}, {"name": "b", "n": 3}],
        ["- x[a]: {n: 1}", "+ x[c]: {name: c}", "~ x[b].n: 2 → 3"],
    ),
    "inserted item": (["-a", "-c"], ["-a", "-b", "-c"], ["+ x[1]: -b"]),
    "in place": (["b", "a", "b"], ["a", "a", "a"], ["~ x[0]: b → a", "~ x[2]: b → a"]),
    "order": (["a", "b"], ["b", "a"], ["~ x: [a, b] → [b, a]  (in another order)"]),
    "one rule added to three": (
        Unordered(map(rule, (443, 80, 8080))),
        Unordered([rule(22, "0.0.0.0/0"), *map(rule, (80, 443, 8080))]),
        ["+ x[0]: {cidr: [0.0.0.0/0], from: 22, protocol: tcp, to: 22}"],
    ),
    "one rule changed": (
        Unordered(map(rule, (443, 80))),
        Unordered([rule(80, "0.0.0.0/0"), rule(443)]),
        ["~ x[0].cidr[0]: 10.0.0.0/16 → 0.0.0.0/0  (in {from: 80, protocol: tcp, to: 80})"],
    ),
    "secret changes": (Sensitive("a"), Sensitive("b"), ["~ x: (secret)  (changes)"]),
    "secret that the tool hides": (Sensitive(), Sensitive(), ["~ x: (secret)  (changes)"]),
    "only the mark changes": ("hunter2", Sensitive("hunter2"), ["~ x: (secret)  (does not change)"]),
    "secret beside a change": ({"a": Sensitive("s"), "b": 1}, {"a": Sensitive("s"), "b": 2}, ["~ x.b: 1 → 2"]),
    "unknown secret": ({"a": Sensitive()}, {"a": Sensitive()}, ["~ x.a: (secret)  (may change)"]),
    "checksum": (
        {"checksum/config": SHA},
        {"checksum/config": SHA[::-1]},
        ['~ x["checksum/config"]: (a digest changes)'],
    ),
    "image digest": (MISSING, f"nginx@sha256:{SHA}", [f"+ x: nginx@sha256:{SHA}"]),
    "commit": (MISSING, {"tag": SHA[:40]}, [f"+ x: {{tag: {SHA[:40]}}}"]),
    "binary": ("a\0b", b"a\0c", ["~ x: (binary data, 3 bytes)  (changes)"]),
}


@pytest.mark.parametrize(("before", "after", "expected"), CASES.values(), ids=CASES)
def test_lines_of_a_change(before, after, expected: list[str]) -> None:
    assert show(before, after) == expected


def test_a_create_is_compact_yaml() -> None:
    tree = {
        "labels": {"app": "web"},
        "role": UNKNOWN,
        "policy": policy("*"),
        "script": "set -e\nrun\n",
        "containers": [{"name": "web", "image": "registry.example.com/shop/web:1.30", "args": ["--port", 80]}],
    }
    assert object_lines(with_values(create(tree))) == [
        "labels: {app: web}",
        "role: (known after the deploy)",
        "policy: (JSON)",
        "  Version: 2012-10-17",
        '  Statement: [{Effect: Allow, Action: "*"}]',
        "script: |",
        "  set -e",
        "  run",
        "containers:",
        "  - name: web",
        "    image: registry.example.com/shop/web:1.30",
        "    args: [--port, 80]",
    ]


def test_a_long_create_folds_its_largest_parts() -> None:
    fields = {f"field{number}": {"description": "Some words. " * 9} for number in range(400)}
    lines = object_lines(with_values(create({"schema": fields, "other": fields, "scope": "Cluster"})))
    assert lines[0] == "schema: (folded: 801 lines)"
    assert lines[-1] == "scope: Cluster"
    assert lines[-2].endswith("more items left out")
    assert len(lines) <= MAX_BLOCK_LINES


def nested(depth: int, leaf):
    for _ in range(depth):
        leaf = {"a": leaf}
    return leaf


def many_lines(word: str, size: int) -> str:
    return "".join(f"{word} {number}\n" for number in range(size // 100))


LARGE = {
    "one line": lambda size: ("x" * size + "a" + "x" * size, "x" * size + "b" + "x" * size, "characters cut"),
    "all lines": lambda size: (many_lines("a", size), many_lines("b", size), "left out"),
    "equal lines": lambda size: ("a\nb\n" * (size // 100), "b\nc\na\n" * (size // 100), "left out"),
    "list": lambda size: (list(range(size // 90)), list(range(size, size + size // 90)), "left out"),
    "set": lambda size: (Unordered(range(size // 90)), Unordered(range(size, size + size // 90)), "left out"),
    "deep tree": lambda _: (nested(2000, 1), nested(2000, 2), "folded"),
    "deep JSON": lambda _: ("[" * 5000 + "1" + "]" * 5000, "[" * 5000 + "2" + "]" * 5000, "characters cut"),
    "deep YAML": lambda _: ("a: " + "[" * 5000 + "\nb", "a: " + "[" * 5001 + "\nb", "characters cut"),
    "syntax": lambda size: ("a", '://a:token_ttl=checksum:" --key ' * (size // 32) + "@", "characters cut"),
}


@pytest.mark.parametrize("size", [100_000, pytest.param(1_000_000, marks=pytest.mark.slow)])
@pytest.mark.parametrize("make_case", LARGE.values(), ids=LARGE)
def test_large_value_is_truncated_with_a_notice_in_linear_time(make_case, size: int) -> None:
    before, after, word = make_case(size)
    start = time.process_time()
    text = "\n".join(show(before, after))
    assert time.process_time() - start < size / 100_000
    assert word in text
    assert len(text) < 50_000


def test_a_cut_keeps_the_difference() -> None:
    before, after, _ = LARGE["one line"](10_000)
    _, old, new = show(before, after)
    assert "xax" in old
    assert "xbx" in new


def test_the_only_changed_scalar_of_a_set_is_paired_with_its_replacement() -> None:
    (line,) = show(Unordered(["kept", "old"]), Unordered(["new", "kept"]))
    assert line.endswith(": old → new")
