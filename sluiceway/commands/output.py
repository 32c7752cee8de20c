"""stdout: where a report goes, and nothing else."""

import errno
import os
import stat
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from secrets import token_hex
from typing import TYPE_CHECKING, TextIO

from sluiceway.commands.arguments import Arguments, Format, UsageProblem
from sluiceway.job_log.escapes import writable
from sluiceway.model.text import visible
from sluiceway.reports.lines import Line, as_text

if TYPE_CHECKING:
    from sluiceway.reports.terminal import Painter


class Output:
    """Writes reports. A reader that is gone or a full disk never stops work half-way: ``lost`` remembers it.

    ``stream`` is what it writes to; ``colours`` lets a terminal show lines in colour. On a terminal, lines that are
    wider than it are folded; what goes into a file or a pipe is not. ``unwritten`` says which copies in files have
    failed.
    """

    def __init__(self, stream: TextIO, *, colours: bool = False) -> None:
        self.lost: OSError | None = None
        self.unwritten: list[str] = []
        self.stream = stream
        self._colours = colours
        self._painter: Painter | None = None

    @classmethod
    def on(cls, stream: TextIO, args: Arguments) -> "Output":
        """Return the output on ``stream``, in colour if it is a terminal and ``args`` let it."""
        return cls(stream, colours=wants_colours(stream, args.environ, no_color=args.no_color))

    def lines(self, lines: Iterable[Line]) -> None:
        """Write each line as it comes."""
        width = columns(self.stream)
        for one in lines:
            for part in _folded(one, width) if width else (one,):
                self.text(self._painted(part) if self._colours else as_text((part,)))

    def text(self, text: str) -> None:
        """Write ``text`` at once; what the stream's encoding can't hold is written as ASCII, or as an escape."""
        if self.lost is not None:
            return
        try:
            self.stream.write(writable(text, self.stream.encoding))
            self.stream.flush()
        except OSError as error:
            self.lost = error
            _discard(self.stream)

    def _painted(self, one: Line) -> str:
        if self._painter is None:
            from sluiceway.reports.terminal import Painter  # noqa: PLC0415 - rich is heavy, and only for a terminal

            self._painter = Painter()
        return self._painter.painted(one)


def _folded(one: Line, width: int) -> Iterable[Line]:
    if one.whole or (one.text.isascii() and len(one.text) <= width):
        return (one,)
    from sluiceway.reports.terminal import folded  # noqa: PLC0415 - only for a line that may be too wide

    return folded(one, width)


def columns(stream: TextIO) -> int:
    """Return how wide the terminal is that ``stream`` is; 0 where it is none, or doesn't say."""
    try:
        return os.get_terminal_size(stream.fileno()).columns if stream.isatty() else 0
    except (OSError, ValueError):
        return 0


def wants_colours(stream: TextIO, environ: Mapping[str, str], *, no_color: bool = False) -> bool:
    """Tell whether reports on ``stream`` are coloured: on a terminal, unless someone asked for none (no-color.org)."""
    return stream.isatty() and not no_color and not environ.get("NO_COLOR") and environ.get("TERM") != "dumb"


def _discard(stream: TextIO) -> None:
    """Send what the stream still holds nowhere, or Python complains about it when it ends."""
    with suppress(OSError, ValueError):
        nowhere = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nowhere, stream.fileno())
        os.close(nowhere)


@dataclass(frozen=True, slots=True)
class Copy:
    """One file that the report goes to. ``path`` is as it was typed, relative to the current directory."""

    form: Format
    path: Path


def copies(args: Arguments) -> tuple[Copy, ...]:
    """Return the copies that were asked for. Raises :class:`UsageProblem` for those that can't be made.

    Asked before anything is run: a deploy must not find out afterwards that its report has no place.
    """
    found = tuple(_copy(typed) for typed in args.output or ())
    places = [os.path.realpath(copy.path) for copy in found]
    for copy, place in zip(found, places, strict=True):
        if places.count(place) > 1:
            raise UsageProblem(f"--output: two reports for {visible(str(copy.path))}: name another file")
    return found


def write_copies(output: Output, asked: Sequence[Copy], made: Callable[[Format], str]) -> None:
    """Write what ``made`` gives for each form. What can't be written is remembered in ``output.unwritten``."""
    for copy in asked:
        text = made(copy.form)
        try:
            write_whole(copy.path, text.encode("utf-8", "backslashreplace"))
        except OSError as error:
            output.unwritten.append(f"{visible(str(copy.path))} can't be written: {error.strerror}")


def _copy(typed: str) -> Copy:
    form, equals, file = typed.partition("=")
    forms = [known.value for known in Format]
    if not equals or form not in forms or not file:
        raise UsageProblem(f"--output {visible(typed)}: it takes FORMAT=FILE; the formats are {', '.join(forms)}")
    path = Path(file)
    if file == "-":
        raise UsageProblem(f"--output {visible(typed)}: it takes a file; for stdout there is --format {form}")
    try:
        _check_place(typed, path)
    except OSError as error:
        raise UsageProblem(
            f"--output {visible(typed)}: this can't be written: {error.strerror}; name another file"
        ) from error
    return Copy(Format(form), path)


def _check_place(typed: str, path: Path) -> None:
    """Raise :class:`UsageProblem` or OSError for what is known to keep a report from ``path``."""
    mode = _mode(path)
    if stat.S_ISDIR(mode):
        raise UsageProblem(f"--output {visible(typed)}: this is a directory; name a file in it")
    directory = Path(os.path.realpath(path)).parent
    if not mode and not directory.is_dir():
        raise UsageProblem(
            f"--output {visible(typed)}: there is no directory {visible(str(path.parent))}: make it first"
        )
    written_to = mode and not stat.S_ISREG(mode)
    if not (os.access(path, os.W_OK) if written_to else os.access(directory, os.W_OK | os.X_OK)):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES))


def _mode(path: Path) -> int:
    """Return the mode of what is there, 0 for nothing. Raises OSError where it can't be told."""
    try:
        return path.stat().st_mode
    except FileNotFoundError:
        return 0


def write_whole(path: Path, content: bytes) -> None:
    """Write a file whole or not at all, with the rights that a new file has here; a link keeps leading to it.

    What is there and is no plain file (a pipe, ``/dev/stderr``) is written to as it is.
    """
    if path.exists() and not path.is_file():
        path.write_bytes(content)
        return
    place = Path(os.path.realpath(path))
    beside = place.with_name(f".{place.name[:64]}.{token_hex(8)}")
    try:
        with beside.open("xb") as stream:
            stream.write(content)
        beside.replace(place)
    finally:
        with suppress(OSError):
            beside.unlink()


if TYPE_CHECKING:
    from sluiceway.reports.terminal import Painter
