"""The kinds of step in a scenario, and how each one is parsed.

A step is a mapping whose first key names its kind. ``edit``, ``write``, ``remove`` and ``pack``
change the repo's files. ``outside`` and ``publish`` act on the cluster or on a service, as someone
else would. All other kinds are actions of Sluiceway, and only those can be recorded.
"""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePosixPath
from typing import Final, Literal, get_args

from recorder.providers import shelf
from recorder.yaml_lines import LocatedNode, ScenarioError

Action = Literal["check", "check_version", "prepare", "preview", "drift", "diff", "deploy"]
ACTIONS: Final[tuple[Action, ...]] = get_args(Action)

TOOL_PLACEHOLDER: Final = "<tool>"
"""Means the tool that is being recorded, so that one file can serve several tools."""

Variables = tuple[tuple[str, str], ...]
_Fields = dict[str, LocatedNode]

# A step's name follows the colon of --replay, and names a directory in a recording of format 1.
_STEP_NAME: Final = r"\w[^/\\:\x00-\x1f]*"

# A file name can't contain a NUL byte or be longer than 255 bytes.
_IMPOSSIBLE_FILE_NAME: Final = re.compile(rb"\0|[^/]{256}")


@dataclass(frozen=True, slots=True)
class Edit:
    """Replace ``old``, which must occur exactly once in ``file``, with ``new``."""

    file: str
    old: str
    new: str


@dataclass(frozen=True, slots=True)
class Write:
    """Create or overwrite ``file``."""

    file: str
    text: str


@dataclass(frozen=True, slots=True)
class Remove:
    """Remove ``file``, which must exist and may be a directory."""

    file: str


@dataclass(frozen=True, slots=True)
class Pack:
    """Move ``directory`` into ``file``, a gzipped tar archive such as a packaged chart."""

    directory: str
    file: str


@dataclass(frozen=True, slots=True)
class Outside:
    """Run a command against the cluster, as someone other than Sluiceway would."""

    argv: tuple[str, ...]
    """The first word is a tool, or ``<tool>-<version>``."""
    killed_after: float | None = None
    """Seconds until the command is killed, like a cancelled job. It must still be running then."""
    may_fail: bool = False
    running: str = ""
    """Continue once the command has printed this string, and kill it when the scenario ends."""
    not_before: str = ""
    """An object such as ``Job/migrate`` that must exist before the kill, even on a slow machine."""
    killed: bool = False
    """Kill the command as soon as it has printed ``running``."""
    environment: Variables = ()

    # These fields time a command in ``meanwhile``. Without them, it waits for the first write.
    after: str = ""
    """Wait until the adapter has run a command that contains this string."""
    before: str = ""
    """Then wait until the adapter is about to run a command that contains this string."""
    between_looks: bool = False
    """Run after the first poll of a wait. That poll is then recorded too."""


@dataclass(frozen=True, slots=True)
class Publish:
    """Publish the current content of the directory ``chart`` to one of the scenario's services."""

    chart: str
    to: str


@dataclass(frozen=True, slots=True)
class ActionStep:
    """Run one of Sluiceway's actions, such as a preview or a deploy."""

    name: str
    action: Action
    recorded: bool
    """False for an *arranged* step, which only sets the scene and is not replayed."""
    stack: str = ""
    """The id of the stack to act on. If it is empty, the step acts on each stack in turn."""
    hash: str = ""
    """The approved hash. If it is empty, a deploy approves whatever its fresh preview shows."""
    repair_drift: bool = False
    may_fail: bool = False
    """Keep recording if this arranged step fails."""
    meanwhile: tuple[Outside, ...] = ()
    """What someone else runs between two of the adapter's commands."""
    environment: Variables = ()
    """The job's variables during this step. They are not written to the recording."""
    user: str = ""
    """The Kubernetes user to impersonate."""
    parallel: bool = False
    """Allow as many concurrent requests as in a real job, and let previews share what they read."""
    wait: bool | None = None
    """The command line's ``--wait`` flag."""
    out_of_time: bool = False
    """Let a deploy reach its time limit at once, so that a wait ends after its first attempt."""


FileStep = Edit | Write | Remove | Pack
Step = FileStep | Outside | Publish | ActionStep


