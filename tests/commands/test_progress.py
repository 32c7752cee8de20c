import io
import re
import time

import pytest

from sluiceway.commands.progress import LogProgress, Progress, TerminalProgress
from sluiceway.job_log.log import JobLog
from sluiceway.model.rows import Row
from tests.fakes import stack

WEB, DB = stack("web"), stack("db\x1b[2J")
ROW = Row("web", "fake", "in-sync", seconds=61)


ESCAPE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")
UP = "\x1b[1A"


class Screen(io.StringIO):
    """A terminal; what it was sent is kept."""

    encoding = "utf-8"

    def isatty(self) -> bool:
        return True


@pytest.fixture
def screen(monkeypatch: pytest.MonkeyPatch) -> Screen:
    monkeypatch.setenv("TERM", "xterm")
    return Screen()


def plain_text(screen: Screen) -> str:
    return ESCAPE.sub("", screen.getvalue()).replace("\r", "\n")


def test_plain_lines() -> None:
    log = io.StringIO()
    plain = LogProgress(JobLog(log, github=False))
    plain.begin(DB)
    plain.end(WEB, ROW)
    with plain.paused():
        assert log.getvalue() == "db\\x1b[2J: started\nweb: in sync after 1 min 1 s\n"


def test_reminders_stop_during_a_prompt_and_after_the_end() -> None:
    log = io.StringIO()
    plain = LogProgress(JobLog(log, github=False), interval=0.005)
    with plain.paused():
        plain.begin(WEB)
        time.sleep(0.03)
        assert log.getvalue() == "web: started\n"
    limit = time.monotonic() + 10
    while log.getvalue().count("web: still running after ") < 2:
        assert time.monotonic() < limit
        time.sleep(0.005)
    plain.close()
    logged = log.getvalue()
    time.sleep(0.03)
    assert log.getvalue() == logged


def test_plain_lines_count_several_stacks() -> None:
    log = io.StringIO()
    plain = LogProgress(JobLog(log, github=False))
    plain.set_total(2)
    plain.end(WEB, ROW)
    plain.end(DB, ROW)
    assert [text[-15:] for text in log.getvalue().splitlines()] == ["s (1 of 2 done)", "s (2 of 2 done)"]


def test_terminal_counts_finished_stacks(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.set_total(2)
    live.begin(WEB)
    live.begin(DB)
    with live.paused():
        pass
    live.end(WEB, ROW)
    with live.paused():
        pass
    live.close()
    assert "0:00:00 0 of 2 done" in plain_text(screen)
    assert "0:00:00 1 of 2 done" in plain_text(screen)


def test_status_lines_do_not_erase_a_row(screen: Screen) -> None:
    live = TerminalProgress(screen)
    for running in (WEB, DB):
        live.begin(running)
    with live.paused():
        screen.write("first line\nsecond line\n")
    live.close()
    after = screen.getvalue().partition("second line\n")[2]
    drawn = after.partition("web")[0]
    assert "web" in after
    assert UP not in drawn


def test_a_name_that_is_too_long_keeps_its_end(screen: Screen, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "40")
    live = TerminalProgress(screen)
    live.begin(stack("apps/a-team-with-a-long-name/web-shop-7"))
    live.close()
    shown = next(text for text in plain_text(screen).splitlines() if "0:00:00" in text)
    assert shown.rstrip().endswith("0:00:00 ...with-a-long-name/web-shop-7")
    assert len(shown.strip()) <= 40


def test_quiet() -> None:
    quiet = Progress()
    quiet.begin(WEB)
    quiet.end(WEB, ROW)
    with quiet.paused():
        pass


def test_terminal_shows_each_running_stack_with_a_clock(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.begin(WEB)
    live.begin(DB)
    with live.paused():
        shown = screen.getvalue()
    live.close()
    plain = ESCAPE.sub("", shown)
    assert "0:00:00 web" in plain
    assert "0:00:00 db\\x1b[2J" in plain
    assert not screen.closed


def test_nothing_is_drawn_while_paused(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.begin(WEB)
    with live.paused():
        before = screen.getvalue()
        screen.write("a row\n")
        assert screen.getvalue() == f"{before}a row\n"
    live.end(WEB, ROW)
    live.close()


def test_log_line_appears_above_the_status_lines(screen: Screen) -> None:
    live = TerminalProgress(screen)
    log = JobLog(live, github=False)  # type: ignore[arg-type]  # a text stream in all that a log needs
    log.write("before")
    live.begin(WEB)
    long = "x" * 500
    log.write_tool_output("web", f"[red]{long}[/red] 1.5 :smile:")
    live.end(WEB, ROW)
    log.write("after")
    live.close()
    shown = screen.getvalue()
    assert shown.startswith("before\n")
    assert f"web | [red]{long}[/red] 1.5 :smile:\n" in shown
    assert shown.endswith("after\n")


def test_status_lines_are_erased_after_the_last_stack(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.begin(WEB)
    live.end(WEB, ROW)
    assert "web" not in screen.getvalue().rpartition("\x1b[2K")[2]
    live.end(WEB, ROW)
    live.begin(WEB)
    live.close()
    live.close()


def test_no_colours(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.begin(WEB)
    live.close()
    assert "\x1b[3" not in screen.getvalue()


def test_log_shows_only_new_waiting_lines() -> None:
    log = io.StringIO()
    plain = LogProgress(JobLog(log, github=False))
    for lines in (["a", "b"], ["a", "b"], ["a", "c\n"], list("abcdefg")):
        plain.show_waiting(WEB, lines)
    assert log.getvalue().replace("web: ", "").splitlines() == [*"ab", "c\\n", *"bcde", "waiting for 2 more"]


def test_terminal_shows_waiting_lines_below_their_stack(screen: Screen) -> None:
    live = TerminalProgress(screen)
    live.show_waiting(WEB, ["waiting for [bold]it"])
    live.begin(WEB)
    live.close()
    assert re.search(r"web *\n    waiting for \[bold\]it", plain_text(screen))
