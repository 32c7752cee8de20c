import errno

from sluiceway.commands.errors import reason_for, safe_traceback
from sluiceway.commands.output import Output
from tests.fakes import CANARY


def broken() -> Exception:
    try:
        try:
            int(CANARY)
        except ValueError:
            Output(None).text(CANARY)  # type: ignore[arg-type]  # to break in code of ours
    except AttributeError as error:
        return error
    raise AssertionError


def test_only_our_own_frames_and_no_text() -> None:
    error = broken()
    first, frame, cause = safe_traceback(error).splitlines()
    assert frame.startswith("  sluiceway/commands/output.py:")
    assert frame.endswith(" in text")
    assert (first, cause) == ("AttributeError", "ValueError")


def test_what_the_machine_refused_is_no_bug() -> None:
    reason = reason_for(OSError(errno.ENOSPC, CANARY, CANARY))
    assert reason.kind == "preparation-failed"
    assert reason.what == "The machine refused a file or a process: No space left on device"
    assert CANARY not in repr(reason)


def test_all_else_is() -> None:
    assert reason_for(OSError(CANARY)).kind == "internal-error"
    assert CANARY not in repr(reason_for(KeyError(CANARY)))
