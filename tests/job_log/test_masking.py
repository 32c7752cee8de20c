"""Secrets are masked however they are embedded. Words from a values file are masked only as whole words."""

import json
from base64 import b64encode, urlsafe_b64encode
from dataclasses import asdict
from urllib.parse import quote, quote_plus

from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Row
from sluiceway.model.show_values import to_readable_value
from tests.strategies import for_all, for_each, text_of

PASSWORD = "s3cr3t/p@ss word+é"  # noqa: S105 - made up


def make_masker(*values: str) -> Masker:
    masker = Masker()
    masker.add(values)
    return masker


@for_each(
    [
        ('err="context canceled"', 'err="context canceled"'),
        ("could not get information", "could not get information"),
        ("format text, level=info", "format ***, level=***"),
        ("log_text text2 a-text", "log_*** ***2 a-***"),
        (r"a\ntext \u003etext %2Ftext " + "\x1b[31mtext", r"a\n*** \u003e*** %2F*** " + "\x1b[31m***"),
        ("infotext", "******"),
        ("xhunter2x", "x***x"),
        ("administrator", "***istrator"),
    ]
)
def test_maybe_secret_word_is_not_masked_inside_another_word(line: str, shown: str) -> None:
    assert make_masker(*map(MaybeSecret, ("text", "info", "form", "hunter2")), "admin").mask(line) == shown


def test_secret_is_masked_when_yaml_escapes_non_ascii() -> None:
    assert make_masker("p\xe4ss\U0001f511\u202e\xa0w").mask(r'a: "p\xE4ss\U0001F511\u202E\_w"') == 'a: "***"'


@for_all(text_of("aB3 /+@%é:&", 12), text_of("xyz", 5), text_of("xyz", 5), examples=60)
def test_a_secret_is_masked_in_a_url_and_within_base64(middle: str, before: str, after: str) -> None:
    secret = f"S3{middle}cr"
    masker = make_masker(secret)
    for encoded in (secret, quote(secret), quote(secret, safe=""), quote_plus(secret), quote(quote_plus(secret))):
        assert masker.mask_secrets(f"a://{before}:{encoded}@{after}") == f"a://{before}:***@{after}"
    for encode in (b64encode, urlsafe_b64encode):
        token = encode(f"{before}{secret}{after}".encode()).decode()
        assert masker.mask(f"Basic {token} next") == "Basic *** next"
        assert masker.contains_secret(quote(token, safe=""))


@for_each(
    [
        ("url", f"db://app:{PASSWORD}@db", "db://app:***@db"),
        (
            "url",
            f"postgres://user:{quote(PASSWORD, safe='')}@db.example:5432/a",
            "postgres://user:***@db.example:5432/a",
        ),
        ("url", f"{'a' * 10}{PASSWORD}{'b' * 60}", f"{'a' * 10}***{'b' * 6}…{'b' * 20}"),
        ("a.image", f"registry.example/{'a' * 30}/t0ken:1", "registry.example/aa…aaaaaaaaaaaaaa/***:1"),
        ("level", "info", "info"),
        ("flag", True, "true"),
        ("pin", 123456, "***"),
    ]
)
def test_shortened_value_contains_no_part_of_a_secret(path: str, value: object, expected: str) -> None:
    masker = make_masker(PASSWORD, "t0ken", "true", "123456", MaybeSecret("info"))
    shown = to_readable_value(path, value, value)
    assert shown is not None
    change = Change("a", "A", "a", "update", (path,), values=(shown,), edits=(Edit("change", path, (path,), (shown,)),))
    row = Row("app", "kubectl", "pending", changes=(change,))
    (masked,) = mask_row(row, masker.contains_secret, masker.mask_secrets).changes
    assert masked.values == masked.edits[0].values == (ShownValue(path, expected, expected),)
    assert {type(side) for side in asdict(masked.values[0]).values()} == {str}
    assert "cr3t" not in repr(mask_row(row, masker.contains_secret))


def test_a_secret_that_a_file_escapes_is_masked_when_yaml_quotes_that_file() -> None:
    secret = 'it\'s a "back\\slash"'  # noqa: S105 - made up
    masker = Masker()
    masker.add([secret])
    for escaped in (secret.replace("'", "''"), json.dumps(json.dumps(secret)[1:-1])[1:-1]):
        assert masker.mask(json.dumps(f"password: {escaped};")) == '"password: ***;"'
