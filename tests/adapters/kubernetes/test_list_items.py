"""Matching list items, above all ports that omit their protocol and items with equal keys."""

from sluiceway.adapters.kubernetes.list_items import (
    WHOLE_ITEM,
    find_same_item,
    find_with_omitted_keys,
    has_duplicate_patch_keys,
    has_keys,
    item_key,
    locate_keys,
    match_by_unique_fields,
    pair_by_keys,
)

PORT_KEYS = ["port", "protocol"]
TCP = {"port": 53, "protocol": "TCP"}
UDP = {"port": 53, "protocol": "UDP"}
NO_PROTOCOL = {"port": 53}


def test_has_keys_ignores_order_but_not_types() -> None:
    item = {"port": 80, "protocol": "TCP", "more": 1}
    assert has_keys(item, {"protocol": "TCP", "port": 80})
    assert not has_keys(item, {"port": "80"})
    assert not has_keys(item, {"port": True})
    assert not has_keys("text", {"port": 80})


def test_port_without_a_protocol_matches_tcp() -> None:
    tcp_key, udp_key = item_key(TCP, PORT_KEYS), item_key(UDP, PORT_KEYS)
    assert locate_keys([NO_PROTOCOL], [udp_key, tcp_key]) == {tcp_key: 0}
    assert list(pair_by_keys([NO_PROTOCOL], [UDP, TCP], PORT_KEYS)) == [1]
    assert find_same_item(NO_PROTOCOL, [UDP, TCP], PORT_KEYS) is TCP
    assert find_with_omitted_keys([NO_PROTOCOL], TCP) == 0
    assert find_with_omitted_keys([NO_PROTOCOL], UDP) is None


def test_omitted_key_with_an_unknown_default_matches_any_value() -> None:
    assert find_with_omitted_keys([{"name": "b"}, {"name": "a"}], {"name": "a", "zone": ["x"]}) == 1


def test_items_with_equal_keys_pair_up_in_order() -> None:
    assert list(pair_by_keys(["a", "a", "a"], ["b", "a", "a"], [WHOLE_ITEM])) == [1, 2, 3]


def test_field_with_duplicate_values_does_not_identify_items() -> None:
    mounts = [{"name": "data", "mountPath": "/a"}, {"name": "data", "mountPath": "/b"}]
    assert match_by_unique_fields(mounts, mounts[::-1]) == ([1, 0], ["mountPath"])


def test_client_side_patch_confuses_ports_that_differ_only_in_protocol() -> None:
    assert has_duplicate_patch_keys([TCP, UDP], ("spec", "ports"))
    assert not has_duplicate_patch_keys([TCP, {"port": 80}], ("spec", "ports"))
