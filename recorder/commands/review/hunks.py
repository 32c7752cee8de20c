"""Finds the differences between two recordings, and undoes them in a step."""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import groupby

from recorder.commands.review.pairs import short_digest
from recorder.commands.review.text_diff import Edit, TextDiffer
from sluiceway.recordings.format import RecordedCommand, RecordedStep, Recording

# The kinds of hunk that code checks for. A kind is also the hunk's title, and part of its id.
NEW_STEP = "new step"
REMOVED_STEP = "removed step"
SNAPSHOT_ONLY = "snapshot alone"
_STDOUT = "stdout"
_STDERR = "stderr"
_EXIT_CODE = "exit code"
_FILE = "file"

_NOT_STARTED = "not started"


@dataclass(eq=False)
class Hunk:
    """One difference in one recording."""

    kind: str
    """What differs, such as ``stdout`` or ``new file``."""
    edit: Edit = field(default_factory=Edit)
    step: str = ""
    subject: str = ""
    """The name of the command or the path of the file that differs."""
    command_index: int = 0
    """The position of the command in the new step."""
    effects: list[str] = field(default_factory=list)
    """The changed snapshot lines that this hunk is proven to cause."""
    possible_effects: list[str] = field(default_factory=list)

    @cached_property
    def id(self) -> str:
        """The id that equal hunks share. It depends only on their text, so it is stable."""
        if self.kind == SNAPSHOT_ONLY:
            return short_digest(self.kind, sorted(set(self.effects)))
        return short_digest(self.kind, self.edit.key)


def find_hunks(old: Recording, new: Recording) -> Iterator[Hunk]:
    """Yield the differences, ignoring which cluster each recording was made on."""
    differ = TextDiffer()
    for edit in differ.find_edits(_format_header(old), _format_header(new)):
        yield Hunk("head of the recording", edit)

    unmatched_steps = {step.name: step for step in old.steps}
    for new_step in new.steps:
        old_step = unmatched_steps.pop(new_step.name, None)
        if old_step is None:
            yield Hunk(NEW_STEP, Edit(added=summarize_step(new_step)), step=new_step.name)
            continue
        for hunk in _compare_files(old_step, new_step, differ):
            yield replace(hunk, step=new_step.name)
        for hunk in _compare_commands(old_step.commands, new_step.commands, differ):
            yield replace(hunk, step=new_step.name)

    for step in unmatched_steps.values():
        yield Hunk(REMOVED_STEP, Edit(removed=summarize_step(step)), step=step.name)


def summarize_step(step: RecordedStep) -> str:
    """Return a step's name and its commands, with their exit codes and stderr."""
    commands = "".join(_summarize_command(command) for command in step.commands)
    return f"step {step.name}\n{commands}"


def undo_hunks(step: RecordedStep, hunks: Sequence[Hunk]) -> RecordedStep | None:
    """Return ``step`` with ``hunks`` undone.

    Only changes to output, exit codes and file contents can be undone. For any other hunk, return
    None, since the adapter would not run the old commands in a replay.
    """
    commands = list(step.commands)
    files = dict(step.files)
    groups = groupby(hunks, lambda hunk: (hunk.kind, hunk.subject, hunk.command_index))
    for (kind, subject, index), group in groups:
        edits = [hunk.edit for hunk in group]
        if kind == _FILE:
            files[subject] = _undo_edits(files[subject], edits)
        elif kind in (_STDOUT, _STDERR, _EXIT_CODE):
            commands[index] = _undo_in_command(commands[index], kind, edits)
        else:
            return None
    return replace(step, commands=tuple(commands), files=files)


def _undo_in_command(command: RecordedCommand, kind: str, edits: Sequence[Edit]) -> RecordedCommand:
    if kind == _STDOUT:
        return replace(command, stdout=_undo_edits(command.stdout, edits))
    if kind == _STDERR:
        return replace(command, stderr=_undo_edits(command.stderr, edits))
    return replace(command, exit_code=_parse_exit_code(edits[0].removed))


def _undo_edits(content: bytes, edits: Sequence[Edit]) -> bytes:
    text = _decode(content)
    parts = []
    position = 0
    for edit in edits:
        parts.append(text[position : edit.offset])
        parts.append(edit.removed)
        position = edit.offset + len(edit.added)
    parts.append(text[position:])
    return "".join(parts).encode(errors="surrogateescape")


def _compare_files(old: RecordedStep, new: RecordedStep, differ: TextDiffer) -> Iterator[Hunk]:
    for path in sorted({*old.files, *new.files}):
        if path not in old.files:
            yield Hunk("new file", Edit(added=_decode(new.files[path])), subject=path)
        elif path not in new.files:
            yield Hunk("removed file", Edit(removed=_decode(old.files[path])), subject=path)
        else:
            for edit in differ.find_edits(_decode(old.files[path]), _decode(new.files[path])):
                yield Hunk(_FILE, edit, subject=path)


