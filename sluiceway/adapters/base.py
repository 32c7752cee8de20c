"""The interface between Sluiceway and the adapter of a tool.

Every adapter implements ``Adapter``. The other protocols are optional: Sluiceway uses one if the
adapter has its methods. All names here are public API.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import TracebackType
from typing import Any, Protocol, Self, runtime_checkable

from sluiceway.adapters.file_use import FileUse
from sluiceway.model.changes import Change, Diff
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.facts import Facts
from sluiceway.model.hashing import diff_hash, seal_diff
from sluiceway.model.reasons import Reason
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Forecast, Outputs, SettingValue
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
    "RecognisesDirectories",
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
    """An existing directory with mode 0700, which is removed however the job ends."""
    repository: str = ""
    """``owner/name``, or an empty string."""
    shows: Callable[[str], bool] = lambda _path: False
    """Checks whether ``dashboard.showValues`` allows showing the value at a field path."""
    neighbours: tuple[Stack, ...] = ()
    """The other stacks of the same ``sluiceway.yaml``."""
    conceal: Callable[[Iterable[str]], None] = lambda _values: None
    """Masks values in the job log. Call it before running a command that could print them."""
    seal_key: str = field(default="", repr=False)
    """The user's key for ``Seals``. If it is empty, the adapter finds a secret of its own."""
    shared: dict[object, Any] = field(default_factory=dict, repr=False, compare=False)
    """A cache for all stacks of the job whose tools run in the same environment."""
    built: Path | None = None
    """The path that ``Builds.build`` returned for this stack."""
    spare: Callable[[Iterable[str]], None] = lambda _names: None
    """Exempts objects' kinds and names from the masking of values that only may be secret."""
    warn: Callable[[str], None] = lambda _text: None
    """Writes a warning to the job log, once per job."""
    next_second: Callable[[], None] = lambda: None
    """Sleeps until the clock reaches the next second."""
    environment: Mapping[str, str] = field(default_factory=dict, repr=False, compare=False)
    """The environment variables of the stack's tools."""
    environment_of: Callable[[Stack], Mapping[str, str] | None] = lambda _stack: {}
    """Returns the environment of another stack's tools, or None if it can't be set up."""
    relay: Callable[[str], None] = lambda _text: None
    """Logs a line like a tool's stderr. This is for tools that report errors on stdout."""
    requests: int = 1
    """How many requests the tools may send at once. A recording needs 1, to be repeatable."""
    former_repositories: tuple[str, ...] = ()
    """The repository's earlier names, from ``sluiceway.yaml``."""
    scanning: bool = False
    """Whether many stacks are previewed with no deploy in between, so they may share reads."""
    minutes: float | None = None
    """The time limit that the runner's commands share."""
    wait: bool | None = None
    """The value of ``--wait`` or ``--no-wait``. It must not change a row's hash."""
    tell: Callable[[Sequence[str]], None] = lambda _lines: None
    """Shows the user what a deploy is waiting for, one line per object and without values."""
    holds_secret: Callable[[str], bool] = lambda _text: False
    """Checks whether a string contains a secret that was passed to ``conceal``."""
    checks_drift: bool = False
    """Whether a drift check follows the preview, so that one command can serve both."""
    approved: str = ""
    """The approved hash, if it is known before the preview. Use it only to save work."""
    objects_of: Callable[[Stack], Sequence[str] | None] = lambda _stack: ()
    """Returns another stack's addresses from ``ListsObjects``, or None if listing them fails."""
    wants_values: bool = False
    """Whether to set ``Change.sides``. That must run no further command, and change no hash."""
    wants_facts: bool = False
    """Whether a rule needs ``Preview.facts``. Finding them may run further commands."""
    settings: Mapping[str, SettingValue] = field(default_factory=dict, repr=False, compare=False)
    """The values of the stack's ``set``, by key. The secret ones are already masked."""
    outputs_of: Callable[[Stack], Outputs | Failure | None] = lambda _stack: None
    """Returns another stack's outputs from ``GivesOutputs``, or None if its tool has none."""
    forecast_of: Callable[[Stack, bool], Forecast | None] = lambda _stack, _probe: None
    """Returns what this run's preview of another stack says about its outputs, if there is one.

    If the second argument is true and there is none, that stack is previewed now.
    """
    job_cache: dict[object, Any] = field(default_factory=dict, repr=False, compare=False)
    """A cache for all stacks of the job, whatever their environment."""
    skips_pauses: bool = False
    """Whether a wait may poll again at once, because a recording answers its commands."""
    cover_files: Callable[[FileUse], CoveredFiles | None] = lambda _use: None
    """Works out which files an approval covers. The result belongs in ``Preview.files``."""

    @property
    def directory(self) -> Path:
        """The stack's directory. With ``ChecksPath`` it can also be a file or a missing path."""
        return self.root / self.stack.path


