"""Masking a tool's output and writing it to the job log."""

import base64
import io
import json
import os
import re
import sys
import threading
from pathlib import Path

import pytest

from sluiceway.job_log.log import JobLog
from sluiceway.job_log.masking import Masker, MaybeSecret, mask_url_credentials
from sluiceway.processes import Command, ProcessRunner
from tests.strategies import for_all, for_each, text_of, tuples_of

CANARY = "c4n4ry-v4lue"


def make_masker(*values: str) -> Masker:
    masker = Masker()
    masker.add(values)
    return masker


@for_all(tuples_of(text_of("ab\"\\\n'é<", 9, 4), 4), text_of("ab \"\\'é<", 6))
def test_no_spelling_of_a_value_remains(values: list[str], separator: str) -> None:
    text = separator.join(["", *values, *(json.dumps(value)[1:-1] for value in values), ""])
    masked = make_masker(*values).mask(text)
    assert not any(value in masked for value in values if len(value.strip()) >= 4)


class TestMasker:
    @pytest.mark.parametrize(
        ("value", "text", "expected"),
        [
            (CANARY, f"a {CANARY}, {CANARY}.", "a ***, ***."),
            ("four", "four times", "*** times"),
            ("two", "two dHdv", "two dHdv"),
            ("", "nothing", "nothing"),
            ("   \n \n", "a    b", "a    b"),
            ("on\nweb\nport: 80", "on web port: 80", "on web ***"),
            (f"  {CANARY}\n", f"x={CANARY}", "x=***"),
            ("-----BEGIN\r\nline-one\nline-two\n", "line-two -----BEGIN line-one", "*** *** ***"),
            ('pass"wo\\rd', r'{"a":"pass\"wo\\rd"}', '{"a":"***"}'),
            ("a<b>&c", r'"a\u003cb\u003e\u0026c"', '"***"'),
            ("pässword", r'"p\u00e4ssword" pässword', '"***" ***'),
            ("tab\tnew\nbell\a\x1b\x7f", r'Invalid value: "tab\tnew\nbell\a\x1b\x7f"', 'Invalid value: "***"'),
            ("key\U0001f511", r'p: "{\"p\":\"key\U0001F511\"}"', r'p: "{\"p\":\"***\"}"'),
            ('a"b&c', r'{"message":"Invalid value: \"a\\\"b\u0026c\""}', r'{"message":"Invalid value: \"***\""}'),
            ("nbsp\u00a0🙂\U000e0001", r'"nbsp\u00a0🙂\U000e0001"', '"***"'),
            ('in "json" in', r'"{\"a\":\"in \\\"json\\\" in\"}"', r'"{\"a\":\"***\"}"'),
            ("it's it", "a: 'it''s it'", "a: '***'"),
            ("bell\arings", "bellrings", "***"),
            ("\x01\x02\x03a", "a b", "a b"),
            ("lone\udc80half", "lone\udc80half", "***"),
        ],
    )
    def test_masks_every_spelling(self, value: str, text: str, expected: str) -> None:
        assert make_masker(value).mask(text) == expected

    @pytest.mark.parametrize(
        ("text", "expected"),
        [
            (f"\x1b[31m-a: {CANARY}\x1b[m", "\x1b[31m-a: ***\x1b[m"),
            (f"\x1b[31m-a: {CANARY[:5]}\x1b[7m{CANARY[5:]}\x1b[m", "-a: ***"),
            ("\x1b[31m-a: b\x1b[m", "\x1b[31m-a: b\x1b[m"),
        ],
    )
    def test_masks_a_partly_coloured_value(self, text: str, expected: str) -> None:
        assert make_masker(CANARY).mask_diff_line(text) == expected

    @pytest.mark.parametrize("value", [CANARY, "subjects?_d=1>>>", "ünïcode ÿÿÿ?", "four", "trailing\n"])
    def test_masks_base64(self, value: str) -> None:
        content = value.encode()
        forms = [base64.b64encode(content).decode(), base64.urlsafe_b64encode(content).decode()]
        forms += [form.rstrip("=") for form in forms]
        assert make_masker(value).mask(" ".join(forms)) == "*** *** *** ***"

    def test_longest_value_wins(self) -> None:
        assert make_masker("word", "password", "password-longer").mask("password-longer password word") == "*** *** ***"

    def test_overlapping_values_are_masked_completely(self) -> None:
        assert make_masker("abcdef", "defghi").mask("-abcdefghi-") == "-***-"
        assert make_masker("abab").mask("-ababab-") == "-***-"
        assert make_masker("abcdef", "cd-ef", "bcde").mask("abcdef") == "***"

    def test_values_may_be_added_at_any_time(self) -> None:
        masker = Masker()
        assert masker.mask(CANARY) == CANARY
        masker.add([CANARY])
        masker.add(iter(["other"]))
        assert masker.mask(f"{CANARY} other") == "*** ***"

    def test_repr_contains_no_value(self) -> None:
        assert CANARY not in repr(make_masker(CANARY))

    @pytest.mark.slow
    def test_concurrent_additions_are_all_kept(self) -> None:
        masker = Masker()
        values = [f"value-{number:04}" for number in range(400)]
        threads = [threading.Thread(target=masker.add, args=([value],)) for value in values]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(5)
        assert set(masker.mask(" ".join(values)).split()) == {"***"}


