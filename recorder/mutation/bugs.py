"""Lists the one-line bugs that can be planted in a module.

Each is a slip that a programmer could make and that still compiles, such as a reversed comparison
or a dropped condition. A bug replaces one node of the module's syntax tree.
"""

import ast
import copy
import hashlib
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import singledispatch
from typing import Final, NamedTuple, TypeVar

from recorder.mutation.sources import Source

_Node = TypeVar("_Node", bound=ast.AST)

_WRONG_OPERATORS: Final[dict[type[ast.cmpop], type[ast.cmpop]]] = {
    ast.Eq: ast.NotEq,
    ast.NotEq: ast.Eq,
    ast.In: ast.NotIn,
    ast.NotIn: ast.In,
    ast.Is: ast.IsNot,
    ast.IsNot: ast.Is,
    ast.Lt: ast.LtE,
    ast.LtE: ast.Lt,
    ast.Gt: ast.GtE,
    ast.GtE: ast.Gt,
}
_WRONG_FUNCTIONS: Final = {"any": "all", "all": "any", "min": "max", "max": "min"}
_WRONG_METHODS: Final = {
    "startswith": "endswith",
    "endswith": "startswith",
    "partition": "rpartition",
    "rpartition": "partition",
    "fullmatch": "match",
}
_FORGETTABLE_METHODS: Final = {
    "strip",
    "lstrip",
    "rstrip",
    "lower",
    "upper",
    "removeprefix",
    "removesuffix",
    "replace",
}
# No bugs are planted in these fields of a node, or in these keyword arguments.
_SKIPPED_FIELDS: Final = {
    "annotation",
    "returns",
    "decorator_list",
    "type_params",
    "pattern",
    "type",
    "bases",
}
_SKIPPED_KEYWORDS: Final = {"repr", "strict", "compare", "maxsize", "description"}
# A longer collection loses only its first or last item, so that a table can't dominate a sample.
_MAX_ITEMS_TO_DROP: Final = 4


class Gate(NamedTuple):
    """A condition that must have a certain value for a bug to matter, which narrows the replays."""

    condition: ast.expr
    truth: bool | None
    """None means that the condition only has to be evaluated."""


class _Context(NamedTuple):
    """What is known about a node from its ancestors."""

    statement_line: int = 0
    is_in_function: bool = False
    is_tested: bool = False
    """Whether only the node's truth matters, and not its value."""
    gate: Gate | None = None


@dataclass(frozen=True, eq=False)
class Bug:
    """Replaces ``old``, a child of ``parent``, with ``new``."""

    source: Source
    parent: ast.AST
    old: ast.expr | ast.stmt
    new: ast.AST
    statement_line: int
    is_in_function: bool
    gate: Gate | None

    @property
    def line(self) -> int:
        return self.old.lineno

    @property
    def old_code(self) -> str:
        return ast.unparse(self.old)

    @property
    def new_code(self) -> str:
        return ast.unparse(self.new)

    def plant(self) -> ast.Module:
        """Change the module's tree and return it. This can't be undone, so do it in a child."""
        ast.copy_location(self.new, self.old)
        for name, value in ast.iter_fields(self.parent):
            if value is self.old:
                setattr(self.parent, name, self.new)
            elif isinstance(value, list):
                value[:] = [self.new if item is self.old else item for item in value]
        ast.fix_missing_locations(self.new)
        return self.source.tree


def find_bugs(source: Source, converter_names: Collection[str]) -> Iterator[Bug]:
    """Yield every bug that can be planted in ``source``."""

    def visit(parent: ast.AST, parent_context: _Context) -> Iterator[Bug]:
        for field, node in _children(parent):
            context = _child_context(parent, field, node, parent_context)
            if isinstance(node, ast.expr | ast.stmt):
                replacements = [
                    *_mutate(node),
                    *_mutate_condition(parent, field, node),
                    *_skip_converter_call(node, converter_names),
                ]
                for new in replacements:
                    gate = _find_gate(field, node, new, is_tested=context.is_tested)
                    yield Bug(
                        source=source,
                        parent=parent,
                        old=node,
                        new=new,
                        statement_line=context.statement_line,
                        is_in_function=context.is_in_function,
                        gate=gate or context.gate,
                    )
            yield from visit(node, context)

    return visit(source.tree, _Context())


