"""The protocol that the adapter of a tool implements, and what it is handed."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from types import TracebackType
from typing import Any, Protocol, Self, runtime_checkable

from sluiceway.model.changes import Change, Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.reasons import Reason
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

__all__ = [
    "Adapter",
    "Builds",
    "ChecksJobs",
    "ChecksNeighbours",
    "ChecksPath",
    "ChecksVersionInPreview",
    "EmbedsFiles",
    "FileProblem",
    "FindsStacks",
    "JobSteps",
    "ListsObjects",
    "LooksAgain",
    "NamesDestination",
    "Plan",
    "Preview",
    "Proposal",
    "Proposes",
    "ReadsElsewhere",
    "SetsUpJobs",
    "Sighting",
    "SuggestsValues",
    "Waits",
    "Warns",
    "Workplace",
    "working_directory",
]


@dataclass(frozen=True, slots=True)
class Workplace:
    """Everything an adapter gets for one stack: the stack, its directories and its runner."""

    stack: Stack
    root: Path
    runner: Runner
    private: Path
    """A directory of mode 0700 that exists, and is removed on every way out."""
    repository: str = ""
    """``owner/name``, or empty."""
    shows: Callable[[str], bool] = lambda _path: False
    """Tells whether ``dashboard.showValues`` lets the value at a written path be shown."""
    neighbours: tuple[Stack, ...] = ()
    """The other stacks of the same ``sluiceway.yaml``."""
    conceal: Callable[[Iterable[str]], None] = lambda _values: None
    """Takes values that must never reach the job log; call it before the command that could print them."""
    seal_key: str = field(default="", repr=False)
    """The user's key for :class:`Seals`. If empty, the adapter finds one that readers of a row don't have."""
    shared: dict[object, Any] = field(default_factory=dict, repr=False, compare=False)
    """A cache for all stacks of the job whose tools run in the same environment."""
    built: Path | None = None
    """What an adapter that :class:`Builds` made for this stack."""
    spare: Callable[[Iterable[str]], None] = lambda _names: None
    """Takes the kinds and names of objects, within which a ``MaybeSecret`` is not concealed."""
    warn: Callable[[str], None] = lambda _text: None
    """Writes a line to the job log, the same one only once in a job."""
    next_second: Callable[[], None] = lambda: None
    """Waits until the clock shows another second."""
    environment: Mapping[str, str] = field(default_factory=dict, repr=False, compare=False)
    """That of the stack's tools."""
    environment_of: Callable[[Stack], Mapping[str, str] | None] = lambda _stack: {}
    """Gives that of a neighbour's tools."""
    relay: Callable[[str], None] = lambda _text: None
    """Writes a line to the job log as a tool's stderr is written: for a tool that reports on stdout."""
    requests: int = 1
    """How many requests the stack's tools may have under way at once: its share of what the job asks of a server.

    It is 1 only while recording and replaying, where neither the machine nor chance may decide which commands run.
    """
    former_repositories: tuple[str, ...] = ()
    """The names that the repository had before, as ``sluiceway.yaml`` lists them."""
    scanning: bool = False
    """Whether it is previewed among many, with no deploy in between: what one has just read, the next may use."""
    minutes: float | None = None
    """The time limit that the runner's commands share."""
    wait: bool | None = None
    """What ``--wait`` or ``--no-wait`` asks of an adapter that :class:`Waits`. It must not change a row's hash."""
    tell: Callable[[Sequence[str]], None] = lambda _lines: None
    """Shows a person what is waited for now, a line for each thing. Never a value."""
    holds_secret: Callable[[str], bool] = lambda _text: False
    """Tells whether a text holds a secret that ``conceal`` was given."""
    checks_drift: bool = False
    """Whether a drift check follows the preview, so that one reading can serve both."""
    approved: str = ""
    """The hash that a deploy was given, if it is known before the preview. It may only save work."""
    objects_of: Callable[[Stack], Sequence[str] | None] = lambda _stack: ()
    """Asks a neighbour's adapter, if it :class:`ListsObjects`, for its addresses. None if that fails."""

    @property
    def directory(self) -> Path:
        """The stack's directory; for an adapter that :class:`ChecksPath`, whatever its ``path`` names."""
        return self.root / self.stack.path


def working_directory(stack: Stack, root: Path) -> Path:
    """Return where a stack's tools run: its directory, or for a file or missing path the nearest one above."""
    path = Path(stack.path)
    return next((root / place for place in (path, *path.parents) if (root / place).is_dir()), root)


class Plan(Protocol):
    """What a preview keeps so that a deploy applies exactly that. Leaving it removes what it has on disk."""

    def __enter__(self) -> Self: ...

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None: ...


