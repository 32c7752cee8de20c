"""The one-line bugs that can be planted in a module: slips that a person could make, and that still compile."""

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

_COMPARISONS: Final[dict[type[ast.cmpop], type[ast.cmpop]]] = {
    ast.Eq: ast.NotEq, ast.NotEq: ast.Eq, ast.In: ast.NotIn, ast.NotIn: ast.In, ast.Is: ast.IsNot, ast.IsNot: ast.Is,
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt,
}  # fmt: skip
_FUNCTIONS: Final = {"any": "all", "all": "any", "min": "max", "max": "min"}
_METHODS: Final = {
    "startswith": "endswith", "endswith": "startswith", "partition": "rpartition", "rpartition": "partition",
    "fullmatch": "match",
}  # fmt: skip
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
_NOT_BEHAVIOUR: Final = {
    "annotation",
    "returns",
    "decorator_list",
    "type_params",
    "pattern",
    "type",
    "bases",
}
"""Fields of nodes that are left alone."""
_IDLE_KEYWORDS: Final = {"repr", "strict", "compare", "maxsize", "description"}
_FEW_ITEMS: Final = 4
"""Of a longer collection only the first and the last item are dropped, so that a table can't dominate a sample."""


class Gate(NamedTuple):
    """A bug changes a result only in steps where ``condition`` has this ``truth``; None for either."""

    condition: ast.expr
    truth: bool | None


class _Place(NamedTuple):
    """Where a node stands. ``is_tested``: only its truth matters, not its value."""

    statement_line: int = 0
    is_in_function: bool = False
    is_tested: bool = False
    gate: Gate | None = None


@dataclass(frozen=True, eq=False)
class Bug:
    """``new`` in the place of ``old``, which is a child of ``parent``."""

    source: Source
    parent: ast.AST
    old: ast.expr | ast.stmt
    new: ast.AST
    statement_line: int
    is_in_function: bool
    gate: Gate | None

    @property
    def line(self) -> int:
        """The line where the change begins."""
        return self.old.lineno

    @property
    def texts(self) -> tuple[str, str]:
        """The code before and after."""
        return ast.unparse(self.old), ast.unparse(self.new)

    def planted_tree(self) -> ast.Module:
        """Change the module's tree, in memory, and return it. For a child process: this can't be undone."""
        ast.copy_location(self.new, self.old)
        for name, value in ast.iter_fields(self.parent):
            if value is self.old:
                setattr(self.parent, name, self.new)
            elif isinstance(value, list):
                value[:] = [self.new if item is self.old else item for item in value]
        ast.fix_missing_locations(self.new)
        return self.source.tree


def sample(bugs: Iterable[Bug], count: int, seed: int) -> list[Bug]:
    """Draw ``count`` bugs. A bug's rank depends on its code and not its line, so edits elsewhere keep the sample."""
    repeats: Counter[tuple[object, ...]] = Counter()

    def rank(bug: Bug) -> bytes:
        key = (seed, bug.source.module, *bug.texts)
        repeats[key] += 1
        return hashlib.sha256(ascii((key, repeats[key])).encode()).digest()

    return sorted(bugs, key=rank)[:count]


def converters(sources: Iterable[Source]) -> set[str]:
    """Return the names of functions that return the type of their first argument. One can forget to call those."""
    names = set()
    for source in sources:
        classes = (node.body for node in source.tree.body if isinstance(node, ast.ClassDef))
        for node in (node for body in (source.tree.body, *classes) for node in body):
            if isinstance(node, ast.FunctionDef) and node.returns:
                first = next(
                    (arg.annotation for arg in node.args.args if arg.arg not in ("self", "cls")),
                    None,
                )
                if first and ast.dump(first) == ast.dump(node.returns):
                    names.add(node.name)
    return names


