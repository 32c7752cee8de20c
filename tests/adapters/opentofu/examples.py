"""What the real tools printed when they failed: ``printed/<case>.<command>.<tool>-<version>.txt``.

That is stdout for a command with ``-json``, and stderr for ``init``. ``CANARY…`` replaces a value.
"""

from pathlib import Path

from sluiceway.adapters.opentofu.errors import explain_failure
from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.adapters.opentofu.output.messages import Messages
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

PRINTED = {path.stem: path for path in sorted(Path(__file__).with_name("printed").iterdir())}


def read_messages(example: str, log: LogWriter) -> Messages:
    messages = Messages(log, "a while")
    for line in PRINTED[example].read_text(encoding="utf-8").splitlines():
        messages.read_line(line)
    return messages


def explain_example(example: str) -> Failure:
    _, subcommand, tool = example.split(".", 2)
    command = Command(("tofu" if tool.startswith("opentofu") else "terraform", subcommand), Path())
    stderr = PRINTED[example].read_text(encoding="utf-8") if subcommand == "init" else ""
    diagnostics = read_messages(example, LogWriter(lambda _line: None, ())).diagnostics
    return explain_failure(command, Outcome("exited", 1, stderr=stderr), diagnostics)
