"""Finds out from the source which adapters use a module, and what only ``init`` and ``check`` use."""

import ast
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from importlib.util import resolve_name
from typing import Final, NamedTuple

from recorder.mutation.sources import Source
from sluiceway.adapters.base import Adapter

SETUP_METHODS: Final = frozenset(
    {"propose", "embedded_files", "job_steps", "usual_values", "check_job", "warnings"}
)
"""The methods of an adapter that only ``init`` and ``check`` call."""

_FUNCTIONS: Final = (ast.FunctionDef, ast.AsyncFunctionDef)


class Definition(NamedTuple):
    """A function, class, method or assignment."""

    source: Source
    node: ast.stmt


class Usage:
    """A graph of who names whom. A method is used if its class is, and used code has an attribute of its name."""

    def __init__(self, sources: Iterable[Source], adapters: Mapping[str, Adapter]) -> None:
        self._modules = {source.module: source for source in sources}
        self._adapters = adapters
        self._definitions: dict[str, list[Definition]] = defaultdict(list)
        self._imports: dict[str, list[str]] = defaultdict(list)
        """What each imported name stands for. Both are dotted names."""
        self._imported_by: dict[str, set[str]] = defaultdict(set)
        for source in self._modules.values():
            self._index(source)

    def tools_that_use(self, source: Source) -> set[str]:
        """Return the tools whose adapter imports ``source``; all tools for a module that no adapter owns."""
        users, pending = {source.module}, [source.module]
        while pending:
            new_users = self._imported_by[pending.pop()] - users
            users |= new_users
            pending += new_users
        tools = {
            tool for tool, adapter in self._adapters.items() if type(adapter).__module__ in users
        }
        return tools if tools and source.module in self._modules else set(self._adapters)

    def setup_only(self) -> set[Definition]:
        """Return the definitions that :data:`SETUP_METHODS` use, and no other method of an adapter does."""
        bases = (base for adapter in self._adapters.values() for base in type(adapter).__mro__)
        classes = {
            found for base in bases for found in self._resolve(f"{base.__module__}.{base.__name__}")
        }
        methods = [method for definition in classes for method in _methods(definition)]
        setup = {method for name, method in methods if name in SETUP_METHODS}
        others = {method for name, method in methods if name not in SETUP_METHODS}
        # The entry point's module makes the adapter, and may hand it anything.
        instances = {
            definition
            for definitions in self._definitions.values()
            for definition in definitions
            if isinstance(definition.node, ast.Assign | ast.AnnAssign)
            and classes & set(self._named_in(definition))
        }
        return self._used_by(setup, set()) - self._used_by(others | classes | instances, setup)

    def _used_by(self, roots: set[Definition], never: set[Definition]) -> set[Definition]:
        used: set[Definition] = set()
        attributes: set[str] = set()
        methods: list[tuple[str, Definition]] = []
        pending = roots
        while pending:
            used |= pending
            named = {target for definition in pending for target in self._named_in(definition)}
            for definition in pending:
                methods += _methods(definition)
                attributes |= {
                    node.attr for node in _own_nodes(definition) if isinstance(node, ast.Attribute)
                }
            named |= {
                method for name, method in methods if name in attributes or name.startswith("__")
            }
            pending = named - used - never
        return used

    def _named_in(self, definition: Definition) -> Iterator[Definition]:
        for node in _own_nodes(definition):
            if isinstance(node, ast.Name):
                yield from self._resolve(f"{definition.source.module}.{node.id}")
            elif isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
                for module in self._imports.get(f"{definition.source.module}.{node.value.id}", ()):
                    yield from self._resolve(f"{module}.{node.attr}")

    def _resolve(self, name: str, visited: frozenset[str] = frozenset()) -> Iterator[Definition]:
        yield from self._definitions.get(name, ())
        for target in self._imports.get(name, ()):
            if target not in visited:
                yield from self._resolve(target, visited | {name})

    def _index(self, source: Source) -> None:
        for statement in source.tree.body:
            for name in _defined_names(statement):
                self._definitions[f"{source.module}.{name}"].append(Definition(source, statement))
        for local_name, target in _imports(source):
            self._imports[f"{source.module}.{local_name}"].append(target)
            parts = target.split(".")
            for length in range(1, len(parts) + 1):
                self._imported_by[".".join(parts[:length])].add(source.module)


def _imports(source: Source) -> Iterator[tuple[str, str]]:
    package = (
        source.module if source.path.name == "__init__.py" else source.module.rpartition(".")[0]
    )
    for node in ast.walk(source.tree):
        if isinstance(node, ast.Import):
            yield from ((alias.asname or alias.name, alias.name) for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and (package or not node.level):
            module = resolve_name("." * node.level + (node.module or ""), package)
            yield from (
                (alias.asname or alias.name, f"{module}.{alias.name}") for alias in node.names
            )


def _defined_names(statement: ast.stmt) -> list[str]:
    if isinstance(statement, (*_FUNCTIONS, ast.ClassDef)):
        return [statement.name]
    if not isinstance(statement, ast.Assign | ast.AnnAssign):
        return []
    return [
        node.id
        for node in ast.walk(statement)
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)
    ]


def _methods(definition: Definition) -> list[tuple[str, Definition]]:
    body = definition.node.body if isinstance(definition.node, ast.ClassDef) else []
    return [
        (node.name, Definition(definition.source, node))
        for node in body
        if isinstance(node, _FUNCTIONS)
    ]


def _own_nodes(definition: Definition) -> Iterator[ast.AST]:
    """Yield the nodes of ``definition``; of a class, without its methods."""
    is_class = isinstance(definition.node, ast.ClassDef)
    for child in ast.iter_child_nodes(definition.node):
        if not (is_class and isinstance(child, _FUNCTIONS)):
            yield from ast.walk(child)
