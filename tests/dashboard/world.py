"""A repo, a cluster and GitHub, all simulated: the commands run in this process, on the stand-in and its clock."""

import io
import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from copy import copy, deepcopy
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

from sluiceway.adapters import registry
from sluiceway.adapters.base import FileProblem, Preview, Workplace
from sluiceway.commands.arguments import Arguments
from sluiceway.commands.errors import run_command
from sluiceway.dashboard.body import Board, DashboardRow, parse_body
from sluiceway.dashboard.entry import Invocation
from sluiceway.dashboard.github import GitHub
from sluiceway.model.changes import Change, Diff, Holder
from sluiceway.model.facts import Facts
from sluiceway.model.hashing import diff_hash
from sluiceway.model.results import Deployed, DriftFound, Failure
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Output, Outputs
from sluiceway.model.stacks import Stack
from tests import fakes
from tests.dashboard.github.standin import GitHubServer, InProcess
from tests.dashboard.github.standin.state import Issue, Run
from tests.fakes import CONFLICT, FakeAdapter

_FIRST_SCANS: dict[str, Issue] = {}


@dataclass
class Live:
    """One stack: the version of its code, the deployed version (``out``), and its drift."""

    code: int = 0
    out: int = 0
    drift: int = 0
    gone: bool = False
    fails: bool = False

    def changes(self, code: int) -> tuple[Change, ...]:
        if code == self.out:
            return ()
        if self.gone:
            return (Change(f"ConfigMap/shop/old-{self.out}", "ConfigMap", f"shop/old-{self.out}", "delete"),)
        address = f"ConfigMap/shop/settings-{code}"
        return (Change(address, "ConfigMap", f"shop/settings-{code}", "update", changed_keys=("data.greeting",)),)

    def drifted(self) -> tuple[Change, ...]:
        if not self.drift:
            return ()
        owners = (Holder("kubectl-edit", "Update", None, "2026-03-02T08:00:00Z", ("spec.replicas",)),)
        name = f"shop/web-{self.drift}"
        return (Change(f"Deployment/{name}", "Deployment", name, "update", ("spec.replicas",), holders=owners),)


@dataclass(frozen=True)
class Circumstances:
    """The facts at the time of a deploy: who was allowed to tick, the changes, and the version of the code."""

    tickers: frozenset[str]
    changes: tuple[Change, ...]
    code: int
    has_rule: bool = False
    """Whether the default branch gave the stack a rule, and allowed deploys."""
    newest_code: int = 0
    """The default branch's code when the deploy began."""
    is_first_push_attempt: bool = False
    fails: bool = False


@dataclass
class Deploy:
    """One deploy that reached the cluster. ``records`` are the stack's deployments that were in progress."""

    stack: str
    hash: str
    repaired: bool
    records: tuple[int, ...] = ()
    circumstances: Circumstances | None = None


@dataclass
class SystemAdapter(FakeAdapter):
    """Also takes ``set``, has outputs and destroys. Its preview of a destroy is its usual one."""

    outputs: dict[str, dict[str, str] | Failure] = field(default_factory=dict)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:  # noqa: ARG002 - the protocol's
        return []

    def read_outputs(self, place: Workplace) -> Outputs | Failure:
        outputs = self._scripted_result("outputs", place, self.outputs.get(place.stack.id, {}))
        if isinstance(outputs, Failure):
            return outputs
        return Outputs({name: Output(value) for name, value in outputs.items()}, is_deployed=bool(outputs))

    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        return self.preview(place, keep=keep)


