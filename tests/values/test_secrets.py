import json
from base64 import b64encode, encodebytes
from urllib.parse import quote

import pytest
import yaml

from sluiceway.job_log.masking import HiddenValue, Masker, MaybeSecret
from sluiceway.model.paths import ItemName
from sluiceway.model.sides import MISSING, UNKNOWN, FieldSides, Sensitive, Unordered
from sluiceway.values.names import is_secret_name
from tests.strategies import builds, for_all, one_of, sampled_from, text_of, tuples_of
from tests.values.rows import create, object_lines, render_all, show, update, with_values

SECRET = "Zq7-hunter"  # noqa: S105 - a canary
OLD = "Yx3-former"
PEM = f"-----BEGIN RSA PRIVATE KEY-----\n{SECRET}\n-----END RSA PRIVATE KEY-----\n"


def encode(text: str) -> str:
    return b64encode(text.encode()).decode()


def assert_hidden(row, *secrets: str) -> None:
    for name, text in render_all(row).items():
        for secret in secrets:
            assert secret not in text, name


def test_names() -> None:
    matching = (
        "password DB_PASSWORD PGPASSWORD apiKey api_token clientSecret private_key SECRET_KEY_BASE db.pass secret_id "
        "existingDbPassword maxMindLicenseKey HTTP_PROXY_PASS SECRETVALUE privkey jwtKey bindpw"
    )
    other = (
        "secretName automountServiceAccountToken_path existingSecret imagePullSecrets token_ttl passwordFile key "
        "tokenizer bypass proxy_pass secretKeyRef kms_key_id token.actions.example.com:sub secret_arn"
    )
    assert [name for name in matching.split() if not is_secret_name(name)] == []
    assert [name for name in other.split() if is_secret_name(name)] == []


GUESSED = [
    {"password": SECRET},
    {"tokens": [SECRET]},
    {"passwords": {"alice": SECRET}},
    [{"name": "DB_PASSWORD", "value": SECRET}],
    [{"ParameterKey": "ApiToken", "ParameterValue": SECRET}],
    ["--password", SECRET],
    [f"--db-password={SECRET}"],
    f"run --token {SECRET} --verbose",
    f"postgres://app:{SECRET}@db/shop",
    f"postgres://app:a/b#c@{SECRET}@db/shop",
    f"https://{SECRET}@example.com/repo",
    f"https://example.com/?a=1&token={SECRET}",
    f"Server=db;Password=a {SECRET};Port=1",
    f"app:{SECRET}@tcp(db:3306)/shop",
    f"curl -H 'Authorization: Bearer {SECRET}'",
    f"Bearer sk-{SECRET}",
    f"[db]\npassword = a {SECRET}\n",
    f"A=1\nexport API_KEY='a\n{SECRET}'\n",
    f"port 6379\nrequirepass {SECRET}\n",
    f"<db><password>{SECRET}</password></db>",
    f"db:\n  password: {SECRET}\n",
    f"---\na: 1\n---\npassword: |\n  a\n  {SECRET}\n",
    f"---\na: 1\n---\n- name: TOKEN\n  value: {SECRET}\n",
    json.dumps({"inner": json.dumps({"secret": SECRET})}),
    f'{{"a": 1, "a": 2, "token": "{SECRET}"}}',
    f"curl -u admin:{SECRET} https://example.com",
    f"curl -H 'Authorization: token {SECRET}'",
    f"mysql -uroot -p{SECRET} shop",
    f"jdbc:oracle:thin:app/{SECRET}@db",
    f"machine example.com login me password {SECRET}",
    f"user:me password:{SECRET}",
    f'password = """\n{SECRET}\n"""\n',
    f'run tokens=["a", "{SECRET}"]',
    f"FROM a\nENV DB_PASSWORD {SECRET}\n",
    f"define('DB_PASSWORD', '{SECRET}');",
    f"a: &a 1\npasswords:\n  alice: a-b-c\n  bob: '{SECRET}'\n",
    f"a: &a 1\ntokens:\n- {SECRET}\n",
    f"a: &a 1\npassword:\n  {SECRET}\n",
    "admin:{SHA}hunter5Mm5Pz8GgiULbPgzG37mj9g=",
    PEM,
    f"before\n{PEM}after\n",
    {"kubectl.kubernetes.io/last-applied-configuration": SECRET},
]


@pytest.mark.parametrize("value", GUESSED, ids=range(len(GUESSED)))
def test_likely_secret_is_hidden_on_both_sides(value) -> None:
    changes = (
        create({"x": value}),
        update(FieldSides(("x",), value, "plain")),
        update(FieldSides(("x",), "plain\ntext", value), address="thing.b"),
    )
    for change in changes:
        assert "hunter" not in repr(with_values(change))


