import errno
import os
import sys
from pathlib import Path

import pytest

from sluiceway.commands.errors import exception_reason, safe_traceback
from sluiceway.commands.output import Output
from sluiceway.model.changes import Diff
from sluiceway.model.hashing import diff_hash
from tests.fakes import CANARY, UPDATE


def broken() -> Exception:
    try:
        try:
            int(CANARY)
        except ValueError:
            Output(None).text(CANARY)  # type: ignore[arg-type]  # to break in code of ours
    except AttributeError as error:
        return error
    raise AssertionError


def test_traceback_has_only_our_frames_and_no_message() -> None:
    error = broken()
    first, frame, cause = safe_traceback(error).splitlines()
    assert frame.startswith("  sluiceway/commands/output.py:")
    assert frame.endswith(" in text")
    assert (first, cause) == ("AttributeError", "ValueError")


def test_system_error_is_not_reported_as_a_bug() -> None:
    reason = exception_reason(OSError(errno.ENOSPC, CANARY, CANARY))
    assert reason.kind == "preparation-failed"
    assert reason.what == "The operating system refused a file or process operation: No space left on device"
    assert CANARY not in repr(reason)


def test_other_exceptions_are_bugs() -> None:
    assert exception_reason(OSError(CANARY)).kind == "internal-error"
    assert CANARY not in repr(exception_reason(KeyError(CANARY)))


@pytest.mark.parametrize("command", ["check", "preview"])
def test_a_bug_shows_no_traceback_and_no_value(program, monkeypatch, command):
    monkeypatch.setattr(program.adapter, "check_files", lambda _stack, _root: int(CANARY))
    ended = program(command)
    assert (ended.code, ended.out) == (1, "")
    assert ended.err == (
        "sluiceway: Sluiceway itself failed (ValueError). Please report it, with the command and the version.\n"
    )
    err = program(command, "--verbose").err
    assert "ValueError\n  sluiceway/commands/" in err
    assert CANARY not in err
    assert "Traceback" not in err


def writing_to(stream, program, *arguments):
    """Run the program with this stdout, and close it: that raises if it still holds what can't be written."""
    with stream, pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "stdout", stream)
        return program(*arguments)


def closed_pipe():
    reader, writer = os.pipe()
    os.close(reader)
    return os.fdopen(writer, "w")


@pytest.mark.parametrize("arguments", [["preview"], ["preview", "--format=json"], ["check"], ["--help"], ["schema"]])
def test_full_disk_is_reported(program, arguments):
    ended = writing_to(Path("/dev/full").open("w"), program, *arguments)  # noqa: SIM115 - closed there
    assert ended.code == 1
    assert ended.err.endswith("sluiceway: stdout can't be written: No space left on device\n")
    assert "Traceback" not in ended.err


@pytest.mark.slow
@pytest.mark.parametrize("arguments", [["preview", "-q"], ["stacks"], ["schema"]])
def test_closed_pipe_prints_no_message(program, arguments):
    ended = writing_to(closed_pipe(), program, *arguments)
    assert (ended.code, ended.err) == (1, "")


def test_closed_pipe_does_not_stop_a_deploy(program):
    program.adapter.previews = {"web": (UPDATE,)}
    approved = f"--hash={diff_hash(Diff('web', (UPDATE,)))}"
    ended = writing_to(closed_pipe(), program, "deploy", "web", "-q", approved, "--output=text=report.txt")
    assert (ended.code, ended.err, program.adapter.calls[-1]) == (1, "", "deploy web")
    assert (program.root / "report.txt").read_text().startswith("DEPLOYED  web")


def test_closed_streams(program):
    """Python has None in the place of a stream that was closed when it started."""
    with pytest.MonkeyPatch.context() as patch:
        for name in ("stdin", "stdout", "stderr"):
            patch.setattr(sys, name, None)
        with_none = program("preview", "web")
        for stream in (sys.stdin, sys.stdout, sys.stderr):
            stream.close()
    assert with_none.code == 0


def test_name_that_the_stream_cannot_encode(program):
    program.declare("dé")
    file = program.root / "out"
    assert writing_to(file.open("w", encoding="ascii"), program, "stacks").code == 0
    assert file.read_text().startswith("d\\xe9\n")
