"""Parsing manifest files exactly as kubectl does, and refusing what it would lose in silence (decision 0119)."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Any, Generic, TypeVar

from sluiceway import yaml_errors
from sluiceway.adapters.kubernetes import gojson, goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_mapping, as_string
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

T = TypeVar("T")

SIZE_LIMIT = 64 * 2**20
"""Bytes of manifests in one stack; more is refused before it is read into memory."""

RENDERED = " (rendered)"
"""Follows the name of a kustomization where the lines are those of its output."""

SEPARATOR = "---"
_MARK = "\ufeff"
_GO_SPACE = " \t\n\v\f\r\x85\xa0\u1680\u2028\u2029\u202f\u205f\u3000" + "".join(
    map(chr, range(0x2000, 0x200B))
)
"""What Go trims. Python's ``strip`` takes more, and YAML less."""
_LINE_END = re.compile(rb"\r(?:\r?\n)?")
"""kubectl takes one CR from the end of a line, and its parser another."""
_ODD_BREAK = re.compile("[\x85\u2028\u2029]")
"""What ends a line for YAML, and none for what splits a file into documents."""
_HIDDEN_SEPARATOR = re.compile("[\x85\u2028\u2029]---[ \t\n\x85\u2028\u2029]")
_MARKED_LINE = re.compile("[\n\x85\u2028\u2029]\ufeff")
_COMMENTS = re.compile("(?:[ \t\r\n\x85\u2028\u2029]++|#[^\r\n\x85\u2028\u2029]*+)*+")
_END = re.compile(r"^\.\.\.(?=[ \t\n])", re.MULTILINE)
_NO_OBJECT = "holds a document that is no object"
_MORE = "holds more behind the end of a document: kubectl would drop it in silence"
_BOMS = (
    (b"\xff\xfe", "UTF-16 or UTF-32"),
    (b"\xfe\xff", "UTF-16"),
    (b"\x00\x00\xfe\xff", "UTF-32"),
)


class RefusedManifest(Exception):
    """A manifest that is not put into a set: kubectl would refuse it too, or would lose a part of it in silence.

    Names the place, never what stands there. ``line`` is 1-based, 0 where none can be named.
    """

    def __init__(self, file: str, line: int, problem: str) -> None:
        super().__init__(f"{file}:{line}: {problem}" if line else f"{file}: {problem}")
        self.file = file
        self.line = line
        self.problem = problem

    def as_failure(self) -> Failure:
        """Return the failure of a preview that met it."""
        names = {"file": self.file, **({"line": str(self.line)} if self.line else {})}
        return Failure(
            Reason(
                "preparation-failed",
                str(self),
                "Mend the file; nothing was sent anywhere.",
                names=names,
            )
        )


class Names(Generic[T]):
    """Things by the objects that they name, where those that write no namespace go to ``home``."""

    def __init__(self, named: Iterable[tuple[ObjectRef, T]], home: str | None = None) -> None:
        self._first: dict[tuple[str, str, str | None, str], T] = {}
        for ref, thing in named:
            for namespace in (ref.namespace or home, None):  # the object may be one of the cluster
                self._first.setdefault((ref.group, ref.kind, namespace, ref.name), thing)

    def of(self, live: LiveObject) -> T | None:
        """Return the first thing whose name :meth:`~ObjectRef.matches` an object, without going through them all."""
        return self._first.get(ObjectRef.of(live).identity)


@dataclass(frozen=True, slots=True)
class Manifest(ObjectRef):
    """One object of the set, where it stands in the repo, and its ``text`` in the set once that is rendered."""

    file: str
    line: int
    tree: dict[str, Any] = field(repr=False)
    text: str = field(default="", repr=False)

    @property
    def readable(self) -> bool:
        """Whether it has an apiVersion, a kind and a name; kubectl refuses one that does not."""
        return bool(self.api_version and self.kind and self.name)

    @property
    def generated_name(self) -> bool:
        """Whether it has a ``generateName`` in the place of a name."""
        return not self.name and bool(
            as_string(as_mapping(self.tree.get("metadata")).get("generateName"))
        )

    @property
    def is_secret(self) -> bool:
        """Whether this is a v1 Secret."""
        return self.kind == "Secret" and not self.group

    @property
    def place(self) -> str:
        """The file and line, for a person."""
        return f"{self.file}:{self.line}"