@for_each(
    [
        (
            f"run 'git fetch https://me:{CANARY}@git.example/r.git main'",
            "run 'git fetch https://***@git.example/r.git main'",
        ),
        (f'Get \\"https://{CANARY}@h:1/a@b\\": refused', 'Get \\"https://***@h:1/a@b\\": refused'),
        (f"proxy http://me:{CANARY}@{CANARY}@h, postgres://a:b@c", "proxy http://***@h, postgres://***@c"),
        (
            f"evalsymlink failure on '/repo/web/git::https:/me:{CANARY}@h/r'",
            "evalsymlink failure on '/repo/web/git::https:/***@h/r'",
        ),
        ("https://example.com/@a ab@example.com a://b c@d", "https://example.com/@a ab@example.com a://b c@d"),
    ]
)
def test_url_credentials_are_masked(text: str, expected: str) -> None:
    assert mask_url_credentials(text) == expected


class MemoryLog(JobLog):
    """A job log in memory."""

    def __init__(self, *, github: bool = False) -> None:
        self.stream = io.StringIO()
        super().__init__(self.stream, github=github)

    def lines(self) -> list[str]:
        text = self.stream.getvalue()
        assert not text or text.endswith("\n")
        assert "\r" not in text
        return text.split("\n")[:-1]


def executed_commands(lines: list[str]) -> list[str]:
    """Return the workflow commands that GitHub's runner would execute, including the old ##[…] syntax."""
    commands, token = [], None
    for line in lines:
        command = re.match(r"\s*::([^ :]+)[^:]*::(.*)", line) or re.search(r"##\[([^ \]]+)[^\]]*\](.*)", line)
        if command is None:
            continue
        if token is not None:
            token = None if command[1] == token else token
        elif command[1] == "stop-commands":
            token = command[2]
        else:
            commands.append(command[1])
    assert token is None, "a region was left open"
    return commands


HOSTILE = [
    "::set-env name=PATH::/evil",
    "  ::add-mask::e",
    "##[add-path]/evil",
    "text ##[set-output name=a]b",
    "::stop-commands::mine",
    "::mine::",
    "a\n::set-env name=A::b",
    "a\r::set-env name=A::b",
    "\x1b[0m::set-env name=A::b",
    "::error::fake",
]


