import json
from pathlib import Path
from typing import Any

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
from tests.strategies import any_text, between, for_all, one_of


def cluster(path: str, context: str | None = None, **environment: str) -> str:
    return cluster_digest(Workplace(stack(path), Path("/repo"), FakeRunner(), Path(), environment=environment), context)


def test_a_cluster_is_told_by_kubeconfig_and_context() -> None:
    assert cluster("a", HOME="/me", OTHER="1") == cluster("b", KUBECONFIG="/me/.kube/config")
    assert cluster("a", "staging") != cluster("a", "production")
    assert cluster("a", KUBECONFIG="/one") != cluster("a", KUBECONFIG="/two")
    assert cluster("a", KUBECONFIG="own") != cluster("b", KUBECONFIG="own")


KEY = "6f0c2a3e-1111-4222-8333-444455556666"


def digest(tree: Any, key: str = KEY, **more: Any) -> str:
    digests = seal_objects(key, [SealInput("A/a", tree, **more)]).digests
    assert digests is not None
    return digests["A/a"]


def read(text: str) -> Any:
    return goyaml.load(text)


def test_without_a_key_there_is_no_digest_and_the_row_says_why() -> None:
    assert seal_objects("", [SealInput("A/a", {"k": "v"})]) is NO_KEY
    assert NO_KEY.digests is None
    assert "kube-root-ca.crt" in NO_KEY.why


def test_another_value_is_another_digest_and_another_key_too() -> None:
    assert digest({"k": "two"}) != digest({"k": "three"})
    assert digest({"k": "two"}) != digest({"k": "two"}, key="other")


def test_a_comment_the_order_of_keys_and_the_way_a_value_is_written_move_nothing() -> None:
    one = read("a: 1\nb: {c: yes, d: 'x'}\ne: 1.50\n")
    other = read("# why\r\nb:\r\n  d: x\r\n  c: true\r\ne: 1.5\r\na: 0x1\r\n")
    assert digest(one) == digest(other)


def test_types_are_values_too() -> None:
    written = ["1", "'1'", "1.5", "'1.5'", "true", "'true'", "null", "''", "{}", "[]", "[null]", "1e3", "'1e3'"]
    assert len({digest(read(f"a: {text}")) for text in written}) == len(written)


def trees(dice):
    leaves = one_of(None, True, False, 0, 1, "", "1", between(-(2**70), 2**70), any_text(3))
    return random_trees.tree(dice, lambda: leaves(dice), ["", "a", "b"])


@for_all(trees, trees, examples=100)
def test_two_trees_have_one_digest_only_where_they_are_the_same(one: Any, other: Any) -> None:
    same = json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)
    assert (digest(one) == digest(other)) is same


def test_a_secret_is_sealed_with_what_only_its_readers_know() -> None:
    password = {"kind": "Secret", "data": {"p": "aHVudGVyMg=="}}
    assert digest(password, is_secret=True) != digest(password)
    assert digest(password, is_secret=True, salt="its uid") != digest(password, is_secret=True, salt="another")


def test_all_secrets_of_a_row_have_to_be_guessed_at_once() -> None:
    def first(second: str) -> str:
        both = [SealInput("Secret/a", {"p": "1"}, is_secret=True), SealInput("Secret/b", {"p": second}, is_secret=True)]
        return (seal_objects(KEY, both).digests or {})["Secret/a"]

    assert first("2") != first("3")


def test_a_seal_is_accepted_only_on_its_own_cluster_or_if_it_is_tied_to_none() -> None:
    objects, changes = [SealInput("A/a", {"k": "v"})], [Change("A/a", "A", "a", "create")]
    for own_key in ("", "k" * 32):
        accepted = {seals.over(changes) for seals in equivalent_seals(own_key, ["here", "default"], objects)}
        for uid in ("here", "default", "", "elsewhere"):
            for seals in (seal_objects(uid, objects, own_key), seal_without_values(uid, "why")):
                assert (seals.over(changes) in accepted, seals.tied) == (uid != "elsewhere", uid != "")
        assert seal_objects("here", [SealInput("A/a", {"k": "other"})], own_key).over(changes) not in accepted
    assert seal_objects("here", objects, "k" * 32) != seal_objects("here", objects)
