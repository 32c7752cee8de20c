"""A stand-in for Pulumi that prints the steps which a test gives it, in the form of the recorded ones."""

import json
import os
from collections import Counter
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import SimpleNamespace

from sluiceway.adapters.pulumi import adapter
from sluiceway.adapters.pulumi.output.events import SECRET_SIGNATURE
from sluiceway.adapters.pulumi.output.properties import SIGNATURE
from sluiceway.job_log.masking import Masker
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, ProcessRunner
from sluiceway.processes.protocol import APPENDED_FILE_MARKER
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.preview import preview_stack
from tests.fakes import World, override

MASKED_SECRET = {SIGNATURE: SECRET_SIGNATURE, "ciphertext": "[secret]"}
ROOT = "urn:pulumi:dev::app::pulumi:pulumi:Stack::app-dev"
PROVIDER = "urn:pulumi:dev::app::pulumi:providers:shelf::default"
KEY = "0b0e7a52-55b3-4c4b-9c0c-8d1f6f1f3a11"


def urn(name):
    return f"urn:pulumi:dev::app::shelf:index:Item::{name}"


def state(name="db", inputs=None, **more):
    inputs = inputs or {}
    identity = {"urn": urn(name), "custom": True, "id": f"{name}-1", "parent": ROOT, "provider": f"{PROVIDER}::{KEY}"}
    return {**identity, "inputs": inputs, "outputs": inputs, **more}


def step(op, old=None, new=None, paths=None, **more):
    detailed = paths and {path: {"diffKind": kind} for path, kind in paths.items()}
    return {"op": op, "urn": (new or old)["urn"], "old": old, "new": new, "detailedDiff": detailed, **more}


def create(name="db", /, **inputs):
    return step("create", None, state(name, inputs, id=""))


def update(old, new, *paths, name="db"):
    return step("update", state(name, old), state(name, new), dict.fromkeys(paths or new, "update"))


def replacement(name="db", *, old=None, delete_first=False, inputs=None):
    old = {**(old or state(name)), "delete": not delete_first}
    sides = old, state(name, inputs, id=""), {"shelf": "update-replace"}
    steps = [step("create-replacement", *sides), step("replace", *sides), step("delete-replaced", old)]
    return steps[::-1] if delete_first else steps


def plan_of(**goals):
    """Return a saved plan with the changed inputs of items by name, and under ``root`` the stack's changed outputs."""
    diffs = {
        ROOT if name == "root" else urn(name): {"outputDiff" if name == "root" else "inputDiff": {"updates": values}}
        for name, values in goals.items()
    }
    return {"resourcePlans": {address: {"goal": goal} for address, goal in diffs.items()}}


def decrypted(value):
    """Return a secret as ``stack export --show-secrets`` prints it."""
    return {SIGNATURE: SECRET_SIGNATURE, "plaintext": json.dumps(value)}


def plaintexts(*values):
    """Return what ``pulumi config`` prints for the secrets of a plan, in their order."""
    return json.dumps(
        {f"sluiceway:secret{number}": {"value": json.dumps(value)} for number, value in enumerate(values)}
    )


def outputs(old, new, op="same"):
    return step(op, None if op == "create" else {"urn": ROOT, "outputs": old}, {"urn": ROOT, "outputs": new})


def diagnostic(message, severity="error", about=None):
    return {"diagnosticEvent": {"message": message, "severity": severity, "urn": about}}


def printed(*events, **summary):
    """Return the stream of steps, each of which begins and ends, and of other events, with the summary that fits."""
    steps = [event for event in events if "op" in event]
    distinct_steps = {(step["op"], step["urn"], (step["old"] or {}).get("id")) for step in steps}
    counts = Counter(op for op, *_ in distinct_steps)
    lines = [{"preludeEvent": {}}]
    for event in events:
        if "op" in event:
            lines += [{kind: {"metadata": event}} for kind in ("resourcePreEvent", "resOutputsEvent")]
        else:
            lines.append(event)
    lines.append({"summaryEvent": {"resourceChanges": counts, "result": "succeeded", **summary}})
    return "".join(f"{json.dumps(line)}\n" for line in lines)


