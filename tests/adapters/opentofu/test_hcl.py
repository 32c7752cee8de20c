import json
import random
import time

import pytest

from sluiceway.adapters.opentofu.code.hcl import Block, Quoted, parse

STRINGS = ["", "a b", "}", "{", '"', "\\", "# no", "/* no", "é\n", "<<EOT", "$", "= x"]
COMMENTS = ["", ' # } "', " // {", ' /* " \n } */']
PIECES = ['"', "${", "}", "{", "<<A\n", "A\n", "/*", "=", "a", "\n", "\\", "(", "]", "$${", "%{", "#", "\\u12"]


def random_body(rng, depth=0):
    """Return a random body, and its text."""
    body, lines = Block(), []
    for number in range(rng.randrange(4)):
        text = rng.choice(STRINGS)
        if depth < 3 and rng.random() < 0.4:
            inner, inner_text = random_body(rng, depth + 1)
            body.blocks.append(Block("block", (text,), inner.attributes, inner.blocks))
            lines.append(f"block {json.dumps(text)} {{\n{inner_text}\n}}")
        elif rng.random() < 0.5:
            body.attributes[f"a-{number}"] = ("f", "(", "{", "k", "=", text, "}", ")")
            lines.append(f"a-{number} = f({{\n k = {json.dumps(text)}\n}})")
        else:
            body.attributes[f"b{number}"] = (f"{text}\n",)
            lines.append(f"b{number} = <<-END\n{text}\n  END\n")
    return body, "\n".join(line + rng.choice(COMMENTS) for line in lines)


def test_generated_code_parses_to_its_outline():
    rng = random.Random(1)  # noqa: S311 - seeded
    for _ in range(200):
        body, text = random_body(rng)
        assert parse(text) == body, text


def test_any_text_gives_an_outline():
    rng = random.Random(2)  # noqa: S311 - seeded
    for _ in range(500):
        assert parse("first = 1\n" + "".join(rng.choices(PIECES, k=12))).attributes["first"] == ("1",)


def test_interpolation_may_contain_quotes_and_braces():
    body = parse('a = "x${f("}", {k = "\\""})}y"\r\nb { c = true }\r\n')
    assert body.attributes == {"a": ('x${f("}", {k = """})}y',)}
    assert isinstance(body.attributes["a"][0], Quoted)
    assert body.blocks_of_type("b")[0].text("c") == "true"


@pytest.mark.slow
@pytest.mark.parametrize("piece", [*PIECES, '"${', "a {\n", '"${<<A\n', "<<a"])
def test_time_is_linear(piece):
    start = time.process_time()
    assert list(parse(f"a = 1\n{piece * 200_000}").all_attributes())
    assert time.process_time() - start < 5