@dataclass(frozen=True, slots=True)
class Preview:
    """What a deploy would change now.

    ``fingerprint`` tells two renders of the same stack apart; it is a digest over values, so it never leaves the
    process. ``plan`` is set when the caller asked to keep it. ``upkeep`` says that a deploy has something to do
    although nothing of the code's differs (kubectl: the inventory). With ``seals`` an approval covers the values that
    the code states of what is on the row; None is an adapter that vouches for none.
    """

    diff: Diff
    notes: tuple[str, ...] = ()
    fingerprint: str = field(default="", repr=False)
    plan: Plan | None = None
    upkeep: bool = False
    shape: tuple[str, ...] = ()
    """What the saved plan holds, names only and in order, for snapshots."""
    seals: Seals | None = None
    hindrance: Reason | None = None
    """Why a deploy is sure to fail unless it repairs drift too: without a drift check the row has no hash."""
    drift: DriftFound = field(default_factory=DriftFound)
    """What the preview's own readings tell of changes outside the code, for the adapter's drift check."""
    footprint: Footprint = field(default=Footprint(), repr=False)
    """All that the stack deploys, by which a run tells the stacks that share objects."""
    running: bool | None = None
    """Of a stack whose options say that it waits: whether its workloads run, as far as the preview's readings tell."""
    is_free_of_drift: bool = False
    """Whether the preview read every object and found no drift, so that a drift check would give the same hash."""
    other_seals: Callable[[Workplace, Sequence[Change]], Iterable[Seals]] | None = field(
        default=None, repr=False, compare=False
    )
    """Gives other seals of these changes under which an approval holds. Called only if the approved hash differs."""

    def hash_with(self, drift: tuple[Change, ...] = ()) -> str:
        """Return the hash of the row, with ``drift`` beside its changes."""
        seal = self.seals.over((*self.diff.changes, *drift)) if self.seals else ""
        return diff_hash(Diff(self.diff.stack_id, self.diff.changes, drift, seal))


@dataclass(frozen=True, slots=True)
class FileProblem:
    """A problem that an adapter finds in the files of a stack.

    ``key`` is relative to the stack's entry (``path``, ``options.recursive``); ``file`` and ``line`` name another
    place than ``sluiceway.yaml``, relative to the root. A warning that ``fails_preview`` is an error of ``check``, but
    unlike a problem of ``check_files`` it stops no other command.
    """

    key: str
    problem: str
    file: str | None = None
    line: int = 0
    fails_preview: bool = False


@dataclass(frozen=True, slots=True)
class Proposal:
    """A stack that an adapter finds in the files of a repo that has no ``sluiceway.yaml`` yet.

    ``options`` are as the file spells them; ``unsure`` says what a person has to look at, one thing a line.
    ``explained`` are lines on the options, which the file holds once for all stacks. ``applications`` are the names of
    what it deploys: where another tool has one of them too, that is said. With a reason in ``left_out`` it is no
    stack, and only named in a comment; ``ignore`` is a glob that keeps it from being found all the same.
    ``notices`` are sentences that ``init`` prints, each once. One on a proposal that is left out also says that the
    repo uses the tool: if there is no stack at all, the workflow is set up for that tool.
    """

    path: str
    options: Mapping[str, Any]
    unsure: str = ""
    name: str = ""
    depends_on: tuple[str, ...] = ()
    explained: tuple[str, ...] = ()
    applications: frozenset[str] = frozenset()
    left_out: str = ""
    ignore: str = ""
    notices: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Sighting:
    """The stack ``name`` that ``file``, relative to the root, shows to be there.

    With a ``problem``, at ``line`` of that file, it is no stack; ``name`` is empty where that is about all stacks of
    the directory. A ``harmless`` problem stops nothing, and only ``check`` tells it.
    """

    name: str
    file: str
    problem: str = ""
    line: int = 0
    harmless: bool = False


@runtime_checkable
class FindsStacks(Protocol):
    """An adapter whose stacks need no entry in ``sluiceway.yaml``. Their id is ``path:name``."""

    @property
    def marks(self) -> Sequence[str]:
        """The names of files, one of which a directory with stacks has. Read at every search: load little for it."""
        ...

    def find(self, path: str, root: Path) -> list[Sighting]:
        """Return what the directory ``path`` holds, which may not be there. Starts no tool."""
        ...


@runtime_checkable
class Proposes(Protocol):
    """An adapter that finds stacks: what ``sluiceway init`` writes. Optional."""

    def propose(self, root: Path) -> list[Proposal]:
        """Return the stacks that the files below ``root`` look like. Starts no tool."""
        ...


@runtime_checkable
class EmbedsFiles(Protocol):
    """An adapter whose code deploys files that look like another tool's stack: ``init`` leaves those out. Optional."""

    def embedded_files(self, root: Path) -> Mapping[str, str]:
        """Return those files and directories, each with the path of the code that reads it, relative to ``root``."""
        ...


@dataclass(frozen=True, slots=True)
class JobSteps:
    """The steps that give a job of GitHub Actions a tool and its credentials.

    Each is YAML: items of ``steps`` and comments, at the left margin, with a line break at the end. An action is named
    by a full commit, with its version as a comment.
    """

    install: str = ""
    credentials: str = ""
    preview_credentials: str = ""
    """For a pull request, of an account that can't write. Empty where a preview runs the branch's own code."""
    to_do: str = ""
    """A sentence on what is left for a person, which ``init`` prints."""