def bugs_in(source: Source, converter_names: Collection[str]) -> Iterator[Bug]:
    """Yield every bug that can be planted in ``source``."""

    def below(parent: ast.AST, outer: _Place) -> Iterator[Bug]:
        for field, node in _children(parent):
            place = _place_of(parent, field, node, outer)
            if isinstance(node, ast.expr | ast.stmt):
                changes = [
                    *_changes(node),
                    *_changes_by_place(parent, field, node),
                    *_uncalled(node, converter_names),
                ]
                for new in changes:
                    gate = _gate_of(field, node, new, is_tested=place.is_tested) or place.gate
                    yield Bug(
                        source, parent, node, new, place.statement_line, place.is_in_function, gate
                    )
            yield from below(node, place)

    return below(source.tree, _Place())


def is_condition(parent: ast.AST, field: str) -> bool:
    """Tell whether the expressions in this ``field`` of ``parent`` decide what runs next."""
    return (
        field == "ifs"
        or isinstance(parent, ast.BoolOp)
        or (field == "test" and not isinstance(parent, ast.Assert))
    )


def _place_of(parent: ast.AST, field: str, node: ast.AST, outer: _Place) -> _Place:
    if isinstance(node, ast.stmt):
        return _Place(
            node.lineno,
            outer.is_in_function or isinstance(parent, ast.FunctionDef | ast.AsyncFunctionDef),
        )
    gate = outer.gate
    if isinstance(node, ast.expr) and is_condition(parent, field):
        gate = Gate(node, None)
    elif isinstance(parent, ast.IfExp):
        gate = Gate(parent.test, field == "body")
    elif isinstance(parent, ast.Lambda | ast.GeneratorExp):  # runs later, maybe in another step
        gate = None
    is_tested = field in ("test", "ifs") or (outer.is_tested and isinstance(parent, ast.BoolOp))
    return _Place(outer.statement_line, outer.is_in_function, is_tested, gate)


def _gate_of(field: str, old: ast.AST, new: ast.AST, *, is_tested: bool) -> Gate | None:
    """Return the gate of a change that drops a condition or a branch."""
    if field in ("test", "ifs") and isinstance(old, ast.expr) and isinstance(new, ast.Constant):
        return Gate(old, not new.value)
    if isinstance(old, ast.IfExp) and new in (old.body, old.orelse):
        return Gate(old.test, new is old.orelse)
    if isinstance(old, ast.BoolOp):
        kept = [new] if new in old.values else getattr(new, "values", old.values)
        for dropped in (value for value in old.values if value not in kept):
            is_a_result = dropped is old.values[-1] and not is_tested
            return Gate(dropped, None if is_a_result else isinstance(old.op, ast.Or))
    return None


def _children(parent: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    for field, value in ast.iter_fields(parent):
        if field not in _NOT_BEHAVIOUR:
            nodes = value if isinstance(value, list) else [value]
            yield from (
                (field, node) for node in nodes if isinstance(node, ast.AST) and not is_idle(node)
            )


def is_idle(node: ast.AST) -> bool:
    """Tell whether ``node`` is there for readers or tools, and has no effect on a result."""
    match node:
        case (
            ast.Assert()
            | ast.Expr(value=ast.Constant())
            | ast.If(test=ast.Name(id="TYPE_CHECKING"))
        ):
            return True
        case ast.Assign(targets=[ast.Name(id="__all__" | "__slots__")]):
            return True
        case ast.Subscript(value=ast.Name(id="Literal")):
            return True
    return isinstance(node, ast.keyword) and node.arg in _IDLE_KEYWORDS


def _changed(node: _Node, **fields: object) -> _Node:
    changed = copy.copy(node)
    vars(changed).update(fields)
    return changed


def _changes_by_place(parent: ast.AST, field: str, node: ast.AST) -> Iterator[ast.AST]:
    """Yield a condition that is left out or reversed."""
    if field == "ifs":
        yield ast.Constant(value=True)
    elif field == "test" and isinstance(parent, ast.If) and isinstance(node, ast.expr):
        yield ast.Constant(value=False)
        if not isinstance(node, ast.Compare | ast.UnaryOp):  # those have a reversal of their own
            yield ast.UnaryOp(ast.Not(), node)


def _uncalled(node: ast.AST, converter_names: Collection[str]) -> Iterator[ast.AST]:
    match node:
        case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name), args=[first, *_]):
            if name in converter_names and not isinstance(first, ast.Starred):
                yield first


