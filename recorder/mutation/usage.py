"""Works out which adapters use a module, and what only ``init`` and ``check`` use."""

import ast
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from importlib.util import resolve_name
from itertools import chain
from typing import Final, NamedTuple

from recorder.mutation.sources import Source
from sluiceway.adapters.base import Adapter

SETUP_METHODS: Final = frozenset(
    {
        "propose",
        "embedded_files",
        "job_steps",
        "usual_values",
        "usual_protections",
        "check_job",
        "warnings",
    }
)
"""The methods of an adapter that only ``init`` and ``check`` call."""

_FUNCTION_NODES: Final = (ast.FunctionDef, ast.AsyncFunctionDef)


class Definition(NamedTuple):
    """A function, class, method or assignment."""

    source: Source
    node: ast.stmt


class Usage:
    """A graph of which definitions refer to which.

    Types are not inferred. A method counts as used if its class is used, and some used code
    accesses an attribute of that name.
    """

    def __init__(self, sources: Iterable[Source], adapters: Mapping[str, Adapter]) -> None:
        self._sources_by_module = {source.module: source for source in sources}
        self._adapters = adapters
        # The keys and the import targets are dotted names.
        self._definitions: dict[str, list[Definition]] = defaultdict(list)
        self._import_targets: dict[str, list[str]] = defaultdict(list)
        self._importers: dict[str, set[str]] = defaultdict(set)
        for source in self._sources_by_module.values():
            self._index(source)

    def tools_that_use(self, source: Source) -> set[str]:
        """Return the tools whose adapter imports ``source``, or all tools if none does."""
        importers = {source.module}
        pending = [source.module]
        while pending:
            new_importers = self._importers[pending.pop()] - importers
            importers |= new_importers
            pending += new_importers

        adapters = self._adapters.items()
        tools = {tool for tool, adapter in adapters if type(adapter).__module__ in importers}
        if tools and source.module in self._sources_by_module:
            return tools
        return set(self._adapters)

    def setup_only(self) -> set[Definition]:
        """Return the definitions that ``SETUP_METHODS`` use, and no other adapter method does."""
        adapter_classes = self._find_adapter_classes()
        setup_methods = set()
        runtime_roots = adapter_classes | self._find_instances(adapter_classes)
        for adapter_class in adapter_classes:
            for name, method in _list_methods(adapter_class):
                if name in SETUP_METHODS:
                    setup_methods.add(method)
                else:
                    runtime_roots.add(method)

        used_by_setup = self._find_used(setup_methods, excluded=set())
        return used_by_setup - self._find_used(runtime_roots, excluded=setup_methods)

    def _find_adapter_classes(self) -> set[Definition]:
        classes: set[Definition] = set()
        for adapter in self._adapters.values():
            for base in type(adapter).__mro__:
                classes.update(self._resolve(f"{base.__module__}.{base.__name__}"))
        return classes

    def _find_instances(self, classes: set[Definition]) -> set[Definition]:
        """Return the assignments that create an adapter, since they may pass it anything."""
        return {
            definition
            for definition in chain.from_iterable(self._definitions.values())
            if isinstance(definition.node, ast.Assign | ast.AnnAssign)
            and not classes.isdisjoint(self._find_references(definition))
        }

    def _find_used(self, roots: set[Definition], excluded: set[Definition]) -> set[Definition]:
        """Return everything that ``roots`` use, directly or not, without entering ``excluded``."""
        used: set[Definition] = set()
        attribute_names: set[str] = set()
        methods: list[tuple[str, Definition]] = []
        pending = roots
        while pending:
            used |= pending
            references: set[Definition] = set()
            for definition in pending:
                references.update(self._find_references(definition))
                methods += _list_methods(definition)
                nodes = _walk_own_nodes(definition)
                attribute_names |= {node.attr for node in nodes if isinstance(node, ast.Attribute)}

            for name, method in methods:
                if name in attribute_names or name.startswith("__"):
                    references.add(method)
            pending = references - used - excluded
        return used

    def _find_references(self, definition: Definition) -> Iterator[Definition]:
        module = definition.source.module
        for node in _walk_own_nodes(definition):
            if isinstance(node, ast.Name):
                yield from self._resolve(f"{module}.{node.id}")
            elif isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
                for target in self._import_targets.get(f"{module}.{node.value.id}", ()):
                    yield from self._resolve(f"{target}.{node.attr}")

    def _resolve(self, name: str, visited: frozenset[str] = frozenset()) -> Iterator[Definition]:
        """Yield the definitions of a dotted name, following imports."""
        yield from self._definitions.get(name, ())
        for target in self._import_targets.get(name, ()):
            if target not in visited:
                yield from self._resolve(target, visited | {name})

    def _index(self, source: Source) -> None:
        for statement in source.tree.body:
            for name in _defined_names(statement):
                self._definitions[f"{source.module}.{name}"].append(Definition(source, statement))

        for local_name, target in _list_imports(source):
            self._import_targets[f"{source.module}.{local_name}"].append(target)
            # Importing a name also imports every package above it.
            parts = target.split(".")
            for length in range(1, len(parts) + 1):
                self._importers[".".join(parts[:length])].add(source.module)


def _list_imports(source: Source) -> Iterator[tuple[str, str]]:
    """Yield the local name and the dotted target of each import."""
    is_package = source.path.name == "__init__.py"
    package = source.module if is_package else source.module.rpartition(".")[0]
    for node in ast.walk(source.tree):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield alias.asname or alias.name, alias.name
        elif isinstance(node, ast.ImportFrom) and (package or not node.level):
            module = resolve_name("." * node.level + (node.module or ""), package)
            for alias in node.names:
                yield alias.asname or alias.name, f"{module}.{alias.name}"


def _defined_names(statement: ast.stmt) -> list[str]:
    if isinstance(statement, (*_FUNCTION_NODES, ast.ClassDef)):
        return [statement.name]
    if not isinstance(statement, ast.Assign | ast.AnnAssign):
        return []
    return [
        node.id
        for node in ast.walk(statement)
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)
    ]


def _list_methods(definition: Definition) -> list[tuple[str, Definition]]:
    body = definition.node.body if isinstance(definition.node, ast.ClassDef) else []
    return [
        (node.name, Definition(definition.source, node))
        for node in body
        if isinstance(node, _FUNCTION_NODES)
    ]


def _walk_own_nodes(definition: Definition) -> Iterator[ast.AST]:
    """Yield the nodes of a definition, except those in the methods of a class."""
    is_class = isinstance(definition.node, ast.ClassDef)
    for child in ast.iter_child_nodes(definition.node):
        if not (is_class and isinstance(child, _FUNCTION_NODES)):
            yield from ast.walk(child)
