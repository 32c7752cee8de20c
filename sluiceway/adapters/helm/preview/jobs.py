"""Tells on a row that a Job of the release has failed. Helm does not wait for Jobs, so its release does not tell."""

from collections.abc import Sequence
from dataclasses import dataclass

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.status import StatusRead
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.model.reasons import Reason

RERUN = (
    "It does not run again by itself: fix the cause, delete it, and deploy. If the chart stays the same, that takes "
    "`sluiceway drift` and --repair-drift."
)


@dataclass(frozen=True, slots=True)
class JobReport:
    """The ``notes`` on the Jobs of a release. ``running`` is False if one keeps a deploy from ending well."""

    notes: tuple[str, ...] = ()
    running: bool | None = None


def is_plain_job(item: ChartManifest) -> bool:
    """Tell whether an object of a release is a Job and no hook."""
    return item.group_kind == ("batch", "Job") and not item.hook


def start_reading_jobs(client: HelmClient, stored: Sequence[ChartManifest]) -> StatusRead | None:
    """Begin to read the Jobs of a stored release. Most have none, and cost no command."""
    refs = [item.ref for item in stored if is_plain_job(item)]
    return StatusRead.start(client, "jobs", refs) if refs else None


def report_on_jobs(
    client: HelmClient, reading: StatusRead | None, rendered: Sequence[ChartManifest]
) -> JobReport:
    """Finish that reading, and report on the Jobs that the chart still has."""
    if reading is None:
        return JobReport()
    # Loaded only here: start-up is part of every preview.
    from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness  # noqa: PLC0415
    from sluiceway.adapters.kubernetes.waiting.wait import describe_unready  # noqa: PLC0415

    jobs, target = reading.finish().objects, client.target
    if isinstance(jobs, Reason):
        return JobReport((f"whether a Job of the release has failed can't be told: {jobs.what}",))
    staying = {item.address for item in rendered if is_plain_job(item)}
    jobs = [job for job in jobs if job.address in staying and not job.deletion_time]
    failed = [job for job in jobs if assess_readiness(job).state == "failed"]
    causes = describe_unready(client.place, jobs if target.wait_for_jobs else failed)
    if not causes:
        return JobReport()
    note = (
        f"not running: {causes}. {RERUN.removesuffix('.')}" if failed else f"not running: {causes}"
    )
    return JobReport((note,), False if target.wait else None)
