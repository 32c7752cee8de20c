"""What an approval covers: the new inputs, the config, and the program behind what a preview does not print."""

import hashlib
import os
import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import canonical, child, items, mapping, text
from sluiceway.adapters.pulumi.changes import Planned
from sluiceway.adapters.pulumi.events import Step, Stream, type_and_name
from sluiceway.adapters.pulumi.projects import PROJECT_FILES, Project
from sluiceway.adapters.pulumi.properties import SIGNATURE, is_withheld
from sluiceway.adapters.pulumi.state import Config
from sluiceway.model.paths import ancestors, write_path

_SOURCES = {
    "nodejs": (".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs"),
    "bun": (".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs"),
    "python": (".py",),
    "go": (".go",),
    "dotnet": (".cs", ".fs", ".vb"),
    "java": (".java", ".kt", ".scala"),
    "yaml": ("Main.yaml", "Main.json"),
}
"""How the files of a program end, by its runtime."""
_GENERATED = frozenset({"node_modules", "bin", "obj", "build", "dist", "target", "sdks", "vendor"})
"""Directories that one job may have and another not."""

_NAMING = re.compile(r"(?:name|bucket|identifier|id|prefix)\Z", re.IGNORECASE)
_SUFFIX = re.compile(r"[0-9a-f]{7,8}(?=(?:\.fifo)?\Z)")
_WORD = re.compile(r"[^\W_]+")


class RandomNames:
    """The names that providers make up for new objects (``web-5f3a1c9``), anew in each preview.

    No approval could hold if they counted. The saved plan keeps their seeds, so a deploy uses those of its preview.
    """

    def __init__(self, changes: Iterable[Planned], config: Config) -> None:
        has_pattern = "pattern" in config.values.get("pulumi:autonaming", "")
        new = (it.step for it in changes if it.change.op in ("create", "replace"))
        self._words = {word for step in new for word in _made_up(step, has_pattern=has_pattern)}

    def without(self, value: str) -> str:
        """Return a text without what is made up. Other resources have the name within an address or a policy."""
        return _WORD.sub(lambda word: "*" if word[0] in self._words else word[0], value) if self._words else value

    def are_in(self, value: object) -> bool:
        """Tell whether a value holds such a name."""
        return isinstance(value, str) and self.without(value) != value


def _made_up(step: Step, *, has_pattern: bool) -> Iterator[str]:
    """Yield the words of a new object's name that its provider may have added to the name in the program."""
    inputs, own = mapping(step.new.get("inputs")), _WORD.findall(type_and_name(step.urn)[1].lower())
    defaults = set(map(text, items(inputs.get("__defaults"))))
    names = [text(it) for key, it in inputs.items() if key in defaults or _NAMING.search(key)]
    for name in (*names, text(child(inputs.get("metadata"), "name"))):
        words = _WORD.findall(name.removesuffix(".fifo"))
        if has_pattern and own and "".join(own) in "".join(words).lower():
            yield from (word for word in words if word.lower() not in own)
        elif suffix := _SUFFIX.search(name):
            # A provider may shorten the name, and drop what its service does not allow.
            start = "".join(_WORD.findall(name[: suffix.start()].lower()))
            if start and "".join(own).startswith(start):
                yield words[-1]


