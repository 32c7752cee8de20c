"""A recording's file: what is written is read back byte for byte, and an edit of it is noticed."""

import difflib
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from recorder.writing import dump, format_block, format_inline
from sluiceway.recordings import Invocation, RecordedCommand, RecordedStep, Recording, RecordingError
from sluiceway.recordings.document import load_document
from sluiceway.recordings.format import as_bytes, as_text
from sluiceway.recordings.reading import parse_recording
from tests.strategies import any_text, builds, for_all, integers, one_of, text_of, tuples_of

FILE = Path("update.yaml")
PIECES = [*"\n\n  \t\r\x85\xa0\u2028\ufeff\x1b\0\udcff#:-'\"\\,{}?*&!|<=~aé😀", "---", "...", "off", "null", "1"]
texts = one_of(text_of(PIECES, 8), builds(lambda text: text.encode(errors="replace").decode(), any_text(8)))
contents = one_of(builds(as_bytes, texts), builds(bytes, tuples_of(integers(0, 255), 8)))
pairs = builds(dict, tuples_of(tuples_of(texts, 2, 2), 2))
asked = builds(Invocation, tuples_of(texts, 3), texts, pairs)
commands = builds(RecordedCommand, asked, one_of(None, integers(-9, 255)), contents, contents)
names = one_of("a", "no", "ö d/#x: y", "\udcff", "<<")
files = builds(dict, tuples_of(lambda rng: (names(rng), contents(rng)), 3))
steps = builds(RecordedStep, texts, one_of("preview"), tuples_of(commands, 3), files)


def sample(printed=b" a\n-b \n+\tc\n", path=FILE):
    version = RecordedCommand(Invocation(("tool", "version"), "<root>", {"RC": "off"}), 0, b"v1")
    diff = RecordedCommand(Invocation(("tool", "diff", "a b", "<set>"), "<root>/app"), 1, printed)
    first = RecordedStep("before", "preview", (version, diff), {"a": b"1\n", "b": b"\xff"})
    second = RecordedStep("deploy", "deploy", (version,), {"a": b"1\n"})
    return Recording(path, "update", "An update.", "octo-org/shop", "local", {"tool": "v1.0.0"}, (first, second))


WRITTEN = """\
format: 2
scenario: update
description: An update.
repository: octo-org/shop
cluster: local
versions: {tool: v1.0.0}
digest: sha256:f74a60490c4f6994fa8500a39e18789d97bde33bc4729c43811a9bc907d343c4
steps:
- preview: before
  files:
    a: |
      1
    b: !!binary |
      /w==
  commands:
  - run: tool version
    env: {RC: 'off'}
    stdout: &version |-
      v1
  - run: tool diff 'a b' <set>
    in: <root>/app
    exit: 1
    stdout: |2
       a
      -b\x20
      +\tc
- deploy: deploy
  files:
    b: null
  commands:
  - run: tool version
    env: {RC: 'off'}
    stdout: *version
"""


def test_each_output_is_written_once_and_verbatim():
    assert dump(sample()) == WRITTEN


@for_all(contents, lambda rng: rng.choice([yaml.SafeLoader, yaml.CSafeLoader]), examples=100)
def test_any_bytes_read_back_the_same(data, loader):
    text = as_text(data)
    block = format_block(data, 0)
    written = f"a: {block}\nb: {format_inline(text)}\nc: [{format_inline(text, in_braces=True)}]\nd: {block}\n"
    a, b, [c], d = yaml.load(written, loader).values()  # noqa: S506
    assert {each if isinstance(each, bytes) else each.encode() for each in (a, b, c, d)} == {data}


@for_all(tuples_of(steps, 3, 1), texts, examples=40)
def test_any_recording_reads_back_the_same(drawn, description):
    recording = replace(sample(), steps=drawn, description=description)
    assert parse_recording(dump(recording).encode(), FILE) == recording


@pytest.mark.parametrize("line", [b"plain\n", b"blank \n", b"windows\r\n", b" \x1b[31mred\x1b[0m\n"])
def test_one_changed_line_changes_that_line_and_the_digest(line):
    old, new = (dump(sample(line * 3 + word + line * 3)).split("\n") for word in (b"old\n", b"new\n"))
    assert [each.split()[1][:3] for each in difflib.ndiff(old, new) if each[0] == "+"] == ["dig", "new"]


def test_other_line_endings_do_not_count_as_an_edit():
    recording = sample(b"a\r\n b\n")
    assert parse_recording(dump(recording).replace("\n", "\r\n").encode("utf-8-sig"), FILE) == recording


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("-b \n", "-b\n", "was edited or cut short: its steps no longer match its digest"),
        ("exit: 1", "exit: 2", "was edited or cut short"),
        ("      1\n", "      2\n", "was edited or cut short"),
        ("'off'", "'on'", "was edited or cut short"),
        ("    stdout: *version\n", "", "was edited or cut short"),
        ("&version ", "", "is damaged: line 33 can't be read as YAML"),
        ("steps:\n", "<<<<<<< HEAD\nsteps:\n", "is damaged: line 8 can't be read as YAML"),
        ("digest:", "#", "is not a recording, or a part of it is missing"),
        ("format: 2", "format: 3", "has format 3, but this version of Sluiceway reads only formats 1 and 2"),
    ],
)
def test_edited_recording_is_reported_in_one_sentence(old, new, said):
    with pytest.raises(RecordingError, match=f"^update.yaml {said}.*$"):
        parse_recording(WRITTEN.replace(old, new).encode(), FILE)


@pytest.mark.parametrize("name", ["../a", "/a", "a/../../b", "", "a\0", "a/" * 70 + "b"])
def test_no_file_of_a_recording_leads_out_of_its_root(name):
    recording = replace(sample(), steps=(RecordedStep("a", "preview", (), {name: b""}),))
    with pytest.raises(RecordingError, match="is not a recording"):
        parse_recording(dump(recording).encode(), FILE)


ALIASES = "- &a0 [x]\n" + "".join(f"- &a{n + 1} [*a{n}, *a{n}]\n" for n in range(40))


@pytest.mark.parametrize("text", ["- " * 100_000, ALIASES], ids=["deep", "aliases"])
def test_oversized_recording_is_refused_before_it_is_built(text):
    with pytest.raises(RecordingError, match="at most 256 MiB, 64 levels deep"):
        parse_recording(text.encode(), FILE)


@for_all(tuples_of(steps, 2, 1))
def test_a_document_is_loaded_as_pyyaml_loads_it(drawn):
    data = dump(replace(sample(), steps=(*drawn, *drawn))).encode()
    assert load_document(data, max_bytes=10**6, max_depth=8) == yaml.load(data, yaml.CSafeLoader)


@pytest.mark.parametrize("text", ["a: !!set {b}", "a: !!python/name:os.system ''", "[a]: b", "a\n---\nb", "&a [*a]"])
def test_yaml_that_no_recording_has_is_refused(text):
    with pytest.raises((yaml.YAMLError, ValueError, TypeError)):
        load_document(text.encode(), max_bytes=10**6, max_depth=8)


def test_copies_of_a_large_file_are_written_once():
    first, second = b"a" * 30_000, b"b" * 30_000
    step = RecordedStep("preview", "preview", (), {"a": first, "b": second, "c": first, "d": second})
    recording = replace(sample(), steps=(step,))

    text = dump(recording)

    assert len(text) < 61_000
    assert parse_recording(text.encode(), FILE).steps == recording.steps