def _compare_commands(
    old: Sequence[RecordedCommand], new: Sequence[RecordedCommand], differ: TextDiffer
) -> Iterator[Hunk]:
    old_index_by_new = _match_commands(old, new)

    for old_index, command in enumerate(old):
        if old_index not in old_index_by_new.values():
            edit = Edit(removed=_summarize_command(command))
            yield Hunk("removed command", edit, subject=_command_name(command))

    for new_index, command in enumerate(new):
        name = _command_name(command)
        if new_index in old_index_by_new:
            old_command = old[old_index_by_new[new_index]]
            for kind, edit in _compare_command(old_command, command, differ):
                yield Hunk(kind, edit, subject=name, command_index=new_index)
        else:
            # The stdout is only context. It differs in each scenario, and would split the change.
            edit = Edit(added=_summarize_command(command), context_after=_decode(command.stdout))
            yield Hunk("new command", edit, subject=name)

    # Both lists show the old command lines, so that only their order can differ.
    new_order = [old_index_by_new[new_index] for new_index in sorted(old_index_by_new)]
    old_lines = "".join(f"{_command_line(old[index])}\n" for index in sorted(new_order))
    new_lines = "".join(f"{_command_line(old[index])}\n" for index in new_order)
    for edit in differ.find_edits(old_lines, new_lines):
        yield Hunk("order of commands", edit)


def _compare_command(
    old: RecordedCommand, new: RecordedCommand, differ: TextDiffer
) -> Iterator[tuple[str, Edit]]:
    for edit in differ.find_edits(_command_line(old), _command_line(new), by_word=True):
        yield "command line", edit
    for edit in differ.find_edits(_format_exit_code(old), _format_exit_code(new)):
        yield _EXIT_CODE, edit
    for edit in differ.find_edits(_decode(old.stdout), _decode(new.stdout)):
        yield _STDOUT, edit
    for edit in differ.find_edits(_decode(old.stderr), _decode(new.stderr)):
        yield _STDERR, edit
    for edit in differ.find_edits(_format_written_files(old), _format_written_files(new)):
        yield "written files", edit


def _format_written_files(command: RecordedCommand) -> str:
    files = command.written_files.items()
    return "".join(f"{name}:\n{_decode(content)}\n" for name, content in files)


def _match_commands(
    old: Sequence[RecordedCommand], new: Sequence[RecordedCommand]
) -> dict[int, int]:
    """Return the index of the old command that matches each new one, by the new one's index.

    Equal command lines are matched first, and then commands with the same name.
    """
    matches: dict[int, int] = {}
    for identify in (_command_line, _command_name):
        candidates: dict[str, list[int]] = {}
        for old_index, command in enumerate(old):
            if old_index not in matches.values():
                candidates.setdefault(identify(command), []).append(old_index)

        for new_index, command in enumerate(new):
            old_indexes = candidates.get(identify(command))
            if old_indexes and new_index not in matches:
                matches[new_index] = old_indexes.pop(0)
    return matches


def _format_header(recording: Recording) -> str:
    fields = {
        "description": recording.description,
        "repository": recording.repository,
        **recording.versions,
    }
    return "".join(f"{key}: {value}\n" for key, value in fields.items() if key != "server")


def _command_name(command: RecordedCommand) -> str:
    """Return the program and its subcommand, such as ``kubectl diff``."""
    positional = [word for word in command.invocation.argv if not word.startswith("-")]
    return " ".join(positional[:2])


def _command_line(command: RecordedCommand) -> str:
    """Return the arguments, directory and variables as words, each followed by a space."""
    invocation = command.invocation
    words = [*invocation.argv, "#", "in", invocation.cwd]
    words += [f"{name}={value}" for name, value in invocation.env.items()]
    return "".join(f"{_quote_word(word)} " for word in words)


def _quote_word(word: str) -> str:
    return shlex.quote(word) if not word or " " in word else word


def _summarize_command(command: RecordedCommand) -> str:
    stderr = "".join(f"  {line}\n" for line in _decode(command.stderr).splitlines())
    return f"$ {command.invocation}  # {_format_exit_code(command)}\n{stderr}"


def _format_exit_code(command: RecordedCommand) -> str:
    return _NOT_STARTED if command.exit_code is None else f"exit {command.exit_code}"


def _parse_exit_code(text: str) -> int | None:
    return None if text == _NOT_STARTED else int(text.removeprefix("exit "))


def _decode(content: bytes) -> str:
    return content.decode(errors="surrogateescape")
