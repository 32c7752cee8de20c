"""Code has the same digest in another layout, and another digest if it means something else."""

import random
import time

import pytest

from sluiceway.adapters.opentofu.code.digests import module_digest
from sluiceway.adapters.opentofu.code.lexer import scan
from sluiceway.adapters.opentofu.code.modules import Module
from tests.adapters.opentofu.test_hcl import PIECES


@pytest.fixture
def digest(tmp_path_factory):
    def digest_files(files):
        directory = tmp_path_factory.mktemp("module")
        for name, text in ({"main.tf": files} if isinstance(files, str) else files).items():
            (directory / name).write_bytes(text.encode())
        return module_digest(Module(directory, (".tf", ".tf.json")))

    return digest_files


def local(expression):
    return f"locals {{\n  a = {expression}\n}}\n"


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (local('"$${var.x}"'), local('"${var.x}"')),
        (local('"%%{ if a }"'), local('"%{ if a }"')),
        (local('"a # b"'), local('"a # c"')),
        (local('"${"}"} /* b */"'), local('"${"}"} /* c */"')),
        (local("<<A\n${\nA\n}\n# b\nA"), local("<<A\n${\nA\n}\n# c\nA")),
        (local("<<A\n\x1cA\n# b\nA"), local("<<A\n\x1cA\n# c\nA")),
        (local("<<A\n b\nA"), local("<<-A\n b\nA")),
        (local("<<A\nb\nA"), local("<<A\r\nb\r\nA")),
        (local("{ a = 1\n -2 - 3 = 0 }"), local("{ a = 1 - 2\n -3 = 0 }")),
        (local('{ k = 1, "k" = 2 }'), local('{ "k" = 2, k = 1 }')),
        (local("{ k = 1, k = 2 }"), local("{ k = 2, k = 1 }")),
        (local("[1, 2]"), local("[2, 1]")),
        (local("[[1], 2]"), local("[[1, 2]]")),
        (local('"1"'), local("1")),
        (local("try(1.5, 2)"), local("try(1 .5, 2)")),
        ('r "a" {\n p "x" {}\n p "y" {}\n}', 'r "a" {\n p "y" {}\n p "x" {}\n}'),
        ('r "a" {\n p {\n q {}\n }\n}', 'r "a" {\n p {}\n q {}\n}'),
        ("not a block # b", "not a block # c"),
        ({"main.tf": local(1), "override.tf": local(2)}, {"main.tf": local(2), "override.tf": local(1)}),
        ({"a_override.tf": local(1), "override.tf": local(2)}, {"a_override.tf": local(2), "override.tf": local(1)}),
        ({"a.tf.json": '[{"locals": {"a": 1}}]'}, {"a.tf.json": '[{"locals": {"a": "1"}}]'}),
        ({"a.tf.json": '{"locals": {"a": 1}, "locals": {}}'}, {"a.tf.json": '{"locals": {"a": 2}, "locals": {}}'}),
        ({"a.tf.json": "[" * 100_000}, {"a.tf.json": "[" * 100_001}),
    ],
    ids=lambda code: ascii(code)[:40],
)
def test_different_meaning_changes_the_digest(digest, first, second):
    assert digest(first) != digest(second)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (local("1-2"), local("1 - /* b */ 2 # c")),
        (local('"${ f( a,b ) }"'), local('"${f(a, b)}"')),
        (local("{ a = 1, b = [1, 2] }"), local("{\n b = [\n1,\n2,\n]\n a = 1\n}")),
        (local("{ for k in a : k => 1 }"), local("{\n for k in a :\n k => 1\n}")),
        (local(1), "\ufeff" + local(1).replace("\n", "\r\n")),
        ('a "x" {\n b = 1\n c = 2\n}\nd {}', {"d.tf": "d {\n}\n", "a.tf": "a x {\n c = 2\n b = 1\n}"}),
        ({"a.tf.json": '{"locals":{"a":1}}'}, {"b.tf.json": '{\n  "locals": {"a": 1}\n}\n'}),
    ],
    ids=lambda code: ascii(code)[:40],
)
def test_layout_does_not_change_the_digest(digest, first, second):
    assert digest(first) == digest(second)


@pytest.mark.slow
def test_the_lexer_drops_nothing_but_blanks_and_comments():
    rng = random.Random(3)  # noqa: S311 - seeded
    for _ in range(2000):
        text = "".join(rng.choices([*PIECES, " ", "*/", "1.", "é", "\r"], k=12))
        offset = 0
        for token, end in scan(text):
            dropped = text[offset : end - len(token.text)].lstrip(" \r")
            assert token.text
            assert text.endswith(token.text, 0, end)
            assert not dropped or dropped.startswith(("#", "//", "/*")), text
            offset = end


@pytest.mark.slow
@pytest.mark.parametrize("piece", ['"${', "[", "{a=", "a.b,", '"a",'])
def test_time_is_linear(digest, piece):
    start = time.process_time()
    assert digest(local(piece * 100_000))
    assert time.process_time() - start < 10