def stands_twice(manifest: Manifest, first: Manifest) -> RefusedManifest:
    """Return the refusal of an object that the set holds twice."""
    return RefusedManifest(
        manifest.file,
        manifest.line,
        f"{manifest.kind} {manifest.name} stands twice, the first time at {first.place}: "
        "kubectl would show one of them and apply both",
    )


@dataclass(frozen=True, slots=True)
class Document:
    """One chunk between two separators, as text. ``line`` is where it starts in its file, 1-based.

    ``separator`` is the line before it, with its comment; empty for the first one of a file.
    """

    file: str
    line: int
    text: str = field(repr=False)
    separator: str = field(default="", repr=False)

    def line_at(self, index: int) -> int:
        """Return the line of the file in which a character of the text stands."""
        return self.line + self.text.count("\n", 0, index)


@dataclass(frozen=True, slots=True)
class ParsedDocument:
    """The objects of a document, and what stands for it in the set: the trees of ``anew``, then the text ``kept``.

    ``repeated`` are the lines of the file in which a key stands for the second time.
    """

    manifests: list[Manifest]
    anew: list[Any] = field(repr=False)
    kept: str = field(repr=False)
    repeated: list[int]


def decode(file: str, data: bytes) -> str:
    """Return the text of a manifest file, with LF for each line end. Raises :class:`RefusedManifest`."""
    for mark, name in _BOMS:
        if data.startswith(mark):
            raise RefusedManifest(file, 1, f"is {name}: save it as UTF-8")
    data = _LINE_END.sub(b"\n", data)
    nul = data.find(b"\0")
    if nul >= 0:
        raise RefusedManifest(
            file, data.count(b"\n", 0, nul) + 1, "holds a NUL byte: save it as UTF-8 text"
        )
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise RefusedManifest(file, line, "is not UTF-8 text: save it as UTF-8") from None


def chunks(content: str) -> list[str]:
    """Return a text cut before each line that starts with ``---``, where kubectl cuts it; every chunk ends in LF.

    The first chunk is what stands before the first such line, and may be empty.
    """
    if not content:
        return [""]
    first, *others = ("\n" + content.removesuffix("\n")).split("\n" + SEPARATOR)
    return [f"{first}\n"[1:], *(f"{SEPARATOR}{other}\n" for other in others)]


def split(file: str, content: str) -> Iterator[Document]:
    """Yield all documents of a decoded file, empty ones too, each without a byte order mark before it.

    A separator may carry nothing but a comment, as for kubectl. Raises :class:`RefusedManifest`.
    """
    first, *others = chunks(content.lstrip(_MARK))
    yield Document(file, 1, first)
    line = 1 + first.count("\n")
    for chunk in others:
        separator, _, body = chunk.partition("\n")
        # else the mark hides a separator, and is refused
        if not body.lstrip(_MARK).startswith(SEPARATOR):
            body = body.lstrip(_MARK)
        yield Document(file, line + 1, body, _separator(file, line, separator))
        line += chunk.count("\n")


def as_set(manifests: Iterable[Manifest]) -> bytes:
    """Return a set of rendered objects, each byte for byte as it stood."""
    return "".join(f"{SEPARATOR}\n{manifest.text}" for manifest in manifests).encode()


def deal(content: str, count: int) -> list[str]:
    """Deal the documents of a set out to at most ``count`` files, in turn. Every byte is in one of them."""
    found = _by_object(content)
    return ["".join(found[first::count]) for first in range(min(count, len(found)))]


def cut(content: str, count: int) -> list[str]:
    """Cut a set into at most ``count`` files, which keep its order. Every byte is in one of them."""
    return ["".join(piece) for piece in evenly(_by_object(content), count)]


