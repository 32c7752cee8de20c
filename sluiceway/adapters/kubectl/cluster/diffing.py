"""Runs ``kubectl diff`` concurrently, with the same result as a serial diff.

kubectl makes two requests for each object, and its ``--concurrency`` works only across files. So
the set is distributed over several files. That is faster even on a nearby server, where kubectl
and the server would otherwise take turns waiting.

Of several errors, a concurrent diff prints the fastest instead of the first. A diff that fails is
therefore repeated serially, and only that run is logged.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff, parse_diff
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.manifests.subsets import split_in_order, split_round_robin
from sluiceway.adapters.kubectl.private_files import DIFF_PARTS_DIRECTORY
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Running

MIN_CONCURRENT_OBJECTS = 8
"""A smaller set is diffed serially."""

_MAX_CONCURRENCY = 16
"""More is hardly faster for 60 objects, because start-up and connecting take most of the time."""

_MAX_SERIAL_OBJECTS = 64
"""Up to this size, a serial diff finds the first error sooner than a further bisection would."""

_EXIT_SAME = 0
_EXIT_DIFFERENT = 1

BuildCommand = Callable[[Commands], Command]
"""Selects the variant of the diff, for example ``Commands.diff``."""


def diff_objects(kubectl: Kubectl, build_command: BuildCommand) -> list[DryRunDiff]:
    """Run a diff, and return the objects that differ."""
    return parse_diff_outcome(run_diff(kubectl, build_command), kubectl.manifests)


def run_diff(
    kubectl: Kubectl, build_command: BuildCommand, *, accept_conflict: bool = False
) -> Outcome:
    """Run a diff on a cluster that is known to answer. See ``RunningDiff.wait``."""
    with start_diff(kubectl, build_command) as diff:
        return diff.wait(accept_conflict=accept_conflict)


@contextmanager
def start_diff(kubectl: Kubectl, build_command: BuildCommand) -> Iterator["RunningDiff"]:
    """Start a diff, so that the caller can read the live objects while it runs."""
    concurrency = choose_concurrency(kubectl)
    with ExitStack() as part_files:
        if concurrency == 1:
            command = build_command(kubectl.commands)
        else:
            parts = _write_parts(kubectl, kubectl.read_file(), concurrency)
            command = build_command(part_files.enter_context(parts))
            # A recording has only the one diff that the options ask for, so that is not repeated.
            if kubectl.workplace.requests > 1:
                command = replace(command, tried_above=_EXIT_DIFFERENT)

        yield RunningDiff(
            kubectl=kubectl,
            build_command=build_command,
            command=command,
            process=kubectl.workplace.runner.start(command),
            part_files=part_files,
        )


def choose_concurrency(kubectl: Kubectl) -> int:
    """Return how many objects to diff at a time."""
    if kubectl.target.concurrency:
        return kubectl.target.concurrency
    count = len(kubectl.objects)
    if count < MIN_CONCURRENT_OBJECTS:
        return 1
    return min(count, _MAX_CONCURRENCY, kubectl.workplace.requests)


@dataclass(frozen=True, slots=True)
class RunningDiff:
    """A diff that was started. Nothing of its stderr is logged before ``wait`` is called."""

    kubectl: Kubectl
    build_command: BuildCommand
    command: Command
    process: Running
    part_files: ExitStack

    def wait(self, *, accept_conflict: bool = False, read_error: Reason | None = None) -> Outcome:
        """Return the outcome that a serial diff would have.

        With ``accept_conflict``, any conflict will do, because the caller forces the next diff.
        ``read_error`` is why the caller's own read failed while the diff was running.
        """
        may_repeat = self.command.tried_above is not None
        if may_repeat and read_error and read_error.detail != "kind-unknown":
            # The server or the login may be down, and each part would find that out in turn.
            self.part_files.close()
            return self._run_serially()

        outcome = self.process.wait()
        self.part_files.close()
        if not self.command.is_given_up(outcome) or (accept_conflict and is_conflict(outcome)):
            return outcome

        # The serial diff may succeed: the server may have been too busy, or the parts may have
        # raced to refresh kubectl's discovery cache.
        return self._bisect_for_first_error() or self._run_serially()

    def _run_serially(self) -> Outcome:
        return self.kubectl.run(self.build_command(self.kubectl.commands.with_concurrency(1)))

    def _bisect_for_first_error(self) -> Outcome | None:
        """Return the first error of a large set. Returns None for a small set, or without error."""
        kubectl = self.kubectl
        size = len(kubectl.objects)
        if size <= _MAX_SERIAL_OBJECTS:
            return None

        suspects = kubectl.read_file()
        while size > _MAX_SERIAL_OBJECTS:
            first_half, *second_half = split_in_order(suspects, 2)
            with _write_parts(kubectl, first_half, choose_concurrency(kubectl)) as commands:
                command = replace(self.build_command(commands), tried=True, shown=False)
                has_passed = kubectl.run(command).exit_code in (_EXIT_SAME, _EXIT_DIFFERENT)
            suspects = second_half[0] if has_passed and second_half else first_half
            size //= 2

        with _write_parts(kubectl, suspects, 1) as commands:
            outcome = kubectl.run(replace(self.build_command(commands), shown=False))
        if outcome.ended == "exited" and outcome.exit_code in (_EXIT_SAME, _EXIT_DIFFERENT):
            return None
        return outcome


@contextmanager
def _write_parts(kubectl: Kubectl, content: str, count: int) -> Iterator[Commands]:
    """Distribute ``content`` over ``count`` temporary files, and yield the commands for them."""
    parts = [part.encode() for part in split_round_robin(content, count)]
    with kubectl.files.write_temporary(DIFF_PARTS_DIRECTORY, parts):
        yield replace(kubectl.commands.with_concurrency(count), file=DIFF_PARTS_DIRECTORY)


# Interpreting the outcome


def parse_diff_outcome(outcome: Outcome, manifests: Sequence[Manifest]) -> list[DryRunDiff]:
    """Return the objects that differ. Raises ``StepFailed`` if the diff failed."""
    if is_error(outcome):
        raise StepFailed(locate_diff_error(outcome, manifests))

    if outcome.exit_code == _EXIT_SAME:
        if outcome.stdout:
            raise UnreadableOutput("kubectl diff exited 0", "no output")
        return []

    diffs = parse_diff(outcome.stdout)
    if not diffs:
        raise UnreadableOutput("kubectl diff exited 1", "at least one object")
    return diffs


def is_error(outcome: Outcome) -> bool:
    """Check whether a diff failed. Exit code 1 is an error too, unless a diff was printed."""
    if outcome.ended != "exited":
        return True
    found_differences = outcome.exit_code == _EXIT_DIFFERENT and bool(outcome.stdout)
    return outcome.exit_code != _EXIT_SAME and not found_differences


def is_conflict(outcome: Outcome) -> bool:
    return is_error(outcome) and explain_failure(outcome, "kubectl diff").detail == "conflict"


def locate_diff_error(outcome: Outcome, manifests: Sequence[Manifest]) -> Reason:
    """Return why a diff failed, with the file and line of the manifest if those are known."""
    return locate_error(explain_failure(outcome, "kubectl diff"), manifests, "kubectl diff")
