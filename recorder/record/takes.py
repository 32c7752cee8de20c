"""Records a scenario by repeating takes until the result is reproducible."""

from recorder import store
from recorder.record.differences import (
    describe_difference,
    describe_difference_from_saved,
    without_advice,
)
from recorder.record.finishing import ConcurrentWriteError, FinishedTake, TakeError, finish_take
from recorder.record.job import RecordingJob
from recorder.record.playing import play_take
from recorder.rules.loading import DEFAULT_RULES

MAX_TAKES = 10


def record(job: RecordingJob) -> FinishedTake:
    """Return the first take that equals the saved recording or the previous take.

    Raises ``TakeError`` if there is none among ``MAX_TAKES`` takes.
    """
    job_name = f"{job.scenario.name} {job.version}"
    previous_take: FinishedTake | None = None
    last_problem = ""
    reason_for_take = ""

    for number in range(1, MAX_TAKES + 1):
        job.on_take(number, reason_for_take)
        try:
            take = finish_take(play_take(job))
        except ConcurrentWriteError as error:
            previous_take = None
            last_problem = str(error)
            reason_for_take = f"take {number} was disturbed in {last_problem}"
            job.log(f"taken again: {last_problem}")
            continue

        if store.matches_saved(take.recording):
            return take

        if previous_take is None:
            comparison = describe_difference_from_saved(take)
            reason_for_take = f"to confirm take {number}, which {comparison}"
        else:
            difference = describe_difference(previous_take, take)
            if difference is None:
                return take

            last_problem = f"two takes differ in {difference}"
            # Without a cluster nothing can race, so a recording rule is missing. Repeating until
            # two takes agree by luck would hide that.
            if take.rules != DEFAULT_RULES and take.recording.cluster == "none":
                raise TakeError(f"{job_name}: {last_problem}")

            location = without_advice(difference)
            reason_for_take = f"takes {number - 1} and {number} differ in {location}"
            job.log(f"taken again: {last_problem.splitlines()[0]}")
        previous_take = take

    raise TakeError(f"{job_name}: no two of {MAX_TAKES} takes in a row were alike; {last_problem}")