def evenly(items: Sequence[T], count: int) -> list[Sequence[T]]:
    """Cut ``items`` into at most ``count`` runs of about equal length, none of them empty."""
    ends = [len(items) * number // count for number in range(count + 1)]
    return [items[start:end] for start, end in pairwise(ends) if start < end]


def _by_object(content: str) -> list[str]:
    """Return the documents of a set, each behind a separator. One of comments alone goes with its neighbour."""
    found: list[list[str]] = [[]]
    first, *others = chunks(content)
    filled = False
    for chunk in [f"{SEPARATOR}\n{first}", *others] if first else others:
        holds = comments_end(chunk, len(SEPARATOR)) < len(chunk)
        if holds and filled:
            found.append([])
        found[-1].append(chunk)
        filled = filled or holds
    return ["".join(each) for each in found if each]


def _separator(file: str, line: int, written: str) -> str:
    """Return a separator as one that YAML takes for one too: kubectl hands it on where nothing stands before it."""
    rest = written.removeprefix(SEPARATOR).rstrip(_GO_SPACE)
    if found := _ODD_BREAK.search(rest):
        raise RefusedManifest(file, line, _beside_separator(found[0]))
    rest = rest.lstrip(_GO_SPACE)
    if rest and not rest.startswith("#"):
        raise RefusedManifest(
            file, line, "has a document separator with more than a comment behind it"
        )
    if not rest.isprintable():
        _read_yaml(Document(file, line, rest))  # refuses a control character
    return f"{SEPARATOR} {rest}\n" if rest else f"{SEPARATOR}\n"


def _beside_separator(line_end: str) -> str:
    """Return what is wrong with a separator that is one for YAML alone."""
    name = f"U+{ord(line_end):04X}"
    return f"has the line end {name} at a `---`, where kubectl would drop what follows in silence: end lines with LF"


def comments_end(content: str, start: int = 0) -> int:
    """Return where the comments and the white space end that stand at ``start``."""
    found = _COMMENTS.match(content, start)
    return found.end() if found else start


def read(document: Document) -> ParsedDocument:
    """Read one document: no object, one, the items of a list, or several JSON values. Raises :class:`RefusedManifest`.

    Behind a separator kubectl reads JSON as YAML, which makes a difference where it holds one of YAML's line breaks.
    """
    content = document.text
    if content.lstrip(" \t\n").startswith("{") and not (
        document.separator and _ODD_BREAK.search(content)
    ):
        try:
            values = list(gojson.parse_values(content))
        except RecursionError:
            raise RefusedManifest(document.file, document.line, "is nested too deep") from None
        if values:
            return _read_json(document, values)
    return _read_yaml(document)


def _read_json(document: Document, values: list[gojson.Value]) -> ParsedDocument:
    content, end = document.text, values[-1].end
    more = comments_end(content, end)
    if more < len(content) and not _END.match(content, more):
        problem = "holds text behind a JSON value that is no JSON: mend it, or take it out"
        raise RefusedManifest(document.file, document.line_at(more), problem)
    rest = Document(document.file, document.line_at(end), content[end:].lstrip(" \t"))
    kept = _read_yaml(rest).kept if rest.text.strip(" \t\n") else ""
    reading = ParsedDocument([], [], kept, [])
    line, counted = document.line, 0
    for value in values:
        line, counted = line + content.count("\n", counted, value.start), value.start
        manifests = _objects(document.file, line, value.tree)
        reading.manifests.extend(manifests)
        reading.anew.extend([manifest.tree for manifest in manifests] or [value.tree])
        if value.has_repeated_keys:
            repeated: list[goyaml.RepeatedKey] = []
            # what only JSON can say is noted at the value's first line
            with suppress(goyaml.UnreadableYAML):
                goyaml.load(content[value.start : value.end], repeated=repeated)
            reading.repeated.extend([line + key.line - 1 for key in repeated] or [line])
    return reading


def _read_yaml(document: Document) -> ParsedDocument:
    content = document.text
    if any(letter in content for letter in "\x85\u2028\u2029\ufeff"):
        _refuse_invisible(document)
    if cause := yaml_errors.find_fake_space(content):
        raise not_yaml(document, cause)
    begin = comments_end(content)
    if _END.match(content, begin):
        content = _without_end(document)
    repeated: list[goyaml.RepeatedKey] = []
    try:
        tree: Any = (
            goyaml.load(content, repeated=repeated, single_document=True) if content else None
        )
    except goyaml.UnreadableYAML as error:
        raise unparsable(document, error) from None
    if isinstance(tree, str) and (cause := yaml_errors.find_non_yaml(content)):
        raise RefusedManifest(
            document.file, document.line + cause.line - 1, f"{_NO_OBJECT}: {cause.message}"
        )
    manifests = _objects(document.file, document.line_at(begin), tree)
    lines = [document.line + key.line - 1 for key in repeated]
    # Where a byte order mark in a text falls on the start of its buffer, Go's parser skips letters of later lines.
    if manifests and ("items" in tree or _MARK in content):
        return ParsedDocument(manifests, [manifest.tree for manifest in manifests], "", lines)
    return ParsedDocument(manifests, [], content, lines)


def _refuse_invisible(document: Document) -> None:
    content = document.text
    if found := _HIDDEN_SEPARATOR.search(content):
        raise RefusedManifest(
            document.file, document.line_at(found.start()), _beside_separator(found[0][0])
        )
    if found := _MARKED_LINE.search("\n" + content):
        problem = (
            "has a byte order mark (U+FEFF) within it, as where files were joined: take it out"
        )
        raise RefusedManifest(document.file, document.line_at(found.start()), problem)


def _without_end(document: Document) -> str:
    """Return a document that ends before it begins with its ``...`` as a comment: kubectl reads that anywhere."""
    bare = _END.sub("   ", document.text)
    if (more := comments_end(bare)) < len(bare):
        raise RefusedManifest(document.file, document.line_at(more), _MORE)
    return _END.sub("# ...", document.text)


def unparsable(document: Document, error: goyaml.UnreadableYAML) -> RefusedManifest:
    """Return the refusal of a document that the parser did not read, with the line of the file and the cause."""
    begin = comments_end(document.text)
    if document.text.startswith("%", begin):
        problem = "has a YAML directive (%…), which kubectl does not read"
        return RefusedManifest(document.file, document.line_at(begin), problem)
    if cause := error.cause or yaml_errors.find_non_yaml(document.text, error.line):
        return not_yaml(document, cause)
    problem = (
        _MORE
        if error.expected == goyaml.END_OF_INPUT
        else f"can't be read as YAML: expected {error.expected}"
    )
    return RefusedManifest(document.file, document.line + error.line - 1, problem)


def not_yaml(document: Document, cause: yaml_errors.Cause) -> RefusedManifest:
    """Return the refusal of a document for a cause whose line counts from its beginning."""
    return RefusedManifest(
        document.file, document.line + cause.line - 1, f"can't be read as YAML: {cause.message}"
    )


def _objects(file: str, line: int, tree: Any) -> list[Manifest]:
    if tree is None:
        return []
    if not isinstance(tree, dict):
        raise RefusedManifest(file, line, _NO_OBJECT)
    whole = _manifest(file, line, tree)
    if "items" not in tree:
        return [whole]
    lost = "kubectl takes the object for a list and applies nothing of it"
    if not isinstance(tree["items"], list):
        raise RefusedManifest(file, line, f"has a top-level items that is no list: {lost}")
    if not tree["items"] and whole.name and not whole.kind.endswith("List"):
        raise RefusedManifest(file, line, f"has an empty top-level items: {lost}")
    if not whole.api_version or not whole.kind:  # `kubectl get` prints the kind behind the items
        raise RefusedManifest(
            file, line, "holds a list without its apiVersion or kind: see whether it is cut off"
        )
    return [_item(file, line, item, tree) for item in tree["items"]]


def _item(file: str, line: int, item: Any, whole: dict[str, Any]) -> Manifest:
    """Return an item of a list. One that says neither its version nor its kind has them from a typed list."""
    if not isinstance(item, dict):
        raise RefusedManifest(file, line, "holds a list with an item that is no object")
    if "items" in item:
        raise RefusedManifest(
            file, line, "holds a list in a list: kubectl reads the outer one only"
        )
    if not as_string(item.get("apiVersion")) and not as_string(item.get("kind")):
        kind = as_string(whole.get("kind")).removesuffix("List")
        item = {**item, "apiVersion": whole.get("apiVersion"), "kind": kind}
    return _manifest(file, line, item)


def _manifest(file: str, line: int, tree: dict[str, Any]) -> Manifest:
    metadata = as_mapping(tree.get("metadata"))
    namespace, name = as_string(metadata.get("namespace")) or None, as_string(metadata.get("name"))
    return Manifest(
        as_string(tree.get("apiVersion")),
        as_string(tree.get("kind")),
        namespace,
        name,
        file,
        line,
        tree,
    )