class Cluster:
    """The state of all stacks, and an adapter that previews and deploys them."""

    def __init__(self, names: Sequence[str]) -> None:
        self.stacks = {name: Live() for name in names}
        self.code: Callable[[str], int] = lambda stack: self.stacks[stack].code
        """Returns the version of a stack's code in the checked-out commit."""
        self.deploys: list[Deploy] = []
        self.records: Callable[[str], tuple[int, ...]] = lambda _stack: ()
        """The records by which a stack is being deployed."""
        self.witness: Callable[[str], Circumstances | None] = lambda _stack: None
        self.before_deploy: Callable[[str], None] = lambda _stack: None
        self.after_deploy: Callable[[str], None] = lambda _stack: None
        self.seals: Seals | None = None
        self.facts = Facts(is_first_deploy=False)
        """Previews have these only together with ``seals``. Without both, no row is deployed by a rule."""
        self.newest_codes: dict[str, int] = {}
        """The default branch's code of each stack during its last preview for a deploy."""
        self.adapter = SystemAdapter(
            previews=dict.fromkeys(names, self._preview),
            drifts=dict.fromkeys(names, self._drift),
            deploys=dict.fromkeys(names, self._deploy),
        )

    def hash(self, stack: str, *, drift: bool = False, code: int | None = None) -> str:
        """Return the hash that the stack's row would have now."""
        live = self.stacks[stack]
        changes = live.changes(self.code(stack) if code is None else code)
        drifted = live.drifted() if drift else ()
        if self.seals is None:
            return diff_hash(Diff(stack, changes, drifted))
        return Preview(Diff(stack, changes), seals=self.seals).hash_with(drifted)

    def _preview(self, place: Workplace) -> tuple[Change, ...] | Preview:
        stack = place.stack.id
        if not place.scanning:
            self.newest_codes[stack] = self.stacks[stack].code
        changes = self.stacks[stack].changes(self.code(stack))
        return changes if self.seals is None else Preview(Diff(stack, changes), seals=self.seals, facts=self.facts)

    def _drift(self, place: Workplace) -> DriftFound:
        return DriftFound(self.stacks[place.stack.id].drifted())

    def _deploy(self, place: Workplace) -> Deployed | Failure:
        stack = place.stack.id
        live, repairs = self.stacks[stack], self.adapter.repairs[-1]
        self.before_deploy(stack)
        self.deploys.append(
            Deploy(stack, self.hash(stack, drift=repairs), repairs, self.records(stack), self.witness(stack))
        )
        if live.fails:
            return CONFLICT
        live.out, live.gone = self.code(stack), False
        live.drift = 0 if repairs else live.drift
        self.after_deploy(stack)
        return Deployed((f"applied ConfigMap/shop/settings-{live.out}",))


@dataclass
class Outcome:
    """The result of one command."""

    code: int
    out: str
    log: str
    outputs: dict[str, str]
    result: Any