def working_directory(stack: Stack, root: Path) -> Path:
    """Return where a stack's tools run: its path, or the nearest directory above that."""
    directory = root / stack.path
    if directory.is_dir():
        return directory
    for parent in Path(stack.path).parents:
        if (root / parent).is_dir():
            return root / parent
    return root


class Plan(Protocol):
    """What a preview saves for the deploy. It is a context manager that removes its files."""

    def __enter__(self) -> Self: ...

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None: ...


@dataclass(frozen=True, slots=True)
class Preview:
    """What a deploy would change now."""

    diff: Diff
    notes: tuple[str, ...] = ()
    fingerprint: str = field(default="", repr=False)
    """Distinguishes two renders of a stack. It digests values, so it never leaves the process."""
    plan: Plan | None = None
    """Set if the caller passed ``keep``."""
    upkeep: bool = False
    """Whether a deploy has work although no object changes, such as updating an inventory."""
    shape: tuple[str, ...] = ()
    """The names of what the saved plan contains, in order. Only snapshots use them."""
    seals: Seals | None = None
    """Digests that make an approval cover the values of the changed objects."""
    hindrance: Reason | None = None
    """Why only a repair can succeed. The row then has no hash until drift is checked."""
    drift: DriftFound = field(default_factory=DriftFound)
    """Drift that the preview already saw, for the adapter's own ``drift`` method."""
    footprint: Footprint = field(default=Footprint(), repr=False)
    """All objects that the stack deploys. A run uses it to find stacks that share objects."""
    running: bool | None = None
    """Whether the workloads are running, if the stack is configured to wait for them."""
    is_free_of_drift: bool = False
    """Whether the preview read every object, so that a drift check would give the same hash."""
    other_seals: Callable[[Workplace, Sequence[Change]], Iterable[Seals]] | None = field(
        default=None, repr=False, compare=False
    )
    """Returns other seals that an approval may have. Called only if the approved hash differs."""
    facts: Facts | None = None
    """Set if ``Workplace.wants_facts`` is. Without it, ``autoDeploy`` never applies."""
    inputs: tuple[Any, ...] = field(default=(), repr=False, compare=False)
    """With ``wants_values``, the trees of values files, variables or config, marked like a side.

    The runtime looks for secrets in them, and hides those wherever they are rendered.
    """
    changed_outputs: tuple[str, ...] = ()
    """The outputs that the deploy would add, change or remove, or whose values are unknown."""
    files: CoveredFiles | None = field(default=None, repr=False, compare=False)
    """What ``Workplace.cover_files`` returned. It needs ``seals``."""
    expired: tuple[Change, ...] = ()
    """Deletes that an approved row may have had, of objects that have since deleted themselves."""

    def hash_with(self, drift: tuple[Change, ...] = ()) -> str:
        """Return the hash of a row that has these changes and ``drift``."""
        diff = replace(self.diff, drift=drift)
        return diff_hash(seal_diff(diff, self.seals, self.files, is_upkeep=self.upkeep))


@dataclass(frozen=True, slots=True)
class FileProblem:
    """A problem that an adapter finds in the files of a stack."""

    key: str
    """The key within the stack's entry, such as ``path`` or ``options.recursive``."""
    problem: str
    file: str | None = None
    """The file with the problem, relative to the root. The default is ``sluiceway.yaml``."""
    line: int = 0
    fails_preview: bool = False
    """Makes a warning an error of ``check``. Other commands still run."""


