"""Reports the failed Jobs of a release. Helm doesn't wait for Jobs, so its status omits them."""

from collections.abc import Sequence
from dataclasses import dataclass

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.status import StatusRead
from sluiceway.adapters.helm.manifests import ChartManifest

_RERUN_ADVICE = (
    "It does not run again by itself: fix the cause, delete the Job, and deploy. If the chart "
    "stays the same, that needs `sluiceway drift` and --repair-drift."
)


@dataclass(frozen=True, slots=True)
class JobReport:
    """What a row says about the Jobs of a release."""

    notes: tuple[str, ...] = ()
    running: bool | None = None
    """False if a Job would make the wait of a deploy fail."""


def is_plain_job(manifest: ChartManifest) -> bool:
    return manifest.is_job and not manifest.is_hook


def write_rerun_advice(manifests: Sequence[ChartManifest]) -> str:
    if any(is_plain_job(manifest) and manifest.object.deletes_itself for manifest in manifests):
        return f"{_RERUN_ADVICE} A Job with a time to live runs only with the next upgrade."
    return _RERUN_ADVICE


def start_reading_jobs(client: HelmClient, stored: Sequence[ChartManifest]) -> StatusRead | None:
    """Start reading the Jobs of a stored release. Most releases have none, and need no command."""
    refs = [manifest.ref for manifest in stored if is_plain_job(manifest)]
    return StatusRead.start(client, "jobs", refs) if refs else None


def report_on_jobs(
    client: HelmClient, jobs_read: StatusRead | None, rendered: Sequence[ChartManifest]
) -> JobReport:
    """Finish reading the Jobs, and report on those that the chart still has."""
    if jobs_read is None:
        return JobReport()

    # Most previews don't get here, and these imports would slow down their start.
    from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness  # noqa: PLC0415
    from sluiceway.adapters.kubernetes.waiting.wait import describe_unready  # noqa: PLC0415

    try:
        jobs = jobs_read.parse(jobs_read.running.wait())
    except StepFailed as error:
        return JobReport(
            (f"the release's Jobs could not be checked for failures: {error.reason.what}",)
        )

    in_chart = {manifest.address for manifest in rendered if is_plain_job(manifest)}
    jobs = [job for job in jobs if job.address in in_chart and not job.deletion_time]
    failed_jobs = [job for job in jobs if assess_readiness(job).state == "failed"]
    causes = describe_unready(
        client.workplace, jobs if client.target.wait_for_jobs else failed_jobs
    )
    if not causes:
        return JobReport()

    note = f"not running: {causes}"
    if failed_jobs:
        note += f". {write_rerun_advice(rendered).removesuffix('.')}"
    return JobReport((note,), running=False if client.target.wait else None)