def export(*resources, **more):
    return json.dumps({"deployment": {"resources": [{"urn": PROVIDER, "id": KEY}, *resources], **more}})


@dataclass
class Pulumi:
    """``answers`` maps a subcommand with its distinguishing flags to a stdout or an outcome."""

    world: World
    answers: dict = field(default_factory=dict)
    stack: Stack = field(default=Stack("app:dev", "app", "pulumi", name="dev"))
    plan: dict = field(default_factory=dict)
    calls: dict[str, Command] = field(default_factory=dict)
    log: list[str] = field(default_factory=list)

    @classmethod
    def at(cls, root):
        (root / "app").mkdir(parents=True)
        (root / "app/Pulumi.yaml").write_text("name: app\nruntime: python\n")
        (root / "app/Pulumi.dev.yaml").write_text("encryptionsalt: x\nconfig:\n  app:password: {secure: x}\n")
        return cls(World(root), {"version": "v3.274.1\n", "config": "{}", "stack": export()})

    def start(self, command):
        flags = {"--refresh", "--diff", *(["--show-secrets"] if command.argv[1] == "stack" else [])}
        key = " ".join((command.argv[1], *(word for word in command.argv if word in flags)))
        key += " <secrets>" if command.argv[-1].endswith("/secrets.json") else ""
        self.calls[key] = command
        answer = self.answers[key]
        answer = answer.pop(0) if isinstance(answer, list) else answer
        outcome = Outcome("exited", 0, answer.encode()) if isinstance(answer, str) else answer
        for word in command.argv:
            if word.startswith("--save-plan="):
                Path(word.partition("=")[2]).write_text(json.dumps(self.plan))
            if word.startswith("--plan="):
                self.plan = json.loads(Path(word.partition("=")[2]).read_text())
        for line in outcome.stdout.decode().splitlines() if command.watch else ():
            command.watch(line)
        if command.appended:
            outcome = replace(outcome, stdout=self._with_files(command, outcome.stdout))
        return SimpleNamespace(wait=lambda: outcome)

    def _with_files(self, command, events):
        """Return the stdout of a preview: a document if it was asked for, the events, and the plan."""
        parts = [events, json.dumps(self.plan).encode()]
        if "--show-sames" in command.argv:
            begun = [
                json.loads(line)["resourcePreEvent"]["metadata"]
                for line in events.splitlines()
                if line.startswith(b'{"resourcePreEvent"') and line.endswith(b"}}")
            ]
            steps = [{"op": step.get("op"), "urn": step.get("urn"), "newState": step.get("new")} for step in begun]
            parts.insert(0, json.dumps({"steps": steps}, indent=4).encode())
        return APPENDED_FILE_MARKER.join(parts)

    def run(self, command):
        if command.argv[0] == "git":
            with ProcessRunner(environment={"PATH": os.environ["PATH"]}, relay=print, shown=print) as runner:
                return runner.run(command)
        return self.start(command).wait()

    def relay(self, _stack, _channel, text):
        masker = Masker()
        masker.add(self.world.masked)
        self.log.append(masker.mask(text))

    def job(self, **more):
        job = self.world.job(adapter, [self.stack], relay=self.relay)
        return override(job, open_runner=lambda *_given: nullcontext(self), **more)

    def row(self, *events, drift=False, **more):
        self.answers |= {"preview": printed(*events)} if events else {}
        return self._without_bugs(preview_stack(self.job(**more), self.stack, drift=drift))

    def deploy(self, approved=None, *, repair=False):
        def approve(row):
            return Approved(approved or row.hash)

        return self._without_bugs(deploy_stack(self.job(), self.stack, approve=approve, repair_drift=repair))

    def diff(self):
        return self._without_bugs(diff_stack(self.job(), self.stack))

    def _without_bugs(self, result):
        for _, error in self.world.bugs:
            raise error
        return result


def failing(*events, exit_code=1, stderr=""):
    return Outcome("exited", exit_code, printed(*events, result="failed").encode() if events else b"", stderr)


def lines(changes):
    return {
        change.name: (change.op, *([change.tracking] if change.tracking else []), *change.changed_keys)
        for change in changes
    }