@dataclass(frozen=True, slots=True)
class Proposal:
    """A stack that an adapter proposes for a repo that has no ``sluiceway.yaml`` yet."""

    path: str
    options: Mapping[str, Any]
    """The options, with the keys of ``sluiceway.yaml``."""
    unsure: str = ""
    """What the user should check, one item per line."""
    name: str = ""
    depends_on: tuple[str, ...] = ()
    """The ids or the paths of other proposals."""
    explained: tuple[str, ...] = ()
    """Comments that explain the options. Each is written once for all stacks."""
    applications: frozenset[str] = frozenset()
    """The names of what it deploys. ``init`` points out if another tool deploys one too."""
    left_out: str = ""
    """Why this is not proposed as a stack. It is then only named in a comment."""
    ignore: str = ""
    """A glob for ``ignore``, if a stack that is left out would be found anyway."""
    notices: tuple[str, ...] = ()
    """Sentences that ``init`` prints, each once.

    A notice on a proposal that is left out also shows that the repo uses the tool. If there is no
    stack at all, the workflow is then set up for that tool.
    """
    settings: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The entry's ``set``."""
    environment: str = ""
    """The target that it belongs to, with which ``name`` ends."""
    is_declared: bool = False
    """Whether a file of the repo declares the stack. It may then share its path with others."""
    path_glob: str = ""
    """A ``path`` that matches exactly the proposals that have it.

    They become one entry, and none of them is left out as a test or an example.
    """


@dataclass(frozen=True, slots=True)
class Sighting:
    """A stack that an adapter found in a directory, or a problem that it found instead."""

    name: str
    """The stack's name. It is empty if the problem concerns all stacks of the directory."""
    file: str
    """The file that declares the stack or has the problem, relative to the root."""
    problem: str = ""
    line: int = 0
    harmless: bool = False
    """Whether the problem stops nothing, so that only ``check`` reports it."""


@dataclass(frozen=True, slots=True)
class JobSteps:
    """The steps that give a GitHub Actions job a tool and its credentials.

    The first three fields are unindented YAML: items of ``steps`` and comments, ending in a line
    break. An action is pinned to a full commit, with its version as a comment.
    """

    install: str = ""
    credentials: str = ""
    preview_credentials: str = ""
    """Read-only credentials for pull requests. Empty if a preview runs the branch's own code."""
    to_do: str = ""
    """A sentence for ``init`` to print about what the user still has to do."""


class Adapter(Protocol):
    """Drives one tool. Its methods return failures as values, and an exception is a bug."""

    tool: str
    """The value of ``stacks[].tool``, and the name of the adapter's entry point."""

    def options(self) -> Any:
        """Return the pydantic model of ``stacks[].options``, a subclass of ``Options``."""

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return the problems in the stack's files, without running a tool.

        Invalid options are missing from the stack, even required ones. That lets ``check`` report
        all problems at once.
        """

    def check_version(self, runner: Runner, root: Path) -> Reason | None:
        """Return why the installed tool can't be used, or None. Called once per job."""

    def prepare(self, stacks: Sequence[Stack], root: Path, runner: Runner) -> dict[str, Failure]:
        """Do the work that several stacks share. Return the failures by stack id."""

    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change. With ``keep``, include a plan for ``deploy``."""

    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Return what changed outside the code. ``preview`` is this stack's fresh preview."""

    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the tool's own diff to the user."""

    def deploy(
        self, place: Workplace, plan: Plan, *, repair_drift: bool = False
    ) -> Deployed | Failure:
        """Apply exactly ``plan``. ``repair_drift`` is set if drift was found and approved."""


# Optional protocols for previews and deploys


@runtime_checkable
class Builds(Protocol):
    """An adapter whose stacks need generated files, which must stay out of the checkout."""

    def build(
        self, stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
    ) -> dict[str, Path | Failure]:
        """Generate the files in ``private``, which lasts for the job. Called after ``prepare``.

        Return the ``Workplace.built`` or the failure of each stack that needs files, by its id.
        """


