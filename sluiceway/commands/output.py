"""Writes reports to stdout, and to the files that ``--output FORMAT=FILE`` names."""

import errno
import os
import stat
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Self, TextIO

from sluiceway.commands.arguments import Arguments, Format, UsageProblem
from sluiceway.job_log.escapes import make_encodable
from sluiceway.model.text import make_visible
from sluiceway.reports.lines import Line, as_text

if TYPE_CHECKING:
    from sluiceway.reports.terminal import Painter


class Output:
    """A stream for reports, plus files that get a copy of each report.

    Write errors are recorded and not raised, so that a closed pipe or a full disk can't stop a
    deploy halfway.
    """

    def __init__(self, stream: TextIO, *, colours: bool = False) -> None:
        self.stream = stream
        self.stream_error: OSError | None = None
        self.has_written = False
        self.files: Mapping[Path, Format] = {}
        self.file_errors: list[str] = []
        self._colours = colours
        self._painter: Painter | None = None

    @classmethod
    def for_stream(cls, stream: TextIO, args: Arguments) -> Self:
        """Create an output that uses colours if the stream and the options allow them."""
        return cls(stream, colours=wants_colours(stream, args.environ, no_color=args.no_color))

    def report(
        self, report_format: Format, lines: Sequence[Line], render: Callable[[Format], str]
    ) -> None:
        """Write a report to the stream and the files: ``lines`` for text, ``render`` otherwise."""

        def render_file(file_format: Format) -> str:
            return as_text(lines) if file_format is Format.TEXT else render(file_format)

        if report_format is Format.TEXT:
            self.lines(lines)
        else:
            self.text(render(report_format))
        self.write_files(render_file)

    def lines(self, lines: Iterable[Line]) -> None:
        """Write lines to the stream. On a terminal, they are wrapped to its width."""
        width = _terminal_width(self.stream)
        if not width and not self._colours:
            self.text(as_text(lines))
            return

        from sluiceway.reports.terminal import Painter, wrap_line  # noqa: PLC0415 - rich is slow

        if self._colours and self._painter is None:
            self._painter = Painter()
        for line in lines:
            parts = wrap_line(line, width) if width else [line]
            for part in parts:
                self.text(self._painter.paint(part) if self._painter else as_text([part]))

    def text(self, text: str) -> None:
        """Write and flush ``text``. Characters that the stream can't encode are replaced."""
        if self.stream_error is not None:
            return
        self.has_written = True
        try:
            self.stream.write(make_encodable(text, self.stream.encoding))
            self.stream.flush()
        except OSError as error:
            self.stream_error = error
            # Send the buffered rest to /dev/null, or Python would print an error when it exits.
            with suppress(OSError, ValueError), Path(os.devnull).open("wb") as devnull:
                os.dup2(devnull.fileno(), self.stream.fileno())

    def write_files(self, render: Callable[[Format], str]) -> None:
        for path, file_format in self.files.items():
            content = render(file_format).encode("utf-8", "backslashreplace")
            try:
                write_atomically(path, content)
            except OSError as error:
                name = make_visible(str(path))
                self.file_errors.append(f"{name} can't be written: {error.strerror}")


def wants_colours(stream: TextIO, environ: Mapping[str, str], *, no_color: bool = False) -> bool:
    """Return True for a terminal, unless the user turned colours off (see no-color.org)."""
    if no_color or environ.get("NO_COLOR") or environ.get("TERM") == "dumb":
        return False
    return stream.isatty()


def write_atomically(path: Path, content: bytes) -> None:
    """Write a file completely or not at all. It gets the permissions of a new file.

    A link is followed and stays a link. A special file, such as a pipe, is written to directly.
    """
    if path.exists() and not path.is_file():
        path.write_bytes(content)
        return

    target = Path(os.path.realpath(path))
    temporary = target.with_name(f".{target.name[:64]}.{os.urandom(8).hex()}")
    try:
        with temporary.open("xb") as stream:
            stream.write(content)
        temporary.replace(target)
    finally:
        with suppress(OSError):
            temporary.unlink()


def parse_report_files(values: Iterable[str]) -> dict[Path, Format]:
    """Parse the values of ``--output``. Raises ``UsageProblem`` if a file can't be written.

    This runs first, so that a deploy doesn't end with a report that it can't save.
    """
    files = []
    for value in values:
        format_name, _, file = value.partition("=")
        if problem := _find_syntax_problem(format_name, file) or _find_write_problem(Path(file)):
            raise UsageProblem(f"--output {make_visible(value)}: {problem}")
        files.append((Path(file), Format(format_name)))

    real_paths = [os.path.realpath(path) for path, _format in files]
    for path, _format in files:
        if real_paths.count(os.path.realpath(path)) > 1:
            raise UsageProblem(
                f"--output: two reports for {make_visible(str(path))}: name another file"
            )
    return dict(files)


def _find_syntax_problem(format_name: str, file: str) -> str | None:
    if format_name not in list(Format) or not file:
        return f"expected FORMAT=FILE; the formats are {', '.join(Format)}"
    if file == "-":
        return f"expected a file; for stdout, use --format {format_name}"
    return None


def _find_write_problem(path: Path) -> str | None:
    directory = Path(os.path.realpath(path)).parent
    try:
        mode = _read_mode(path)
        if mode is None and not directory.is_dir():
            return f"there is no directory {make_visible(str(path.parent))}: create it first"
    except OSError as error:
        return f"this can't be written: {error.strerror}; name another file"

    if mode is None or stat.S_ISREG(mode):
        # `write_atomically` creates a new file in the directory.
        is_writable = os.access(directory, os.W_OK | os.X_OK)
    elif stat.S_ISDIR(mode):
        return "this is a directory; name a file in it"
    else:
        is_writable = os.access(path, os.W_OK)

    if not is_writable:
        return f"this can't be written: {os.strerror(errno.EACCES)}; name another file"
    return None


def _read_mode(path: Path) -> int | None:
    """Return the file's mode, or None if it doesn't exist. Other errors are raised."""
    try:
        return path.stat().st_mode
    except FileNotFoundError:
        return None


def _terminal_width(stream: TextIO) -> int:
    """Return the width in columns, or 0 if it is unknown or the stream is not a terminal."""
    try:
        return os.get_terminal_size(stream.fileno()).columns if stream.isatty() else 0
    except (OSError, ValueError):
        return 0