def test_likely_secret_is_hidden_in_base64() -> None:
    assert show(MISSING, {"auth": encode(f"user:{SECRET}")}) == ["+ x: {auth: (secret)}"]
    assert show(MISSING, encode(PEM)) == ["+ x: (secret)"]
    assert show(MISSING, encode(f"#!/bin/sh\nPASSWORD={SECRET}\n")) == ["+ x: (secret)"]


@pytest.mark.parametrize(
    "value",
    [
        {"automountServiceAccountToken": True, "token": 3600, "password": "", "useToken": "false"},
        {"secret": {"secretName": "web-tls", "items": [{"key": "tls.key", "path": "key"}]}},
        {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}},
        {"password": "$(DB_PASSWORD)", "url": "postgres://app:$(DB_PASSWORD)@db", "http_tokens": "required"},
        ["ssh://git@example.com/repo", "oci://registry:5000/web@sha256:0", "arn:aws:secretsmanager:a:1:secret:db"],
        "server_tokens off;\nproxy_pass http://web;\n",
        {"auth": {"database": "shop"}, "MAX_TOKENS": "4096", "url": "postgres://app@db:5432?user=a@b"},
        {"secretKeys": {"userPasswordKey": "password"}, "extraSecretMounts": [{"subPath": "web"}]},
        {"secretKey": "password", "remoteRef": {"key": "prod/db", "property": "password"}},
        "a: &a 1\nsecret:\n  secretName: web\n  defaultMode: 420\ntokens:\nnext: b\n",
        "mysql -uroot -p$DB_PASSWORD --port 1; mkdir -pv a",
        "an ordinary value",
    ],
)
def test_ordinary_value_is_shown(value) -> None:
    lines = show(MISSING, value, known=[MaybeSecret("an ordinary value"), "false"])
    assert "(secret)" not in "".join(lines)


def test_the_name_may_be_in_the_path_or_in_the_key() -> None:
    by_path = FieldSides(("env", ItemName("DB_PASSWORD"), "value"), OLD, SECRET)
    by_key = FieldSides(("value",), OLD + "2", SECRET + "2", key="token")
    image = FieldSides(("containers", ItemName("token"), "image"), "a:1", "a:2")
    assert object_lines(with_values(update(by_path, by_key, image))) == [
        "~ env[DB_PASSWORD].value: (secret)  (changes)",
        "~ value: (secret)  (changes)",
        "~ containers[token].image: a:1 → a:2",
    ]


def test_a_known_secret_is_replaced_inside_a_text() -> None:
    assert show(MISSING, f"a {SECRET} b", known=[SECRET]) == ["+ x: a (secret) b"]
    assert show(MISSING, f"a {SECRET} b", known=[HiddenValue(SECRET)]) == ["+ x: a (secret) b"]
    assert show(MISSING, 123456, known=["123456"]) == ["+ x: (secret)"]
    assert show(MISSING, {f"user-{SECRET}": 1}, known=[SECRET]) == ["+ x: {user-***: 1}"]
    assert show([], [{"name": SECRET}], known=[SECRET]) == ["+ x[0]: {name: (secret)}"]


def test_a_short_secret_is_hidden_as_a_word() -> None:
    assert show(MISSING, ["k9z", "pin=k9z", "ak9z", encode("k9z"), 1], known=["k9z", "1"]) == [
        "+ x: [(secret), pin=(secret), ak9z, (secret), 1]"
    ]


def test_a_known_secret_is_found_across_lines_and_is_not_parsed() -> None:
    phrase = "correct horse battery staple"
    assert "horse" not in "".join(show("a\nb\n", "say correct horse\n  battery staple\nend\n", known=[phrase]))
    wrapped = encodebytes(("x" * 50 + SECRET + "y" * 50).encode()).decode()
    assert show(MISSING, wrapped, known=[SECRET]) == ["+ x: (secret)"]
    key_file = json.dumps({"id": SECRET, "zone": "a"}, indent=2)
    assert "hunter" not in "".join(show(MISSING, key_file, known=[key_file]))


YESTERDAY = {
    "the new one is known": (OLD, SECRET),
    "the new one holds it": (f"login {OLD} now", f"login {SECRET} now"),
    "the old one holds it": (f"{OLD} {SECRET}", "plain"),
    "a line": (f"a\nuse {OLD}\nb\n", f"a\nuse {SECRET}\nb\n"),
    "another line": (f"use {OLD}\nb\n", f"use none\nb\n{SECRET}\n"),
    "a document": (json.dumps({"a": OLD, "b": 1}), json.dumps({"a": "none", "b": SECRET})),
    "a variable": (f"login {OLD}", "login $(LOGIN)"),
    "a reference": ({"value": OLD}, {"valueFrom": {"secretKeyRef": {"name": "db"}}}),
    "a key": (json.dumps({OLD: 1}), json.dumps({SECRET: 1})),
    "the name of an item": ([{"name": OLD}, {"name": "a"}], [{"name": "a"}, {"name": SECRET}]),
    "an item that shifts": (["-a", OLD, "-b"], ["-a", "plain", "-b", SECRET]),
    "an item of a set": (Unordered([OLD, "a", "b"]), Unordered([SECRET, "c"])),
}


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after"), YESTERDAY.values(), ids=YESTERDAY)
def test_the_secret_of_yesterday_is_hidden(before, after) -> None:
    assert_hidden(with_values(update(FieldSides(("x",), before, after)), known=[SECRET]), OLD, SECRET)