@runtime_checkable
class ChecksVersionInPreview(Protocol):
    """An adapter whose tool is slow to start, and that checks its version during the preview."""

    checks_version_in_preview: bool


@runtime_checkable
class ListsObjects(Protocol):
    """An adapter whose objects can move to or from another tool's stack without being deleted."""

    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        """Return the addresses of all objects in the stack's code, deployed or not.

        If an address means something only within one state, return other identities instead.
        """


@runtime_checkable
class LooksAgain(Protocol):
    """An adapter whose code can render differently each time, as with random values."""

    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Render the code again, and return a failure if the result differs from ``plan``.

        Called when a fresh preview doesn't match the approval, before reporting it as moved.
        """


@runtime_checkable
class NamesDestination(Protocol):
    """An adapter whose rows name their context or workspace."""

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        """Return the context or workspace that the stack's tools use, without running a tool."""


@runtime_checkable
class Waits(Protocol):
    """An adapter whose deploys can wait until the workloads run."""

    def wait(self, place: Workplace, plan: Plan) -> Deployed | Failure:
        """Wait for a stack that is in sync, if its options or ``place.wait`` ask for that."""


# Optional protocols for finding and checking stacks. None of their methods runs a tool.


@runtime_checkable
class FindsStacks(Protocol):
    """An adapter whose stacks need no entry in ``sluiceway.yaml``. Their id is ``path:name``."""

    @property
    def marks(self) -> Sequence[str]:
        """File names that mark a directory with stacks. Every search reads this: keep it cheap."""

    def find(self, path: str, root: Path) -> list[Sighting]:
        """Return the stacks in the directory ``path``, which may not exist."""


@runtime_checkable
class ChecksPath(Protocol):
    """An adapter whose stacks need not be directories."""

    def check_path(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Replace ``check_files`` for a stack whose path is a file or doesn't exist.

        The caller has checked that no symlink on the path is broken or leaves the repo.
        """


@runtime_checkable
class RecognisesDirectories(Protocol):
    """An adapter that says which of the directories that a path glob matches are stacks.

    Without it, a directory needs one of the ``FindsStacks.marks``, or else any file.
    """

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:
        """Check whether the tool has something to deploy there. ``options`` may be invalid."""


@runtime_checkable
class ChecksNeighbours(Protocol):
    """An adapter whose stacks can conflict with other stacks of the same path."""

    def check_neighbours(self, stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
        """Return the conflicts with the stacks of the same path that are declared earlier."""


@runtime_checkable
class ChecksJobs(Protocol):
    """An adapter that warns in ``sluiceway check`` if a GitHub job lacks its tool."""

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return what a job on the GitHub-hosted ``runner`` lacks, or an empty string."""


@runtime_checkable
class Warns(Protocol):
    """An adapter that warns in ``sluiceway check`` about a valid stack that may not work."""

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        """Return what the stack lacks in ``environment``, which includes its ``envFile``."""


@runtime_checkable
class ReadsElsewhere(Protocol):
    """An adapter whose stacks read files outside of their directory."""

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return globs of those files, relative to ``root``. If in doubt, include a file."""


# Optional protocols for ``sluiceway init``. None of their methods runs a tool.


@runtime_checkable
class Proposes(Protocol):
    """An adapter that proposes stacks for ``sluiceway init``."""

    def propose(self, root: Path) -> list[Proposal]:
        """Return the likely stacks below ``root``."""


@runtime_checkable
class EmbedsFiles(Protocol):
    """An adapter whose code deploys files that ``init`` must not propose for another tool."""

    def embedded_files(self, root: Path) -> Mapping[str, str]:
        """Map each such file or directory to the code that reads it, both relative to ``root``."""


@runtime_checkable
class SetsUpJobs(Protocol):
    """An adapter that provides the workflow steps for its tool."""

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps for the stacks at ``paths``, relative to the checkout ``top``."""


@runtime_checkable
class SuggestsValues(Protocol):
    """An adapter that knows which fields are usually worth showing and not secret."""

    def usual_values(self) -> Sequence[str]:
        """Return the globs that ``init`` writes as ``dashboard.showValues``."""
