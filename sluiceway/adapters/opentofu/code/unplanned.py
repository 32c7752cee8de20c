"""The code behind what a deploy does and no plan states, so that an approval covers that too.

A plan has no value for an argument that waits for another object, and of a provisioner's ``"run ${var.x}"`` only the
name ``var.x``. So these expressions count as they are written, with each local and variable that they lead to.
"""

import hashlib
import json
import re
from collections.abc import Container, Iterable, Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, is_local, text_of

Scope = tuple[str, ...]
"""The names of the calls that lead to a module; none for the root module."""

Part = tuple[Scope, tuple[str, ...], str]
"""A module, the type and labels of a block in it, and the name of an argument or inner block; ``*`` for all."""

_REFERENCE = re.compile(r"(?<![\w.-])(var|local|module|data|each)\.([\w-]++)(?:\.([\w-]++))?")
_NAMED = ("resource", "data", "action", "module", "output", "variable", "provider", "locals")


class Code:
    """The modules of one stack. ``data`` is the tool's data directory, which lists those that it fetched."""

    def __init__(self, root: Module, suffixes: tuple[str, ...], data: Path) -> None:
        self._root, self._suffixes, self._data = root.directory, suffixes, data
        self._modules: dict[Scope, Module | None] = {(): root}
        self._blocks: dict[Path, dict[tuple[str, ...], list[Block]]] = {}

    def named(self, scope: Scope, kind: str) -> list[Part]:
        """Return each block of one type in a module, whole."""
        return [(scope, head, "*") for head in self._index(scope) if head[0] == kind]

    def digest(self, parts: Iterable[Part], variables: Mapping[str, str], read_late: Container[Part] = ()) -> str:
        """Return a digest of ``parts`` and all that they lead to; nothing where the code has none of them.

        ``variables`` are the root module's values. Of the data sources only those count that are ``read_late``.
        """
        waiting, seen, found = list(parts), set[Part](), list[str]()
        while waiting:
            if (part := waiting.pop()) in seen:
                continue
            seen.add(part)
            scope, head, name = part
            if head[0] == "variable" and not scope:
                is_ephemeral = any(it.text("ephemeral") == "true" for it in self._index(scope).get(head, ()))
                found += [] if is_ephemeral else [ascii((head, variables.get(head[1])))]
            elif name == "outputs of":
                waiting += self.named((*scope, head[1]), "output")
            else:
                for place, expression in self._expressions(part):
                    found.append(ascii((scope, head, place, _plain(expression))))
                    waiting += (it for it in _leads_to(part, expression) if it[1][0] != "data" or it in read_late)
        return _digest(sorted(set(found))) if found else ""

    def _expressions(self, part: Part) -> Iterator[tuple[str, Expression]]:
        scope, head, name = part
        for block in self._index(scope).get(head, ()):
            names = block.attributes.keys() - {"description"} if name == "*" else {name} & block.attributes.keys()
            yield from ((it, block.attributes[it]) for it in names)
            inner = [it for it in block.blocks if name in ("*", it.type) or (it.type, *it.labels) == ("dynamic", name)]
            waiting = [("", inner)]
            while waiting:
                above, blocks = waiting.pop()
                # Blocks of one type are in an order that counts: provisioners run in it.
                for at, it in enumerate(sorted(blocks, key=lambda it: it.type)):
                    place = _digest((above, at, it.type, it.labels))
                    yield from ((f"{place}.{key}", expression) for key, expression in it.attributes.items())
                    waiting.append((place, it.blocks))

    def _index(self, scope: Scope) -> dict[tuple[str, ...], list[Block]]:
        module = self._module(scope)
        if module is None:
            return {}
        if module.directory not in self._blocks:
            index = self._blocks[module.directory] = {}
            for block in (block for body in module.bodies("") for block in body.of(*_NAMED)):
                heads = [(name,) for name in block.attributes] if block.type == "locals" else [block.labels]
                for labels in filter(None, heads):
                    index.setdefault((block.type, *labels), []).append(block)
        return self._blocks[module.directory]

    def _module(self, scope: Scope) -> Module | None:
        if scope not in self._modules:
            caller, calls = self._module(scope[:-1]), self._index(scope[:-1]).get(("module", scope[-1]), [])
            source = next((it.text("source") for it in reversed(calls) if "source" in it.attributes), "")
            directory = (caller.directory / source).resolve() if caller and is_local(source) else self._fetched(scope)
            self._modules[scope] = Module(directory, self._suffixes) if directory else None
        return self._modules[scope]

    def _fetched(self, scope: Scope) -> Path | None:
        try:
            listed = json.loads(text_of(self._data / "modules" / "modules.json"))["Modules"]
            return next((Path(self._root, it["Dir"]) for it in listed if it["Key"] == ".".join(scope)), None)
        except (ValueError, LookupError, TypeError, RecursionError):
            return None


def _leads_to(part: Part, expression: Expression) -> Iterator[Part]:
    """Yield what an expression of ``part`` refers to. Another object is none of it: that has its own change."""
    scope, head, _ = part
    for kind, name, further in _REFERENCE.findall(" ".join(expression).replace(" . ", ".")):
        if kind == "local":
            yield scope, ("locals", name), name
        elif kind == "var":
            yield scope, ("variable", name), "default"
            yield from [(scope[:-1], ("module", scope[-1]), name)] if scope else ()
        elif kind == "module":
            yield ((*scope, name), ("output", further), "*") if further else (scope, ("module", name), "outputs of")
        elif kind == "data":
            yield scope, ("data", name, further), "*"
        elif name == "value":
            yield scope, head, "for_each"


def _plain(expression: Expression) -> str:
    """Return a digest of an expression, in which commas and the order of a map's keys count for nothing."""
    opened: list[tuple[str, list[list[str]]]] = [("", [[]])]
    for at, token in enumerate(expression):
        sign = "" if isinstance(token, Quoted) else token
        bracket, entries = opened[-1]
        if sign in ("(", "[", "{"):
            opened.append((sign, [[]]))
        elif sign in (")", "]", "}") and bracket:
            opened.pop()
            entries = [it for it in entries if it]
            # Of two entries with one key the later wins, so those keep their order.
            opened[-1][1][-1].append(_digest((bracket, sorted(entries, key=lambda it: it[0] * (bracket == "{")))))
        elif sign == ",":
            entries.append([])
        elif bracket == "{" and _is_key(expression[at : at + 3]):
            entries.append([str(token)])
        else:
            entries[-1].append(sign or f'"{token}')
    return _digest(opened)


def _is_key(tokens: Expression) -> bool:
    """Tell ``key =`` from the signs ``==``, ``!=``, ``<=``, ``>=`` and ``=>``."""
    return tokens[1:2] == ("=",) and tokens[0] not in ("=", "!", "<", ">") and tokens[2:] not in (("=",), (">",))


def _digest(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()
