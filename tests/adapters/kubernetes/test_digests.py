import json
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.digests import (
    NO_KEY,
    SealInput,
    cluster_digest,
    equivalent_seals,
    seal_objects,
    seal_without_values,
)
from sluiceway.model.changes import Change
from tests.adapters.kubernetes import random_trees
from tests.fakes import FakeRunner, stack
from tests.strategies import any_text, for_all, integers, one_of


def cluster(path: str, context: str | None = None, server: str | None = None, **environment: str) -> str:
    workplace = Workplace(stack(path), Path("/repo"), FakeRunner(), Path(), environment=environment)
    return cluster_digest(workplace, context, server)


def test_cluster_digest_depends_on_kubeconfig_and_context() -> None:
    assert cluster("a", HOME="/me", OTHER="1") == cluster("b", KUBECONFIG="/me/.kube/config")
    assert cluster("a", "staging") != cluster("a", "production")
    assert cluster("a", server="https://one.test") != cluster("a", server="https://two.test")
    assert cluster("a", KUBECONFIG="/one") != cluster("a", KUBECONFIG="/two")
    assert cluster("a", KUBECONFIG="own") != cluster("b", KUBECONFIG="own")


def test_cluster_digest_depends_on_the_server() -> None:
    workplace = Workplace(stack("a"), Path("/repo"), FakeRunner(), Path())
    assert cluster_digest(workplace, None, "https://one.test") != cluster_digest(workplace, None, "https://two.test")


KEY = "6f0c2a3e-1111-4222-8333-444455556666"


def digest(tree: Any, key: str = KEY, **fields: Any) -> str:
    digests = seal_objects(key, [SealInput("A/a", tree, **fields)]).digests
    assert digests is not None
    return digests["A/a"]


def read(text: str) -> Any:
    return goyaml.load(text)


def test_no_key_gives_no_digest_and_an_explanation() -> None:
    assert seal_objects("", [SealInput("A/a", {"k": "v"})]) is NO_KEY
    assert NO_KEY.digests is None
    assert "kube-root-ca.crt" in NO_KEY.why


def test_digest_depends_on_value_and_key() -> None:
    assert digest({"k": "two"}) != digest({"k": "three"})
    assert digest({"k": "two"}) != digest({"k": "two"}, key="other")


def test_digest_ignores_comments_key_order_and_spelling() -> None:
    first = read("a: 1\nb: {c: yes, d: 'x'}\ne: 1.50\n")
    second = read("# why\r\nb:\r\n  d: x\r\n  c: true\r\ne: 1.5\r\na: 0x1\r\n")
    assert digest(first) == digest(second)


def test_digest_depends_on_types() -> None:
    written = ["1", "'1'", "1.5", "'1.5'", "true", "'true'", "null", "''", "{}", "[]", "[null]", "1e3", "'1e3'"]
    assert len({digest(read(f"a: {text}")) for text in written}) == len(written)


def trees(rng):
    leaves = one_of(None, True, False, 0, 1, "", "1", integers(-(2**70), 2**70), any_text(3))
    return random_trees.tree(rng, lambda: leaves(rng), ["", "a", "b"])


@for_all(trees, trees, examples=100)
def test_digests_are_equal_only_for_equal_trees(first: Any, second: Any) -> None:
    is_equal = json.dumps(first, sort_keys=True) == json.dumps(second, sort_keys=True)
    assert (digest(first) == digest(second)) is is_equal


@pytest.mark.slow
def test_secret_digest_depends_on_its_salt() -> None:
    password = {"kind": "Secret", "data": {"p": "aHVudGVyMg=="}}
    assert digest(password, is_secret=True) != digest(password)
    assert digest(password, is_secret=True, salt="its uid") != digest(password, is_secret=True, salt="another")


def test_secret_digest_depends_on_the_other_secrets() -> None:
    def digest_of_first(second: str) -> str:
        secrets = [
            SealInput("Secret/a", {"p": "1"}, is_secret=True),
            SealInput("Secret/b", {"p": second}, is_secret=True),
        ]
        return (seal_objects(KEY, secrets).digests or {})["Secret/a"]

    assert digest_of_first("2") != digest_of_first("3")


def test_seal_is_accepted_only_on_its_cluster_or_if_untied() -> None:
    objects, changes = [SealInput("A/a", {"k": "v"})], [Change("A/a", "A", "a", "create")]
    for user_key in ("", "k" * 32):
        accepted = {seals.over(changes) for seals in equivalent_seals(user_key, ["here", "default"], objects)}
        for uid in ("here", "default", "", "elsewhere"):
            for seals in (seal_objects(uid, objects, user_key), seal_without_values(uid, "why")):
                assert (seals.over(changes) in accepted, seals.tied) == (uid != "elsewhere", uid != "")
        assert seal_objects("here", [SealInput("A/a", {"k": "other"})], user_key).over(changes) not in accepted
    assert seal_objects("here", objects, "k" * 32) != seal_objects("here", objects)