def sample(bugs: Iterable[Bug], count: int, seed: int) -> list[Bug]:
    """Pick ``count`` bugs. They are ranked by code and not by line, so edits keep the sample."""
    occurrences: Counter[tuple[object, ...]] = Counter()

    def rank(bug: Bug) -> bytes:
        key = (seed, bug.source.module, bug.old_code, bug.new_code)
        occurrences[key] += 1
        return hashlib.sha256(ascii((key, occurrences[key])).encode()).digest()

    return sorted(bugs, key=rank)[:count]


def find_converters(sources: Iterable[Source]) -> set[str]:
    """Return the functions that return the type of their first argument, so a call can be lost."""
    names = set()
    for source in sources:
        for statement in source.tree.body:
            definitions = statement.body if isinstance(statement, ast.ClassDef) else [statement]
            for definition in definitions:
                if isinstance(definition, ast.FunctionDef) and _is_converter(definition):
                    names.add(definition.name)
    return names


def is_condition(parent: ast.AST, field: str) -> bool:
    """Check whether the expressions in this field of ``parent`` decide what runs next."""
    if field == "test":
        return not isinstance(parent, ast.Assert)
    return field == "ifs" or isinstance(parent, ast.BoolOp)


def has_no_effect(node: ast.AST) -> bool:
    """Check whether a node is only there for readers or tools, like a docstring."""
    match node:
        case ast.Assert() | ast.Expr(value=ast.Constant()):
            return True
        case ast.If(test=ast.Name(id="TYPE_CHECKING")):
            return True
        case ast.Assign(targets=[ast.Name(id="__all__" | "__slots__")]):
            return True
        case ast.Subscript(value=ast.Name(id="Literal")):
            return True
    return isinstance(node, ast.keyword) and node.arg in _SKIPPED_KEYWORDS


def _is_converter(function: ast.FunctionDef) -> bool:
    parameters = [arg for arg in function.args.args if arg.arg not in ("self", "cls")]
    if not parameters or parameters[0].annotation is None or function.returns is None:
        return False
    return ast.dump(parameters[0].annotation) == ast.dump(function.returns)


def _children(parent: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    for field, value in ast.iter_fields(parent):
        if field in _SKIPPED_FIELDS:
            continue
        for node in value if isinstance(value, list) else [value]:
            if isinstance(node, ast.AST) and not has_no_effect(node):
                yield field, node


def _child_context(parent: ast.AST, field: str, node: ast.AST, outer: _Context) -> _Context:
    if isinstance(node, ast.stmt):
        starts_function = isinstance(parent, ast.FunctionDef | ast.AsyncFunctionDef)
        return _Context(node.lineno, outer.is_in_function or starts_function)

    gate = outer.gate
    if isinstance(node, ast.expr) and is_condition(parent, field):
        gate = Gate(node, None)
    elif isinstance(parent, ast.IfExp):
        gate = Gate(parent.test, field == "body")
    elif isinstance(parent, ast.Lambda | ast.GeneratorExp):
        # This code runs later, perhaps in another step.
        gate = None
    is_tested = field in ("test", "ifs") or (outer.is_tested and isinstance(parent, ast.BoolOp))
    return _Context(outer.statement_line, outer.is_in_function, is_tested, gate)


def _find_gate(field: str, old: ast.AST, new: ast.AST, *, is_tested: bool) -> Gate | None:
    """Return the gate of a bug that drops a condition, a branch or an operand."""
    if field in ("test", "ifs") and isinstance(old, ast.expr) and isinstance(new, ast.Constant):
        return Gate(old, not new.value)
    if isinstance(old, ast.IfExp) and new in (old.body, old.orelse):
        return Gate(old.test, new is old.orelse)
    if isinstance(old, ast.BoolOp):
        kept_operands = [new] if new in old.values else getattr(new, "values", old.values)
        for operand in old.values:
            if operand not in kept_operands:
                is_the_result = operand is old.values[-1] and not is_tested
                return Gate(operand, None if is_the_result else isinstance(old.op, ast.Or))
    return None


def _copy_with(node: _Node, **fields: object) -> _Node:
    new_node = copy.copy(node)
    vars(new_node).update(fields)
    return new_node


def _mutate_condition(parent: ast.AST, field: str, node: ast.AST) -> Iterator[ast.AST]:
    """Yield the dropped or reversed versions of a filter or of the test of an ``if``."""
    if field == "ifs":
        yield ast.Constant(value=True)
    elif field == "test" and isinstance(parent, ast.If) and isinstance(node, ast.expr):
        yield ast.Constant(value=False)
        # ``_mutate`` already reverses comparisons and negations.
        if not isinstance(node, ast.Compare | ast.UnaryOp):
            yield ast.UnaryOp(ast.Not(), node)


def _skip_converter_call(node: ast.AST, converter_names: Collection[str]) -> Iterator[ast.AST]:
    match node:
        case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name), args=[argument, *_]):
            if name in converter_names and not isinstance(argument, ast.Starred):
                yield argument


