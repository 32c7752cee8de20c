"""Where two recordings differ: in their head, their steps, files, commands, exit codes and output."""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import groupby

from recorder.commands.review.pairs import digest
from recorder.commands.review.text_diff import Comparison, Edit
from sluiceway.recordings.format import RecordedCommand, RecordedStep, Recording

NEW_STEP = "new step"
REMOVED_STEP = "removed step"
SNAPSHOT_ALONE = "snapshot alone"


@dataclass(eq=False)
class Hunk:
    """One difference in one recording. ``what`` differs (``stdout``), in ``where`` (a command, a file) of ``step``."""

    what: str
    edit: Edit = field(default_factory=Edit)
    step: str = ""
    where: str = ""
    command: int = 0
    """The index of the command in the new step."""
    follows: list[str] = field(default_factory=list)
    """The snapshot's lines that are proved to follow from it."""
    may_follow: list[str] = field(default_factory=list)

    @cached_property
    def id(self) -> str:
        """What equal hunks share. It is made of their text alone, so it is the same in the next review."""
        return digest(
            self.what, sorted(set(self.follows)) if self.what == SNAPSHOT_ALONE else self.edit.key
        )


def between(old: Recording, new: Recording) -> Iterator[Hunk]:
    """Yield what differs. Which cluster made a recording is not compared."""
    texts = Comparison()
    yield from (Hunk("head of the recording", edit) for edit in texts.edits(_head(old), _head(new)))
    former = {step.name: step for step in old.steps}
    for step in new.steps:
        if was := former.pop(step.name, None):
            for hunk in (*_files(was, step, texts), *_commands(was, step, texts)):
                yield replace(hunk, step=step.name)
        else:
            yield Hunk(NEW_STEP, Edit(added=outline(step)), step.name)
    yield from (
        Hunk(REMOVED_STEP, Edit(removed=outline(step)), step.name) for step in former.values()
    )


def outline(step: RecordedStep) -> str:
    """Return a step in short: its commands, and how each ended."""
    return f"step {step.name}\n" + "".join(map(_summary, step.commands))


def undone(step: RecordedStep, hunks: Sequence[Hunk]) -> RecordedStep | None:
    """Return ``step`` without ``hunks``. None if one is of a command itself: the adapter would not ask for that."""
    commands, files = list(step.commands), dict(step.files)
    for (what, where, at), group in groupby(
        hunks, lambda hunk: (hunk.what, hunk.where, hunk.command)
    ):
        edits = [hunk.edit for hunk in group]
        match what:
            case "stdout":
                commands[at] = replace(commands[at], stdout=_undo(commands[at].stdout, edits))
            case "stderr":
                commands[at] = replace(commands[at], stderr=_undo(commands[at].stderr, edits))
            case "exit code":
                word, code = edits[0].removed.split()
                commands[at] = replace(
                    commands[at], exit_code=int(code) if word == "exit" else None
                )
            case "file":
                files[where] = _undo(files[where], edits)
            case _:
                return None
    return replace(step, commands=tuple(commands), files=files)


def _undo(data: bytes, edits: Sequence[Edit]) -> bytes:
    text, parts, at = _text(data), [], 0
    for edit in edits:
        parts += [text[at : edit.offset], edit.removed]
        at = edit.offset + len(edit.added)
    return "".join([*parts, text[at:]]).encode(errors="surrogateescape")


def _head(recording: Recording) -> str:
    head = {
        "description": recording.description,
        "repository": recording.repository,
        **recording.versions,
    }
    return "".join(f"{key}: {value}\n" for key, value in head.items() if key != "server")


def _files(old: RecordedStep, new: RecordedStep, texts: Comparison) -> Iterator[Hunk]:
    for path in sorted({*old.files, *new.files}):
        was, now = _text(old.files.get(path, b"")), _text(new.files.get(path, b""))
        if path in old.files and path in new.files:
            yield from (Hunk("file", edit, where=path) for edit in texts.edits(was, now))
        else:
            yield Hunk(
                "new file" if path in new.files else "removed file", Edit(was, now), where=path
            )


def _commands(old: RecordedStep, new: RecordedStep, texts: Comparison) -> Iterator[Hunk]:
    partners = _partners(old.commands, new.commands)
    for at, command in enumerate(old.commands):
        if at not in partners.values():
            yield Hunk("removed command", Edit(removed=_summary(command)), where=_name(command))
    for at, command in enumerate(new.commands):
        if at in partners:
            for what, edit in _command(old.commands[partners[at]], command, texts):
                yield Hunk(what, edit, where=_name(command), command=at)
        else:
            # Its stdout is context: it is another in each scenario, and the change is one.
            yield Hunk(
                "new command",
                Edit(added=_summary(command), after=_text(command.stdout)),
                where=_name(command),
            )
    order = [partners[at] for at in sorted(partners)]
    was, now = (
        "".join(f"{_line(old.commands[at])}\n" for at in side) for side in (sorted(order), order)
    )
    yield from (Hunk("order of commands", edit) for edit in texts.edits(was, now))


def _command(
    old: RecordedCommand, new: RecordedCommand, texts: Comparison
) -> Iterator[tuple[str, Edit]]:
    yield from (
        ("command line", edit) for edit in texts.edits(_line(old), _line(new), by_word=True)
    )
    yield from (("exit code", edit) for edit in texts.edits(_exit(old), _exit(new)))
    yield from (("stdout", edit) for edit in texts.edits(_text(old.stdout), _text(new.stdout)))
    yield from (("stderr", edit) for edit in texts.edits(_text(old.stderr), _text(new.stderr)))


def _partners(old: Sequence[RecordedCommand], new: Sequence[RecordedCommand]) -> dict[int, int]:
    """Return the old index by the new one: of equal commands first, then of those with the same name."""
    partners: dict[int, int] = {}
    for known_by in (_line, _name):
        free = {
            at: known_by(command) for at, command in enumerate(old) if at not in partners.values()
        }
        for at, wanted in enumerate(map(known_by, new)):
            found = next((there for there, known in free.items() if known == wanted), None)
            if at not in partners and found is not None:
                partners[at] = found
                del free[found]
    return partners


def _name(command: RecordedCommand) -> str:
    """Return the program and its subcommand: ``kubectl diff``."""
    return " ".join([word for word in command.invocation.argv if not word.startswith("-")][:2])


def _line(command: RecordedCommand) -> str:
    asked = command.invocation
    words = [
        *asked.argv,
        "#",
        "in",
        asked.cwd,
        *(f"{name}={value}" for name, value in asked.env.items()),
    ]
    return "".join(
        f"{word} " if word and " " not in word else f"{shlex.quote(word)} " for word in words
    )


def _summary(command: RecordedCommand) -> str:
    said = "".join(f"  {line}\n" for line in _text(command.stderr).splitlines())
    return f"$ {command.invocation}  # {_exit(command)}\n{said}"


def _exit(command: RecordedCommand) -> str:
    return "not started" if command.exit_code is None else f"exit {command.exit_code}"


def _text(data: bytes) -> str:
    return data.decode(errors="surrogateescape")
