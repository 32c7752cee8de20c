import json
import random
import time

import pytest

from sluiceway.adapters.opentofu.code.hcl import Block, Quoted, parse

TEXTS = ["", "a b", "}", "{", '"', "\\", "# no", "/* no", "é\n", "<<EOT", "$", "= x"]
COMMENTS = ["", ' # } "', " // {", ' /* " \n } */']
PIECES = ['"', "${", "}", "{", "<<A\n", "A\n", "/*", "=", "a", "\n", "\\", "(", "]", "$${", "%{", "#", "\\u12"]


def written(chance, depth=0):
    """Return a random body, and its text."""
    body, lines = Block(), []
    for number in range(chance.randrange(4)):
        text = chance.choice(TEXTS)
        if depth < 3 and chance.random() < 0.4:
            inner, inside = written(chance, depth + 1)
            body.blocks.append(Block("block", (text,), inner.attributes, inner.blocks))
            lines.append(f"block {json.dumps(text)} {{\n{inside}\n}}")
        elif chance.random() < 0.5:
            body.attributes[f"a-{number}"] = ("f", "(", "{", "k", "=", text, "}", ")")
            lines.append(f"a-{number} = f({{\n k = {json.dumps(text)}\n}})")
        else:
            body.attributes[f"b{number}"] = (f"{text}\n",)
            lines.append(f"b{number} = <<-END\n{text}\n  END\n")
    return body, "\n".join(line + chance.choice(COMMENTS) for line in lines)


def test_what_is_written_is_read_back():
    chance = random.Random(1)  # noqa: S311 - seeded
    for _ in range(200):
        body, text = written(chance)
        assert parse(text) == body, text


def test_any_text_gives_an_outline():
    chance = random.Random(2)  # noqa: S311 - seeded
    for _ in range(500):
        assert parse("first = 1\n" + "".join(chance.choices(PIECES, k=12))).attributes["first"] == ("1",)


def test_an_interpolation_may_hold_quotes_and_braces():
    body = parse('a = "x${f("}", {k = "\\""})}y"\r\nb { c = true }\r\n')
    assert body.attributes == {"a": ('x${f("}", {k = """})}y',)}
    assert isinstance(body.attributes["a"][0], Quoted)
    assert body.blocks_of_type("b")[0].text("c") == "true"


@pytest.mark.slow
@pytest.mark.parametrize("piece", [*PIECES, '"${', "a {\n", '"${<<A\n', "<<a"])
def test_time_is_linear(piece):
    began = time.process_time()
    assert list(parse(f"a = 1\n{piece * 200_000}").all_attributes())
    assert time.process_time() - began < 5