@singledispatch
def _mutate(_node: ast.AST) -> Iterator[ast.AST]:
    """Yield the wrong versions of a node."""
    yield from ()


@_mutate.register
def _mutate_comparison(node: ast.Compare) -> Iterator[ast.AST]:
    for index, operator in enumerate(node.ops):
        operators = list(node.ops)
        operators[index] = _WRONG_OPERATORS[type(operator)]()
        yield _copy_with(node, ops=operators)


@_mutate.register
def _mutate_boolean_operation(node: ast.BoolOp) -> Iterator[ast.AST]:
    yield _copy_with(node, op=ast.Or() if isinstance(node.op, ast.And) else ast.And())
    for dropped in node.values:
        operands = [value for value in node.values if value is not dropped]
        yield _copy_with(node, values=operands) if len(operands) > 1 else operands[0]


@_mutate.register
def _mutate_negation(node: ast.UnaryOp) -> Iterator[ast.AST]:
    if isinstance(node.op, ast.Not):
        yield node.operand


@_mutate.register
def _mutate_conditional(node: ast.IfExp) -> Iterator[ast.AST]:
    yield from (node.body, node.orelse)


@_mutate.register
def _mutate_constant(node: ast.Constant) -> Iterator[ast.AST]:
    if isinstance(node.value, bool):
        yield ast.Constant(not node.value)
    elif isinstance(node.value, int):
        yield ast.Constant(node.value + 1)


@_mutate.register
def _mutate_arithmetic(node: ast.BinOp) -> Iterator[ast.AST]:
    if isinstance(node.op, ast.Add | ast.Sub | ast.BitAnd):
        yield node.left
    elif isinstance(node.op, ast.BitOr):
        yield from (side for side in (node.left, node.right) if not isinstance(side, ast.Constant))


@_mutate.register(ast.Tuple)
@_mutate.register(ast.List)
@_mutate.register(ast.Set)
def _mutate_collection(node: ast.Tuple | ast.List | ast.Set) -> Iterator[ast.AST]:
    items = node.elts
    if len(items) <= 1 or isinstance(getattr(node, "ctx", None), ast.Store):
        return
    # Other collections mostly have a fixed length, and dropping an item would only crash.
    has_unpacking = any(isinstance(item, ast.Starred) for item in items)
    has_only_words = all(
        isinstance(item, ast.Constant) and isinstance(item.value, str) and item.value
        for item in items
    )
    if not (has_unpacking or has_only_words):
        return

    droppable_items = items if len(items) <= _MAX_ITEMS_TO_DROP else [items[0], items[-1]]
    for dropped in droppable_items:
        yield _copy_with(node, elts=[item for item in items if item is not dropped])


@_mutate.register
def _mutate_call(node: ast.Call) -> Iterator[ast.AST]:
    match node.func:
        case ast.Name(id=name) if name in _WRONG_FUNCTIONS:
            yield _copy_with(node, func=_copy_with(node.func, id=_WRONG_FUNCTIONS[name]))
        case ast.Name(id="sorted"):
            yield _copy_with(node, func=_copy_with(node.func, id="list"), keywords=[])
        case ast.Name(id="replace"):
            for dropped in node.keywords:
                keywords = [keyword for keyword in node.keywords if keyword is not dropped]
                yield _copy_with(node, keywords=keywords)
        case ast.Attribute(attr=name) if name in _WRONG_METHODS:
            yield _copy_with(node, func=_copy_with(node.func, attr=_WRONG_METHODS[name]))
        case ast.Attribute(attr=name, value=receiver) if name in _FORGETTABLE_METHODS:
            yield receiver


@_mutate.register(ast.Expr)
@_mutate.register(ast.AugAssign)
@_mutate.register(ast.Break)
@_mutate.register(ast.Continue)
def _mutate_statement(node: ast.stmt) -> Iterator[ast.AST]:
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Yield | ast.YieldFrom):
        # An empty ``yield from`` keeps the function a generator.
        yield ast.Expr(ast.YieldFrom(ast.Tuple([], ast.Load())))
    else:
        yield ast.Pass()
