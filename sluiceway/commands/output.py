"""Writes reports: to stdout, and to the files that ``--output FORMAT=FILE`` names."""

import errno
import os
import stat
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, TextIO

from sluiceway.commands.arguments import Arguments, Format, UsageProblem
from sluiceway.job_log.escapes import make_encodable
from sluiceway.model.text import make_visible
from sluiceway.reports.lines import Line, as_text

if TYPE_CHECKING:
    from sluiceway.reports.terminal import Painter


class Output:
    """Writes reports. A closed pipe or a full disk never stops work half-way: ``lost`` remembers it.

    On a terminal, lines that are too wide are folded, and with ``colours`` coloured. ``files`` get a copy of the
    report, each in its own format; ``unwritten`` says which of them have failed.
    """

    def __init__(self, stream: TextIO, *, colours: bool = False) -> None:
        self.stream = stream
        self.lost: OSError | None = None
        self.files: Mapping[Path, Format] = {}
        self.unwritten: list[str] = []
        self._colours = colours
        self._painter: Painter | None = None

    @classmethod
    def on(cls, stream: TextIO, args: Arguments) -> "Output":
        """Return the output on ``stream``, in colour if it is a terminal and ``args`` let it."""
        return cls(stream, colours=wants_colours(stream, args.environ, no_color=args.no_color))

    def lines(self, lines: Iterable[Line]) -> None:
        """Write each line as it comes."""
        width = _columns(self.stream)
        if not width and not self._colours:
            self.text(as_text(lines))
            return
        from sluiceway.reports.terminal import Painter, wrap_line  # noqa: PLC0415 - rich is slow to import

        if self._colours and self._painter is None:
            self._painter = Painter()
        for one in lines:
            for part in wrap_line(one, width) if width else (one,):
                self.text(self._painter.paint(part) if self._painter else as_text((part,)))

    def text(self, text: str) -> None:
        """Write ``text`` at once; what the stream's encoding can't hold is written as ASCII, or as an escape."""
        if self.lost is not None:
            return
        try:
            self.stream.write(make_encodable(text, self.stream.encoding))
            self.stream.flush()
        except OSError as error:
            self.lost = error
            # What the stream still holds must go somewhere, or Python complains about it when it ends.
            with suppress(OSError, ValueError), Path(os.devnull).open("wb") as nowhere:
                os.dup2(nowhere.fileno(), self.stream.fileno())

    def write_files(self, render: Callable[[Format], str]) -> None:
        """Write into each of ``files`` what ``render`` gives for its format."""
        for path, form in self.files.items():
            content = render(form).encode("utf-8", "backslashreplace")
            try:
                write_atomically(path, content)
            except OSError as error:
                self.unwritten.append(
                    f"{make_visible(str(path))} can't be written: {error.strerror}"
                )

    def report(self, form: Format, lines: Sequence[Line], render: Callable[[Format], str]) -> None:
        """Write a whole report in ``form``, and into the files: ``lines`` as text, else what ``render`` gives."""
        if form is Format.TEXT:
            self.lines(lines)
        else:
            self.text(render(form))
        self.write_files(lambda its: as_text(lines) if its is Format.TEXT else render(its))


def _columns(stream: TextIO) -> int:
    """Return the width of the terminal that ``stream`` is; 0 where it is none, or doesn't say."""
    try:
        return os.get_terminal_size(stream.fileno()).columns if stream.isatty() else 0
    except (OSError, ValueError):
        return 0


def wants_colours(stream: TextIO, environ: Mapping[str, str], *, no_color: bool = False) -> bool:
    """Tell whether reports on ``stream`` are coloured: on a terminal, unless someone asked for none (no-color.org)."""
    return (
        stream.isatty()
        and not no_color
        and not environ.get("NO_COLOR")
        and environ.get("TERM") != "dumb"
    )


def report_files(given: Iterable[str]) -> dict[Path, Format]:
    """Return the file and format of each ``FORMAT=FILE``. Raises :class:`UsageProblem` for one that can't be written.

    Called before anything is run: a deploy must not find out afterwards that its report has no place.
    """
    found = []
    for typed in given:
        form, _, file = typed.partition("=")
        if problem := _problem(form, file):
            raise UsageProblem(f"--output {make_visible(typed)}: {problem}")
        found.append((Path(file), Format(form)))
    places = [os.path.realpath(path) for path, _form in found]
    for (path, _form), place in zip(found, places, strict=True):
        if places.count(place) > 1:
            raise UsageProblem(
                f"--output: two reports for {make_visible(str(path))}: name another file"
            )
    return dict(found)


def _problem(form: str, file: str) -> str | None:
    if form not in list(Format) or not file:
        return f"it takes FORMAT=FILE; the formats are {', '.join(Format)}"
    if file == "-":
        return f"it takes a file; for stdout there is --format {form}"
    path, directory = Path(file), Path(os.path.realpath(file)).parent
    try:
        mode = _mode(path)
        if stat.S_ISDIR(mode):
            return "this is a directory; name a file in it"
        if not mode and not directory.is_dir():
            return f"there is no directory {make_visible(str(path.parent))}: make it first"
    except OSError as error:
        return f"this can't be written: {error.strerror}; name another file"
    in_place = mode and not stat.S_ISREG(mode)
    allowed = os.access(path, os.W_OK) if in_place else os.access(directory, os.W_OK | os.X_OK)
    return (
        None
        if allowed
        else f"this can't be written: {os.strerror(errno.EACCES)}; name another file"
    )


def _mode(path: Path) -> int:
    """Return the mode of what is there, 0 for nothing. Raises OSError where it can't be told."""
    try:
        return path.stat().st_mode
    except FileNotFoundError:
        return 0


def write_atomically(path: Path, content: bytes) -> None:
    """Write a file whole or not at all, with the rights that a new file has here; a link keeps leading to it.

    What is there and is no plain file (a pipe, ``/dev/stderr``) is written to as it is.
    """
    if path.exists() and not path.is_file():
        path.write_bytes(content)
        return
    place = Path(os.path.realpath(path))
    beside = place.with_name(f".{place.name[:64]}.{os.urandom(8).hex()}")
    try:
        with beside.open("xb") as stream:
            stream.write(content)
        beside.replace(place)
    finally:
        with suppress(OSError):
            beside.unlink()


if TYPE_CHECKING:
    from sluiceway.reports.terminal import Painter