def test_a_long_number_may_be_the_secret_of_yesterday() -> None:
    before, after = "pin: 91827364\nport: 8080\n", f"code: {SECRET}\nport: 80\n"
    assert show(before, after, known=[SECRET]) == ["- x.pin: (hidden)", "~ x.port: 8080 → 80", "+ x.code: (secret)"]


@pytest.mark.parametrize(
    ("before", "after"),
    [(OLD, MISSING), (OLD, UNKNOWN), (OLD, ""), ({"a": [OLD]}, {}), (f"a\nuse {OLD}\nb\n", "a\nb\n")],
)
def test_a_removed_string_is_hidden_only_in_a_stack_with_secrets(before, after) -> None:
    # The job may know the secrets of other stacks.
    assert OLD in "".join(show(before, after, known=[SECRET], inputs=[{"color": "red"}]))
    for secret_input in (Sensitive(), {"password": "other-one"}, {"dsn": SECRET}):
        row = with_values(update(FieldSides(("x",), before, after)), known=[SECRET], inputs=[secret_input])
        assert_hidden(row, OLD)
        assert row.notes == ("(hidden) is an old value that may have been a secret.",)


def test_a_removed_permission_network_or_limit_is_no_secret() -> None:
    rule = {"resources": ["leases"], "verbs": ["get", OLD], "to": "10.0.0.0/8", "cpu": "100m", "note": "leases"}
    assert show([rule], [], inputs=[Sensitive()]) == [
        "- x[0]: {resources: [leases], verbs: [get, (hidden)], to: 10.0.0.0/8, cpu: 100m, note: (hidden)}"
    ]
    assert show("100m", MISSING, key="cpu", inputs=[Sensitive()]) == ["- cpu: 100m"]
    assert show("10.0.0.0/8", MISSING, inputs=[Sensitive("10.0.0.0/8")]) == ["- x: (secret)"]


def test_a_value_next_to_a_secret_is_hidden() -> None:
    row = with_values(update(FieldSides(("x",), OLD, "plain", is_next_to_secret=True)))
    assert object_lines(row) == ["~ x: (hidden) → plain"]


def test_a_long_repetitive_secret_is_masked_in_linear_time() -> None:
    masker = Masker()
    masker.add(["ab" * 10_000])
    assert set(masker.mask_secrets("ab" * 55_555)) == {"*"}
    assert masker.mask_secrets("x" + "ab" * 10_000 + "y") == "x***y"


# The core is in every spelling of the secret but base64, which has a check of its own.
CORE = "Zq7Kw9Xv"
SECRETS = builds("{}{}{}".format, text_of("a \"'\\/é<$", 3), one_of(CORE), text_of("b \"'&:#", 3))
WRAPPERS = sampled_from(
    [
        lambda value: {"key": value, "other": 1},
        lambda value: ["a", value],
        lambda value: Unordered([{"n": 1, "v": value}]),
        lambda value: [{"name": "A", "value": value}],
    ]
)
SPELLINGS = sampled_from(
    [
        str,
        quote,
        encode,
        lambda text: encode(f"user:{text}"),
        lambda text: f"first\nuse {text} here\nlast\n",
        lambda text: "x" * 3990 + text + "y" * 3000,
        lambda text: json.dumps({"a": [text]}),
        lambda text: yaml.safe_dump({"a": {"b": text}}),
        lambda text: {text: 1},
        lambda text: [{"name": text}],
    ]
)
SOURCES = one_of("known", "side", "input")
OTHER_SIDES = one_of(MISSING, None, "plain", "first\nlast\n", '{"a": []}', "a: {b: 1}\n", [], {"key": "v"})


@for_all(SECRETS, SOURCES, SPELLINGS, tuples_of(WRAPPERS, 3), OTHER_SIDES, examples=100, plain_examples=10)
def test_no_secret_survives(secret, source, spell, wrappers, other) -> None:
    value = spell(secret)
    for wrap in wrappers:
        value = wrap(value)
    sides = [FieldSides(("a",), other, value), FieldSides(("b",), value, other)]
    if source == "side":
        sides.append(FieldSides(("c",), Sensitive({"k": secret}), MISSING))
    row = with_values(
        create({"x": value}),
        update(*sides),
        drift=(update(*sides),),
        known=[secret] if source == "known" else [],
        inputs=[{"db": {"password": secret}}] if source == "input" else [],
    )
    assert_hidden(row, CORE[:5], CORE[-5:], encode(secret)[:10], encode(f"user:{secret}")[8:16])
