"""What the real tools printed when they failed: ``printed/<case>.<command>.<tool>-<version>.txt``.

That is stdout for a command with ``-json``, and stderr for ``init``. ``CANARY…`` stands where a value stood.
"""

from pathlib import Path

from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.job_log.writer import Log
from sluiceway.adapters.opentofu.output.messages import Heard
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

PRINTED = {path.stem: path for path in sorted(Path(__file__).with_name("printed").iterdir())}


def heard_in(example: str, log: Log) -> Heard:
    heard = Heard(log, "a while")
    for line in PRINTED[example].read_text(encoding="utf-8").splitlines():
        heard.take(line)
    return heard


def failure_of(example: str) -> Failure:
    _, does, tool = example.split(".", 2)
    command = Command(("tofu" if tool.startswith("opentofu") else "terraform", does), Path())
    stderr = PRINTED[example].read_text(encoding="utf-8") if does == "init" else ""
    said = heard_in(example, Log(lambda _line: None, ())).diagnostics
    return failure(command, Outcome("exited", 1, stderr=stderr), said)
