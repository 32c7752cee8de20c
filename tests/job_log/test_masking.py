"""Secrets are masked however they are embedded. Words from a values file are masked only as whole words."""

import json
from base64 import b64encode, urlsafe_b64encode
from dataclasses import asdict
from urllib.parse import quote, quote_plus

from sluiceway.job_log.gaps import Gap, GappedLine
from sluiceway.job_log.masking import HiddenValue, Masker, MaybeSecret
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.reasons import Reason
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Footprint, Row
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


@for_each(
    [
        ("a: admin-Z\x1b[7mx8\x1b[0m1kq b", "a: *** b"),
        ("a: \x1b[31mold\x1b[32madmin\x1b[0m b", "a: \x1b[31mold\x1b[32m***\x1b[0m b"),
        ("a: admin-Z\x1b[7mx81kq \x1b[31mold\x1b[32madmin\x1b[0mnew", "a: *** old***new"),
    ]
)
def test_coloured_secret_is_masked_whole_although_a_part_of_it_is_known_too(line: str, shown: str) -> None:
    assert make_masker(MaybeSecret("admin"), "admin-Zx81kq").mask_diff_line(line) == shown


def test_line_that_contains_every_spelling_is_masked() -> None:
    assert make_masker(MaybeSecret("secret")).mask("secret c2VjcmV0") == "*** ***"


def test_gapped_line_hides_its_gaps_without_a_masker() -> None:
    assert GappedLine("a secret b", (Gap(2, 8),)) == "a *** b"


def test_short_secrets_and_hidden_values_are_listed_as_unsearched() -> None:
    masker = make_masker(" abc ", "abcd", MaybeSecret("xyz"), MaybeSecret("maybe"), HiddenValue("hidden"))
    assert masker.list_unsearched_secrets() == {" abc ", "hidden"}


def test_secret_item_name_is_masked_in_both_reasons() -> None:
    reason = Reason("tool-error", "env[t0ken] and args[1000] conflict", "")
    row = Row("app", "kubectl", "pending", reason=reason, drift_reason=reason)
    masked = mask_row(row, make_masker("t0ken", "1000").contains_secret)
    assert masked.reason == masked.drift_reason == Reason("tool-error", "env[***] and args[1000] conflict", "")


def test_note_shows_a_secret_item_name_only_beside_an_address_that_has_it() -> None:
    row = Row(
        "app",
        "kubectl",
        "pending",
        changes=(Change("A/changed", "A", "changed", "update"),),
        footprint=Footprint("", ("A/unchanged",)),
        notes=("A/changed env[changed]", "A/unchanged env[unchanged]", "A/other env[changed]"),
    )
    masked = mask_row(row, make_masker("changed").contains_secret)
    assert masked.notes == (*row.notes[:2], "A/other env[***]")