def parse_steps(node: LocatedNode, tool: str) -> tuple[Step, ...]:
    """Parse the list of steps, and give each action a name."""
    steps = []
    names = _StepNames()
    for item in node.items():
        step = _parse_step(item)
        if isinstance(step, ActionStep):
            meanwhile = tuple(_fill_in_tool(outside, tool) for outside in step.meanwhile)
            step = replace(step, name=names.assign(step, item), meanwhile=meanwhile)
        elif isinstance(step, Outside):
            step = _fill_in_tool(step, tool)
        steps.append(step)
    return tuple(steps)


class _StepNames:
    """Keeps the names of recorded steps unique: the second ``preview`` becomes ``preview-2``."""

    def __init__(self) -> None:
        self._counts: Counter[str] = Counter()
        self._assigned: set[str] = set()

    def assign(self, step: ActionStep, node: LocatedNode) -> str:
        name = step.name or step.action
        if not step.recorded:
            return name

        self._counts[name] += 1
        if self._counts[name] > 1:
            name = f"{name}-{self._counts[name]}"
        if name in self._assigned:
            node.fail(f"an earlier step is also named {name}: rename one of them")
        self._assigned.add(name)
        return name


def _fill_in_tool(step: Outside, tool: str) -> Outside:
    program, *arguments = step.argv
    return replace(step, argv=(tool, *arguments)) if program == TOOL_PLACEHOLDER else step


def _parse_step(node: LocatedNode) -> Step:
    kind = _get_first_key(node)
    if kind not in _PARSERS:
        node.fail(f"a step must start with one of {', '.join(_PARSERS)}")
    return _PARSERS[kind](node)


def _get_first_key(node: LocatedNode) -> str:
    keys = node.keys()
    return keys[0] if keys else ""


def _parse_edit(node: LocatedNode) -> Edit:
    fields = node.mapping(("edit", "old", "new"), required=("old", "new"))
    return Edit(parse_relative_path(fields["edit"]), fields["old"].text(), fields["new"].text())


def _parse_write(node: LocatedNode) -> Write:
    fields = node.mapping(("write", "text"), required=("text",))
    return Write(parse_relative_path(fields["write"]), fields["text"].text())


def _parse_remove(node: LocatedNode) -> Remove:
    fields = node.mapping(("remove",))
    return Remove(parse_relative_path(fields["remove"]))


def _parse_pack(node: LocatedNode) -> Pack:
    fields = node.mapping(("pack", "to"), required=("to",))
    return Pack(parse_relative_path(fields["pack"]), parse_relative_path(fields["to"]))


def _parse_publish(node: LocatedNode) -> Publish:
    fields = node.mapping(("publish", "to"), required=("to",))
    chart = parse_relative_path(fields["publish"])
    return Publish(chart, to=fields["to"].one_of(("registry", "charts")))


def _parse_outside(node: LocatedNode, extra_keys: tuple[str, ...] = ()) -> Outside:
    """Parse an ``outside`` step. ``extra_keys`` are allowed too, and are left to the caller."""
    keys = ("outside", "killed_after", "not_before", "may_fail", "running", "killed", "environment")
    fields = node.mapping((*keys, *extra_keys))
    argv = fields["outside"].strings()
    if not argv:
        fields["outside"].fail("a command is expected")

    if argv[0] == shelf.PROGRAM:
        _check_shelf_command(node, argv, extra_keys)
    if "running" in fields:
        return _parse_background_command(node, argv, extra_keys)
    if "killed" in fields:
        fields["killed"].fail("killed requires the key running")

    seconds = _parse_optional(
        fields, "killed_after", r"[1-9]\d?", "a number of seconds from 1 to 99 is expected"
    )
    not_before = _parse_optional(
        fields, "not_before", r"\w+/\S+", "an object is expected, such as Job/migrate"
    )
    if not_before and not seconds:
        fields["not_before"].fail("not_before requires the key killed_after")

    return Outside(
        argv,
        killed_after=float(seconds) if seconds else None,
        may_fail=parse_flag(fields, "may_fail"),
        not_before=not_before,
        environment=_parse_environment(fields),
    )


def _check_shelf_command(
    node: LocatedNode, argv: tuple[str, ...], extra_keys: tuple[str, ...]
) -> None:
    """Check a command for the test provider's store, which takes no options for a process."""
    node.mapping(allowed=("outside", *extra_keys))
    try:
        shelf.parse_arguments(argv[1:])
    except ScenarioError as error:
        node.fail(str(error))