@dataclass
class World:
    """A repo at ``root`` whose ``sluiceway.yaml`` declares ``entries``, on the stand-in ``server``."""

    root: Path
    server: GitHubServer
    cluster: Cluster
    extra: dict[str, str] = field(default_factory=dict)
    codes: dict[str, dict[str, int]] = field(default_factory=dict)
    """The version of each stack's code, by commit."""
    configs: dict[str, str] = field(default_factory=dict)
    """The sluiceway.yaml of the commits before one that :meth:`merge` made."""
    github: GitHub | None = field(init=False)
    run: Run = field(init=False)
    _tips_config: str | None = None
    """The default branch's sluiceway.yaml, once :meth:`merge` has made one."""

    def __post_init__(self) -> None:
        self.github = InProcess(self.server).client()
        self.run = self.server.state.start_run()
        self.root.mkdir(exist_ok=True)
        self.declare()

    def declare(self, more: str = "", **entries: str) -> None:
        """Write sluiceway.yaml; ``entries`` has more keys of single stacks."""
        lines = []
        for name in self.cluster.stacks:
            (self.root / name).mkdir(exist_ok=True, parents=True)
            lines.append(f"  - {{path: {name}, tool: fake{', ' if name in entries else ''}{entries.get(name, '')}}}\n")
        (self.root / "sluiceway.yaml").write_text("stacks:\n" + "".join(lines) + more)

    # What happens in the repository.

    def push(self, *stacks: str, files: Sequence[str] = ()) -> str:
        """Change the code of stacks, or files of no stack."""
        self.codes[self.tip] = self._tips_code()
        for stack in stacks:
            self.cluster.stacks[stack].code += 1
        sha = self.server.state.push([*(f"{stack}/all.yaml" for stack in stacks), *files])
        self.codes[sha] = self._tips_code()
        return sha

    def merge(self, more: str = "", **entries: str) -> str:
        """Push another sluiceway.yaml. Runs of earlier commits check out the one that those had."""
        file, state = self.root / "sluiceway.yaml", self.server.state
        checked_out = file.read_text()
        self.configs = dict.fromkeys(state.commits, self._tips_config or checked_out) | self.configs
        self.declare(more, **entries)
        self._tips_config = file.read_text()
        state.files[file.name] = file.read_bytes()
        file.write_text(checked_out)
        return self.push(files=[file.name])

    def push_branch(self, branch: str, more: str = "", **entries: str) -> str:
        """Push another sluiceway.yaml to a new branch, and return its commit."""
        file, state = self.root / "sluiceway.yaml", self.server.state
        checked_out = file.read_text()
        self._tips_config = self._tips_config or checked_out
        state.files[file.name] = self._tips_config.encode()
        sha = state.force_push(self.tip, [file.name], branch)
        self.declare(more, **entries)
        self.configs[sha] = file.read_text()
        file.write_text(checked_out)
        return sha

    @property
    def tip(self) -> str:
        """The commit that the default branch is at."""
        return self.server.state.branches["main"]

    def _tips_code(self) -> dict[str, int]:
        return {stack: live.code for stack, live in self.cluster.stacks.items()}

    def first_scan(self, *stacks: str) -> None:
        """Push changes of ``stacks``, and create the dashboard that a first scan would write.

        Most tests start from one of a few states, so each state is scanned once, on a copy of GitHub.
        """
        if stacks:
            self.push(*stacks)
        state = self.server.state
        key = repr(
            (
                (self.root / "sluiceway.yaml").read_text(),
                self.cluster.stacks,
                self.cluster.seals is None,
                self.tip,
                self.now(),
                [*state.accounts],
            )
        )
        if key not in _FIRST_SCANS:
            other = copy(self)
            other.server = GitHubServer(deepcopy(state))
            other.github = InProcess(other.server).client()
            assert (other.job("schedule").code, other.server.violations) == (0, [])
            _FIRST_SCANS[key] = other.dashboard
        scanned = _FIRST_SCANS[key]
        with self.workflow("schedule"):
            state.open_issue(state.bot, scanned.title, scanned.body, [label.name for label in scanned.labels])
        self.cluster.adapter.calls.clear()

    # What GitHub's runner does.

    def job(self, event: str, payload: dict[str, Any] | None = None, **more: str) -> Outcome:
        """Run ``auto`` for an event, in a run of its own."""
        with self.workflow(event):
            return self.command("auto", event, payload, **more)

    @contextmanager
    def workflow(self, event: str, conclusion: str = "success") -> Iterator[Run]:
        """Start a workflow run, and end it on exit."""
        self.run = self.server.state.start_run(event)
        try:
            yield self.run
        finally:
            self.server.state.end_run(self.run, conclusion)

    def apply(self, deployment: int) -> Outcome:
        """Run ``apply`` in the workflow run that is under way."""
        return self.command("apply", deployment=deployment)

    def command(
        self, command: str, event: str = "workflow_dispatch", payload: dict[str, Any] | None = None, **more: Any
    ) -> Outcome:
        """Run one command in the workflow run that is under way. Upper-case keywords are environment variables."""
        job_directory = self.root.parent
        payload = {**self._repository(), **(payload or {})}
        if event == "push" and self.run.sha in self.server.state.commits:
            payload.setdefault("before", self.server.state.commits[self.run.sha].parent)
        if "issue" in payload:  # no later than the run that the edit began
            payload["issue"] = {"updated_at": self.run.at.isoformat(), **payload["issue"]}
        (job_directory / "event.json").write_text(json.dumps(payload))
        for name in ("output", "result.json"):
            (job_directory / name).unlink(missing_ok=True)
        environ = {
            **self.server.environment(),
            "GITHUB_RUN_ID": str(self.run.id),
            "GITHUB_RUN_ATTEMPT": str(self.run.attempt),
            "GITHUB_SHA": self.run.sha,
            "GITHUB_REF": "refs/heads/main",
            "GITHUB_EVENT_NAME": event,
            "GITHUB_EVENT_PATH": str(job_directory / "event.json"),
            "GITHUB_OUTPUT": str(job_directory / "output"),
            **self.extra,
            **{name: value for name, value in more.items() if name.isupper()},
        }
        if event != "pull_request":  # whose checkout is not the default branch
            self._publish_config(Path(environ.get("GITHUB_WORKSPACE", self.root)))
        options = {name: value for name, value in more.items() if name.islower()}
        values = options.pop("values", False)
        invocation = Invocation(command, job_directory / "result.json", github=self.github, now=self.now, **options)
        settings = Arguments(root=self.root, environ=environ, concurrency=1, values=values)
        out, log = io.StringIO(), io.StringIO()
        checkout, adapter = self._at(environ["GITHUB_SHA"]), installed(self.cluster.adapter)
        with redirect_stdout(out), redirect_stderr(log), adapter, checkout:
            code = run_command(settings, lambda output: invocation.run(settings, output))
        return Outcome(
            code,
            out.getvalue(),
            log.getvalue(),
            self._outputs(job_directory / "output"),
            _read(job_directory / "result.json"),
        )

    def now(self) -> datetime:
        return self.server.state.clock.at

    @contextmanager
    def _at(self, sha: str) -> Iterator[None]:
        """Check out a commit. The tip's code is as it is now: a test may change it without a push."""

        def code(stack: str) -> int:
            known = {} if sha == self.tip else self.codes.get(sha, {})
            return known.get(stack, self.cluster.stacks[stack].code)

        outer, self.cluster.code = self.cluster.code, code
        try:
            with self._config_at(sha):
                yield
        finally:
            self.cluster.code = outer

    @contextmanager
    def _config_at(self, sha: str) -> Iterator[None]:
        file = self.root / "sluiceway.yaml"
        if self._tips_config is None:
            yield
            return
        outer = file.read_text()
        file.write_text(self.configs.get(sha, self._tips_config))
        try:
            yield
        finally:
            file.write_text(outer)

    def _publish_config(self, top: Path) -> None:
        """Let the default branch have the sluiceway.yaml that a test has written, unless it has used :meth:`merge`."""
        file = self.root / "sluiceway.yaml"
        if self._tips_config is None and file.is_file() and file.is_relative_to(top):
            self.server.state.files[file.relative_to(top).as_posix()] = file.read_bytes()

    def _repository(self) -> dict[str, Any]:
        state = self.server.state
        return {"repository": {"fork": state.fork, "default_branch": "main", "visibility": state.visibility}}

    def _outputs(self, file: Path) -> dict[str, str]:
        if not file.exists():
            return {}
        return dict(line.split("=", 1) for line in file.read_text().splitlines())

    def edited(self, number: int = 1, login: str = "ada", kind: str = "User") -> dict[str, Any]:
        """Return the event payload for an edit of the issue."""
        return {
            "action": "edited",
            "changes": {"body": {"from": ""}},
            "issue": {"number": number, "body": self.issue(number).body, "user": {"type": "Bot"}},
            "sender": {"login": login, "type": kind},
        }

    def after_edit(self) -> Outcome:
        """Run ``auto`` as an edit of the issue does."""
        return self.job("issues", self.edited(self.dashboard.number))

    def previewed(self) -> set[str]:
        """Return the stacks that were previewed since the last call."""
        calls = self.cluster.adapter.calls
        stacks = {call.removeprefix("preview ") for call in calls if call.startswith("preview ")}
        calls.clear()
        return stacks

    def previewed_for(self, *files: str) -> set[str]:
        """Push files, let the workflow run, and return which stacks were previewed."""
        self.push(files=files)
        self.previewed()
        assert self.job("push").code == 0
        return self.previewed()

    # What a user sees.

    def issue(self, number: int = 1) -> Issue:
        issue = self.server.state.issue(number)
        assert issue is not None
        return issue

    @property
    def dashboard(self) -> Issue:
        """The open dashboard."""
        issues = self.server.state.issues
        (dashboard,) = [issue for issue in issues if issue.closed is None and issue.author.kind == "Bot"]
        return dashboard

    @property
    def board(self) -> Board:
        return parse_body(self.dashboard.body)

    def row(self, stack: str) -> DashboardRow:
        return self.board.rows[stack]

    @property
    def states(self) -> dict[str, str]:
        return {stack: row.state for stack, row in sorted(self.board.rows.items())}

    def records(self, stack: str) -> list[str]:
        """The newest status of each record of a stack, oldest record first."""
        records = [record for record in self.server.state.deployments if record.task == f"sluiceway:{stack}"]
        records.sort(key=lambda record: record.id)
        return [record.statuses[-1].state if record.statuses else "none" for record in records]


def _read(file: Path) -> Any:
    return json.loads(file.read_text()) if file.exists() else None


@contextmanager
def installed(adapter: FakeAdapter) -> Iterator[None]:
    """Let the registry find ``adapter`` for ``tool: fake``. A nested use does nothing."""
    if "fake" in registry.BUILT_IN:
        yield
        return
    fakes.INSTALLED = adapter
    registry.BUILT_IN["fake"] = "tests.fakes:INSTALLED"
    try:
        yield
    finally:
        registry.BUILT_IN.pop("fake", None)