class Sealer:
    """Writes down what a preview states of its changes. The texts hold values."""

    def __init__(self, place: Workplace, project: Project, config: Config, names: RandomNames) -> None:
        self._place, self._project, self._config, self._names = place, project, config, names
        roots = sorted({str(place.root.resolve()), str(place.root.absolute())}, key=len, reverse=True)
        self._checkout = re.compile(rf"(?<![\w./-])(?:{'|'.join(map(re.escape, roots))})(?![\w.-])")

    def stated(self, changes: Sequence[Planned], stream: Stream) -> dict[str, str]:
        """Return what is sealed of each change, by its address. What belongs to the whole row goes with the first."""
        stated = {it.change.address: canonical(self._of(it)) for it in changes}
        if stated:
            providers = {type_and_name(it.urn)[0].partition(":")[0] for it in stream.closed if not it.is_component}
            outputs = root.new.get("outputs") if (root := stream.root) else None
            is_open = not is_withheld(outputs) and all(map(self._is_open, changes))
            whole = [self._steady(outputs), self._settings(providers), "" if is_open else self._program()]
            stated[min(stated)] += canonical(whole)
        return stated

    def _of(self, it: Planned) -> list[Any]:
        old, new = it.step.old, it.step.new
        # An approval is for this object, not for the next one of its name.
        ids = [old.get("id"), new.get("id") if it.change.tracking == "import" else None]
        settings = [new.get(name) for name in ("protect", "retainOnDelete", "parent")]
        provider = text(new.get("provider")).rpartition("::")[0]
        # The remarks tell whether the old object goes first, or stays.
        return [ids, settings, provider, it.remarks, self._steady(new.get("inputs"))]

    def _steady(self, node: Any) -> Any:
        """Return a value without what differs between two previews of the same code."""
        if isinstance(node, dict):
            is_asset = SIGNATURE in node and node.get("hash")
            return node["hash"] if is_asset else {key: self._steady(it) for key, it in node.items()}
        if isinstance(node, list):
            return list(map(self._steady, node))
        if type(node) is not str:
            return node
        return self._names.without(self._checkout.sub("<root>", node))

    def _is_open(self, it: Planned) -> bool:
        """Tell whether the preview prints all that the change writes."""
        values = mapping(it.step.new.get("inputs"))
        if it.change.op == "update" and it.change.tracking != "import":
            # What does not change now can't begin to without a new key on the row.
            changed = {above for key in it.change.changed_keys for above in ancestors(key)}
            values = {key: node for key, node in values.items() if {key, write_path((key,))} & changed}
        return not is_withheld(values) and not self._names.are_in(canonical(values))

    def _settings(self, providers: set[str]) -> dict[str, str]:
        """Return the config, without the providers' credentials that an environment makes for each run."""
        written = _content(self._project.stack_file(self._place.stack.name or "")).decode("utf-8", "replace")
        names = {key: key.partition(":") for key in self._config.secret_keys}
        passing = {key for key, (owner, _, name) in names.items() if owner in providers and name not in written}
        return {key: value for key, value in self._config.values.items() if key not in passing}

    def _program(self) -> str:
        """Return a digest of the project file, and of the program's source files."""
        settings = {key: it for key, it in self._project.settings.items() if key != "description"}
        digest = hashlib.sha256(_digest_of_tree(settings, {}))
        top = self._project.file.parent / self._project.text("main")
        top = top if os.path.isdir(top) else top.parent  # noqa: PTH112 - Path's own raises for a name that is too long
        for file in _source_files(top, _SOURCES.get(self._project.runtime, ())):
            content = _content(file).replace(b"\r\n", b"\n")
            digest.update(os.fsencode(file.relative_to(top)) + b"\0" + hashlib.sha256(content).digest())
        return digest.hexdigest()


def _digest_of_tree(node: Any, seen: dict[int, bytes]) -> bytes:
    """Return a digest of parsed YAML. An alias is digested once, however often it is used."""
    if not isinstance(node, dict | list):
        return hashlib.sha256(ascii(node).encode()).digest()
    if id(node) not in seen:
        seen[id(node)] = b""
        parts = [part for key in sorted(node) for part in (key, node[key])] if isinstance(node, dict) else node
        below = b"".join([_digest_of_tree(part, seen) for part in parts])
        seen[id(node)] = hashlib.sha256(type(node).__name__.encode() + below).digest()
    return seen[id(node)]


def _source_files(top: Path, endings: tuple[str, ...]) -> Iterator[Path]:
    """Yield the files below ``top`` that end so: not those of a virtual environment, or of another project."""
    for at, folders, names in os.walk(top):
        if Path(at) != top and {"pyvenv.cfg", *PROJECT_FILES}.intersection(names):
            folders.clear()
            continue
        folders[:] = sorted(name for name in folders if not name.startswith(".") and name not in _GENERATED)
        yield from (Path(at, name) for name in sorted(names) if name.endswith(endings))


def _content(file: Path) -> bytes:
    try:
        return file.read_bytes() if file.is_file() else b""
    except OSError:
        return b""