def _parse_background_command(
    node: LocatedNode, argv: tuple[str, ...], extra_keys: tuple[str, ...]
) -> Outside:
    fields = node.mapping(("outside", "running", "killed", "environment", *extra_keys))
    return Outside(
        argv,
        running=fields["running"].matching(r".+", "a string that the command prints is expected"),
        killed=parse_flag(fields, "killed"),
        environment=_parse_environment(fields),
    )


def _parse_action(action: Action, node: LocatedNode) -> ActionStep:
    keys = [action, "name", "stack", "may_fail", "environment", "user", "parallel", "meanwhile"]
    if action == "deploy":
        keys += ["hash", "repair_drift", "wait", "out_of_time"]
    elif action == "check":
        keys = [action, "name", "environment"]
    fields = node.mapping(keys)

    recorded = fields[action].one_of(("recorded", "arranged")) == "recorded"
    if action == "check" and not recorded:
        fields[action].fail("a check changes nothing, so it can only be recorded")
    if recorded and "may_fail" in fields:
        fields["may_fail"].fail(
            "may_fail is for arranged steps: the failure of a recorded step goes into the snapshot"
        )

    name_problem = "a name is expected: a letter or digit first, and no slash or colon"
    return ActionStep(
        name=_parse_optional(fields, "name", _STEP_NAME, name_problem),
        action=action,
        recorded=recorded,
        stack=fields["stack"].text() if "stack" in fields else "",
        hash=fields["hash"].text() if "hash" in fields else "",
        repair_drift=parse_flag(fields, "repair_drift"),
        may_fail=parse_flag(fields, "may_fail"),
        meanwhile=_parse_meanwhile(fields),
        environment=_parse_environment(fields),
        user=_parse_optional(fields, "user", r".+", "a user name is expected"),
        parallel=parse_flag(fields, "parallel"),
        wait=fields["wait"].boolean() if "wait" in fields else None,
        out_of_time=parse_flag(fields, "out_of_time"),
    )


def _parse_meanwhile(fields: _Fields) -> tuple[Outside, ...]:
    if "meanwhile" not in fields:
        return ()
    return tuple(_parse_timed_outside(item) for item in fields["meanwhile"].items())


def _parse_timed_outside(node: LocatedNode) -> Outside:
    if _get_first_key(node) != "outside":
        node.fail("an outside step is expected")
    outside = _parse_outside(node, extra_keys=("after", "before", "between_looks"))

    fields = node.mapping(node.keys())
    after = _parse_optional(fields, "after", r".+", "a part of a command is expected")
    before = _parse_optional(fields, "before", r".+", "a part of a command is expected")
    between_looks = parse_flag(fields, "between_looks")
    if between_looks and (after or before):
        fields["between_looks"].fail("between_looks can't be combined with after or before")
    return replace(outside, after=after, before=before, between_looks=between_looks)


def _parse_environment(fields: _Fields) -> Variables:
    node = fields.get("environment")
    if node is None:
        return ()

    names = node.keys()
    for name in names:
        if not (name.isascii() and name.isidentifier()):
            node.fail(f"{name} is not a valid variable name")
    return tuple((name, value.text()) for name, value in node.mapping(names).items())


def _parse_optional(fields: _Fields, key: str, pattern: str, problem: str) -> str:
    """Return the value of ``key``, which must match ``pattern``, or "" if the key is absent."""
    return fields[key].matching(pattern, problem) if key in fields else ""


def parse_flag(fields: _Fields, key: str) -> bool:
    """Return the boolean value of ``key``, or false if the key is absent."""
    return key in fields and fields[key].boolean()


def parse_relative_path(node: LocatedNode) -> str:
    text = node.text()
    path = PurePosixPath(text)
    if path.is_absolute() or ".." in path.parts or not path.parts:
        node.fail("a relative path inside the example is expected")
    if _IMPOSSIBLE_FILE_NAME.search(text.encode()):
        node.fail("the path has a NUL byte, or a name longer than 255 bytes")
    return text


_PARSERS: Final[dict[str, Callable[[LocatedNode], Step]]] = {
    "edit": _parse_edit,
    "write": _parse_write,
    "remove": _parse_remove,
    "pack": _parse_pack,
    "outside": _parse_outside,
    "publish": _parse_publish,
    **{action: partial(_parse_action, action) for action in ACTIONS},
}