@runtime_checkable
class SetsUpJobs(Protocol):
    """An adapter that knows what a GitHub job needs for its tool: the steps that ``init`` writes. Optional."""

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps for the stacks at ``paths``, which are relative to ``top``, the top of the checkout."""
        ...


@runtime_checkable
class SuggestsValues(Protocol):
    """An adapter whose stacks usually have values that are worth showing, and no secrets. Optional."""

    def usual_values(self) -> Sequence[str]:
        """Return the globs that ``init`` writes as ``dashboard.showValues``."""
        ...


@runtime_checkable
class ChecksJobs(Protocol):
    """An adapter that tells what a GitHub job lacks for its tool: a warning of ``sluiceway check``. Optional."""

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return what a job with these steps lacks on ``runner``, one of GitHub's own, and what to do; else empty."""
        ...


@runtime_checkable
class Warns(Protocol):
    """An adapter that tells what may keep a valid stack from working: warnings of ``sluiceway check``. Optional."""

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        """Return what the stack lacks in ``environment``, which includes its ``envFile``. Starts no tool."""
        ...


@runtime_checkable
class NamesDestination(Protocol):
    """An adapter whose rows say where they go."""

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        """Return the context or workspace that the stack's tools use in ``environment``. Starts no tool."""
        ...


@runtime_checkable
class ReadsElsewhere(Protocol):
    """An adapter whose stacks read files outside of their directory."""

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the globs of those files, relative to ``root``. Starts no tool, and misses none that it can find."""
        ...


@runtime_checkable
class ChecksPath(Protocol):
    """An adapter whose stacks need not be directories."""

    def check_path(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with a stack whose path is a file, or is not there; asked in place of ``check_files``.

        No link on the path leads out of the repo, or to nothing.
        """
        ...


@runtime_checkable
class ChecksNeighbours(Protocol):
    """An adapter whose stacks don't go with every other stack of their path."""

    def check_neighbours(self, stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
        """Return what is wrong with ``stack`` beside the stacks of the same path that are declared before it."""
        ...


@runtime_checkable
class Builds(Protocol):
    """An adapter whose stacks need generated files, which must stay out of the checkout."""

    def build(
        self, stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
    ) -> dict[str, Path | Failure]:
        """Make them in ``private``, which lasts as long as the job; called after ``prepare``.

        Return, by the id of each stack that needs any, its ``Workplace.built``, or why it can't go on.
        """
        ...


@runtime_checkable
class ListsObjects(Protocol):
    """An adapter whose objects can move to or from a stack of another tool, which then must not delete them."""

    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        """Return the addresses of all objects in the stack's code, deployed or not. Changes nothing."""
        ...


@runtime_checkable
class LooksAgain(Protocol):
    """An adapter whose code can render something else each time: random values, or the time."""

    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Render the code once more, and return what is not as ``plan`` has it, or None.

        Asked where a fresh preview is not what was approved, before that is said to have moved.
        """
        ...


@runtime_checkable
class ChecksVersionInPreview(Protocol):
    """An adapter whose tool is slow to start: it asks for the version beside a preview, and the job does not wait."""

    checks_version_in_preview: bool


@runtime_checkable
class Waits(Protocol):
    """An adapter whose deploys can wait until what they applied runs."""

    def wait(self, place: Workplace, plan: Plan) -> Deployed | Failure:
        """Wait for a stack that is in sync, if its options or ``place.wait`` ask for that. Changes nothing."""
        ...


class Adapter(Protocol):
    """One tool. Methods return failures as values; an exception is a bug."""

    tool: str
    """The value of ``stacks[].tool``, and the name of the entry point (group ``sluiceway.adapters``)."""

    def options(self) -> Any:
        """Return the pydantic model of ``stacks[].options``: strict, with keys spelled ``likeThis``."""
        ...

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the stack's files. Starts no tool, reaches no cluster.

        Also called for a stack with wrong options, which are then left out, required ones too: all that is wrong is
        told at once.
        """
        ...

    def check_version(self, runner: Runner, root: Path) -> Reason | None:
        """Return why the tool on this machine can't serve, or None. Called once per job."""
        ...

    def prepare(self, stacks: Sequence[Stack], root: Path, runner: Runner) -> dict[str, Failure]:
        """Do what several stacks need once; return a failure for each stack that can't go on."""
        ...

    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Ask the tool what a deploy would change; with ``keep``, hold the saved plan for :meth:`deploy`."""
        ...

    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Tell which of the differences came from outside the code, after ``preview`` of the same stack."""
        ...

    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the tool's own diff to a person, with the job's own diff program."""
        ...

    def deploy(
        self, place: Workplace, plan: Plan, *, repair_drift: bool = False
    ) -> Deployed | Failure:
        """Apply exactly ``plan``; ``repair_drift`` when the preview's drift check found drift to be repaired."""
        ...