class TestJobLog:
    def test_prefixes_tool_output_with_the_stack_id(self) -> None:
        log = MemoryLog()
        log.write_tool_output("envs/prod:web", "Error: conflict  ")
        log.write_tool_output("web", "")
        log.write_tool_output("web", "one\ntwo\r\nthree\rfour")
        assert log.lines() == [
            "envs/prod:web | Error: conflict",
            "web |",
            "web | one",
            "web | two",
            "web | three",
            "web | four",
        ]

    def test_strips_escapes(self) -> None:
        log = MemoryLog()
        log.write_tool_output("w\x1b[1meb", "\x1b]0;t\x07a\x00")
        log.write("b\x1b[2J")
        log.annotate("error", "c\x07", file="d\x1bc.yaml")
        assert log.lines() == ["web | a", "b", "d.yaml: error: c"]

    def test_writes_own_messages_without_a_prefix(self) -> None:
        log = MemoryLog()
        log.write("previewing web")
        log.write("two\nlines")
        assert log.lines() == ["previewing web", "two", "lines"]

    def test_annotation_starts_with_the_location(self) -> None:
        log = MemoryLog()
        log.annotate("error", "unknown key", file="sluiceway.yaml", line=3)
        log.annotate("warning", "no line", file="sluiceway.yaml")
        log.annotate("notice", "no place")
        assert log.lines() == [
            "sluiceway.yaml:3: error: unknown key",
            "sluiceway.yaml: warning: no line",
            "notice: no place",
        ]

    def test_flushes_each_write(self, tmp_path: Path) -> None:
        with (tmp_path / "log").open("w") as stream:
            JobLog(stream, github=False).write("a")
            assert (tmp_path / "log").read_text() == "a\n"

    def test_escapes_characters_that_the_encoding_lacks(self) -> None:
        content = io.BytesIO()
        stream = io.TextIOWrapper(content, encoding="ascii", newline="")
        JobLog(stream, github=False).write("é \udc80")
        log = MemoryLog()
        log.write("é \udc80")
        assert content.getvalue() == b"\\xe9 \\udc80\n"
        assert log.lines() == ["é \\udc80"]

    def test_survives_a_closed_pipe(self) -> None:
        reading, writing = os.pipe()
        os.close(reading)
        stream = os.fdopen(writing, "w")
        log = JobLog(stream, github=True)
        log.write_tool_output("web", "a")
        log.annotate("error", "b")
        log.close()
        with pytest.raises(BrokenPipeError):
            stream.close()

    def test_concurrent_lines_never_mix(self) -> None:
        log = MemoryLog(github=True)
        text = "x" * 200

        def write(stack: str) -> None:
            for number in range(50):
                log.write_tool_output(stack, text)
                if number % 10 == 0:
                    log.annotate("notice", stack)

        threads = [threading.Thread(target=write, args=(f"s{number}",)) for number in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(5)
        log.close()
        assert executed_commands(log.lines()) == ["notice"] * 20
        valid_line = re.compile(r"s[0-3] \| x{200}|::notice::s[0-3]|::stop-commands::[0-9a-f]{32}|::[0-9a-f]{32}::")
        assert [line for line in log.lines() if not valid_line.fullmatch(line)] == []


class TestInGithubActions:
    @pytest.mark.parametrize("text", HOSTILE)
    def test_tool_output_is_never_a_command(self, text: str) -> None:
        with MemoryLog(github=True) as log:
            log.annotate("error", "ours")
            log.write_tool_output("web", text)
            log.write(text)
            log.annotate("warning", "ours")
            log.write_tool_output(text, text)
        assert executed_commands(log.lines()) == ["error", "warning"]

    @pytest.mark.parametrize("text", HOSTILE)
    def test_annotation_cannot_inject_a_command(self, text: str) -> None:
        with MemoryLog(github=True) as log:
            log.annotate("error", text, file=text, line=1)
        assert executed_commands(log.lines()) == ["error"]

    def test_annotation_escapes_its_delimiters(self) -> None:
        log = MemoryLog(github=True)
        log.annotate("error", "50%: a,b\nnext\rlast", file="a:b,c%\n.yaml", line=3)
        log.annotate("warning", "no line", file="a.yaml")
        log.annotate("notice", "no place")
        assert log.lines() == [
            "::error file=a%3Ab%2Cc%25%0A.yaml,line=3::50%25: a,b%0Anext%0Alast",
            "::warning file=a.yaml::no line",
            "::notice::no place",
        ]

    def test_each_region_has_a_token_of_its_own(self) -> None:
        with MemoryLog(github=True) as log:
            for _ in range(3):
                log.write_tool_output("web", "a")
                log.write_tool_output("web", "b")
                log.annotate("notice", "c")
        opened = [line.rpartition(":")[2] for line in log.lines() if line.startswith("::stop-commands::")]
        assert len(set(opened)) == len(opened) == 3
        assert all(len(token) == 32 and f"::{token}::" in log.lines() for token in opened)

    def test_a_region_is_closed_when_an_exception_leaves_the_log(self) -> None:
        log = MemoryLog(github=True)
        with pytest.raises(ZeroDivisionError), log:  # noqa: PT012  # the exception leaves a log that was written to
            log.write_tool_output("web", "::set-env name=A::b")
            raise ZeroDivisionError
        assert executed_commands(log.lines()) == []
        assert log.lines()[-1] != "web | ::set-env name=A::b"

    def test_empty_log_writes_no_end_token(self) -> None:
        with MemoryLog(github=True) as log:
            log.close()
        assert log.lines() == []

    def test_closed_log_still_stops_commands(self) -> None:
        log = MemoryLog(github=True)
        log.close()
        log.write_tool_output("web", "::set-env name=A::b")
        log.close()
        assert executed_commands(log.lines()) == []

    def test_failed_write_leaves_no_text_unprotected(self) -> None:
        class Failing(io.StringIO):
            fail = False

            def write(self, text: str, /) -> int:
                if self.fail:
                    raise OSError
                return super().write(text)

        stream = Failing()
        with JobLog(stream, github=True) as log:
            stream.fail = True
            log.write_tool_output("web", "lost")
            stream.fail = False
            log.write_tool_output("web", "text ##[add-mask]x")
        assert executed_commands(stream.getvalue().split("\n")) == []


def test_a_tools_canary_never_reaches_the_log(tmp_path: Path) -> None:
    """Follow the whole path of a real run: the process, stripping escapes, masking and the job log."""
    masker = make_masker(CANARY, f"first-line\nsecond-{CANARY}")
    log = MemoryLog(github=True)
    program = (
        "import sys, base64, json\n"
        "value = sys.argv[1]\n"
        "write = sys.stderr.buffer.write\n"
        "write(f'plain {value}\\r{value}\\n'.encode())\n"
        "write(f'{value[:4]}\\033[1m{value[4:]}\\033[0m\\n'.encode())\n"
        "write(f'{value[:4]}\\0{value[4:]}\\n'.encode())\n"
        "write(base64.b64encode(value.encode()) + b'\\n')\n"
        "write(f'second-{value}\\n'.encode())\n"
        "write(b'x' * 1_048_570 + value.encode() + b'\\nend')\n"
    )
    with (
        log,
        ProcessRunner(
            environment={}, relay=lambda line: log.write_tool_output("web", masker.mask(line)), shown=log.write
        ) as runner,
    ):
        outcome = runner.run(Command((sys.executable, "-I", "-S", "-c", program, CANARY), cwd=tmp_path))
    assert CANARY in outcome.stderr
    text = log.stream.getvalue()
    assert CANARY[:6] not in text
    assert base64.b64encode(CANARY.encode()).decode() not in text
    assert log.lines()[1:-1] == [
        "web | plain ***",
        "web | ***",
        "web | ***",
        "web | ***",
        "web | ***",
        "web | ***",
        "web | (a line of 1048582 bytes left out)",
        "web | end",
    ]


def test_exempt_names_apply_to_maybe_secrets_only() -> None:
    masker = Masker()
    masker.add([*map(MaybeSecret, ("nginx", "admission", "postgres", "ingress-nginx!42")), "postgres"])
    masker.exempt(["ingress-nginx", "ingress-nginx-admission", "postgres"])
    line = "Job/ingress-nginx/ingress-nginx-admission not ready"
    assert masker.mask(line) == line
    assert masker.mask("nginx ingress-nginx!42 Service/postgres admission") == "*** *** Service/*** ***"