@singledispatch
def _changes(_node: ast.AST) -> Iterator[ast.AST]:
    """Yield the wrong versions of a node."""
    yield from ()


@_changes.register
def _comparison(node: ast.Compare) -> Iterator[ast.AST]:
    for index, operator in enumerate(node.ops):
        yield _changed(
            node, ops=[*node.ops[:index], _COMPARISONS[type(operator)](), *node.ops[index + 1 :]]
        )


@_changes.register
def _boolean_operation(node: ast.BoolOp) -> Iterator[ast.AST]:
    yield _changed(node, op=ast.Or() if isinstance(node.op, ast.And) else ast.And())
    for dropped in node.values:
        kept = [value for value in node.values if value is not dropped]
        yield _changed(node, values=kept) if len(kept) > 1 else kept[0]


@_changes.register
def _negation(node: ast.UnaryOp) -> Iterator[ast.AST]:
    if isinstance(node.op, ast.Not):
        yield node.operand


@_changes.register
def _conditional(node: ast.IfExp) -> Iterator[ast.AST]:
    yield from (node.body, node.orelse)


@_changes.register
def _constant(node: ast.Constant) -> Iterator[ast.AST]:
    if isinstance(node.value, bool):
        yield ast.Constant(not node.value)
    elif isinstance(node.value, int):
        yield ast.Constant(node.value + 1)


@_changes.register
def _arithmetic(node: ast.BinOp) -> Iterator[ast.AST]:
    if isinstance(node.op, ast.Add | ast.Sub | ast.BitAnd):
        yield node.left
    elif isinstance(node.op, ast.BitOr):
        yield from (side for side in (node.left, node.right) if not isinstance(side, ast.Constant))


@_changes.register(ast.Tuple)
@_changes.register(ast.List)
@_changes.register(ast.Set)
def _collection(node: ast.Tuple | ast.List | ast.Set) -> Iterator[ast.AST]:
    items = node.elts
    is_open_ended = any(isinstance(item, ast.Starred) for item in items)
    is_words = all(
        isinstance(item, ast.Constant) and isinstance(item.value, str) and item.value
        for item in items
    )
    if (
        len(items) > 1
        and (is_open_ended or is_words)
        and not isinstance(getattr(node, "ctx", None), ast.Store)
    ):
        for dropped in items if len(items) <= _FEW_ITEMS else (items[0], items[-1]):
            yield _changed(node, elts=[item for item in items if item is not dropped])


@_changes.register
def _call(node: ast.Call) -> Iterator[ast.AST]:
    match node.func:
        case ast.Name(id=name) if name in _FUNCTIONS:
            yield _changed(node, func=_changed(node.func, id=_FUNCTIONS[name]))
        case ast.Name(id="sorted"):
            yield _changed(node, func=_changed(node.func, id="list"), keywords=[])
        case ast.Name(id="replace"):
            for dropped in node.keywords:
                yield _changed(
                    node, keywords=[keyword for keyword in node.keywords if keyword is not dropped]
                )
        case ast.Attribute(attr=name) if name in _METHODS:
            yield _changed(node, func=_changed(node.func, attr=_METHODS[name]))
        case ast.Attribute(attr=name, value=receiver) if name in _FORGETTABLE_METHODS:
            yield receiver


@_changes.register(ast.Expr)
@_changes.register(ast.AugAssign)
@_changes.register(ast.Break)
@_changes.register(ast.Continue)
def _statement(node: ast.stmt) -> Iterator[ast.AST]:
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Yield | ast.YieldFrom):
        yield ast.Expr(ast.YieldFrom(ast.Tuple([], ast.Load())))  # the function stays a generator
    else:
        yield ast.Pass()
