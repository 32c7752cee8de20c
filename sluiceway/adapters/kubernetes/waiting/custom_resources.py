"""Judges the readiness of a custom resource by its conditions.

There is no standard for this, so the rules collect the conventions of widely used operators. An
object that follows none of them is ``silent``.
"""

from sluiceway.adapters.kubernetes.objects import LiveObject, as_list, as_mapping, as_string
from sluiceway.adapters.kubernetes.waiting.status import (
    NOT_OBSERVED,
    PAUSED,
    READY,
    SCALED_TO_ZERO,
    SUSPENDED,
    Conditions,
    Readiness,
    condition_reason,
    desired_replicas,
    is_current,
    is_false,
    is_outdated,
    is_true,
    read_conditions,
)

READY_CONDITIONS = (
    "Ready",
    "Available",
    "Succeeded",
    "Complete",
    "Healthy",
    "Established",
    "Programmed",
    "Accepted",
    "Synced",
)
"""The first of these that an object has is its *main* condition, which must be true."""

_BLOCKING_IF_FALSE = (*READY_CONDITIONS, "Installed", "Reconciled", "ResolvedRefs")
_BLOCKING_IF_TRUE = ("Reconciling", "NotReady", "Degraded")
_FAILED_IF_TRUE = ("Stalled", "Failed", "InvalidSpec")

_FAILED_PROGRESS_REASONS = ("ProgressDeadlineExceeded", "RolloutAborted")
"""With any other reason, ``Progressing: False`` often just means that the work is done."""

_PAUSE_ANNOTATIONS = ("crossplane.io/paused", "strimzi.io/pause-reconciliation")

_SILENT = Readiness("silent", "no condition says that it is ready")


def assess_custom_resource(live: LiveObject) -> Readiness:
    if exemption := _find_exemption(live):
        return exemption

    conditions = read_conditions(live)
    main_name = next((name for name in READY_CONDITIONS if name in conditions), None)
    outdated_names = {name for name in conditions if is_outdated(live, conditions[name])}
    usable = {name: conditions[name] for name in conditions if name not in outdated_names}
    readiness = _assess_conditions(usable, main_name if main_name in usable else None)

    if is_outdated(live, live.status):
        # Flux updates the generation of the status only after a success, but that of its main
        # condition at once. So a current main condition that reports a problem is believed.
        is_main_current = main_name is not None and is_current(live, conditions[main_name])
        return readiness if is_main_current and readiness != READY else NOT_OBSERVED

    if main_name in outdated_names:
        is_current_failure = readiness.state == "failed" and reports_current_generation(live)
        return readiness if is_current_failure else NOT_OBSERVED

    # Crossplane puts the generation on Synced, but not on Ready.
    if outdated_names.intersection(_BLOCKING_IF_FALSE) and not reports_current_generation(live):
        return NOT_OBSERVED
    return readiness


def assess_argo_rollout(live: LiveObject) -> Readiness:
    """Judge a Rollout by its phase too.

    Its conditions are not enough: old pods keep it ``Available``, and a first rollout has no
    ``Healthy`` condition yet.
    """
    readiness = assess_custom_resource(live)
    if readiness == NOT_OBSERVED or readiness.state in ("failed", "exempt"):
        return readiness

    phase = live.status.get("phase")
    if phase == "Paused" and _awaits_promotion(live):
        return Readiness("exempt", "paused until someone promotes it")
    if phase in ("Progressing", "Paused", "Degraded"):
        return Readiness("waiting", f"its phase is {phase}")
    return READY if phase == "Healthy" else readiness


def assess_flux_helm_repository(live: LiveObject) -> Readiness:
    # An OCI repository is only an address. It never gets the Ready condition that its CRD promises.
    if live.spec.get("type") == "oci" and not read_conditions(live):
        return READY
    return assess_custom_resource(live)


def has_ready_condition(live: LiveObject) -> bool:
    return not read_conditions(live).keys().isdisjoint(READY_CONDITIONS)


def reports_current_generation(live: LiveObject) -> bool:
    """Check whether the status, or any condition, says that it describes the current version."""
    reports = (live.status, *read_conditions(live).values())
    return any(is_current(live, report) for report in reports)


def _find_exemption(live: LiveObject) -> Readiness | None:
    """Return why a custom resource is not expected to become ready, or None if it is."""
    spec = live.spec
    if spec.get("suspend") is True or spec.get("suspended") is True:
        return SUSPENDED
    if spec.get("paused") is True or _is_paused_by_annotation(live):
        return PAUSED
    return SCALED_TO_ZERO if desired_replicas(live) == 0 else None


def _is_paused_by_annotation(live: LiveObject) -> bool:
    """Check for a pause of Crossplane or Strimzi.

    The condition alone is not enough, because it lingers briefly after the annotation is removed.
    """
    conditions = read_conditions(live)
    crossplane_paused = condition_reason(conditions, "Synced") == "ReconcilePaused"
    strimzi_paused = is_true(conditions, "ReconciliationPaused")
    has_annotation = any(live.annotations.get(name) == "true" for name in _PAUSE_ANNOTATIONS)
    return (crossplane_paused or strimzi_paused) and has_annotation


def _assess_conditions(conditions: Conditions, main_name: str | None) -> Readiness:
    failures = _failing_conditions(conditions)
    blockers = _blocking_conditions(conditions, main_name)
    if not failures and not blockers:
        return READY if main_name else _SILENT

    name = (failures or blockers)[0]
    return Readiness(
        "failed" if failures else "waiting",
        f"{name} is {_format_status(conditions, name)}",
        reason=condition_reason(conditions, name),
        since=as_string(conditions[name].get("lastTransitionTime")),
    )


def _failing_conditions(conditions: Conditions) -> list[str]:
    names = [name for name in _FAILED_IF_TRUE if is_true(conditions, name)]
    progress_reason = condition_reason(conditions, "Progressing")
    if is_false(conditions, "Progressing") and progress_reason in _FAILED_PROGRESS_REASONS:
        names.append("Progressing")
    if is_false(conditions, "Succeeded") and not is_true(conditions, "Reconciling"):
        names.append("Succeeded")
    return names


def _blocking_conditions(conditions: Conditions, main_name: str | None) -> list[str]:
    names = [name for name in _BLOCKING_IF_TRUE if is_true(conditions, name)]
    if main_name:
        if not is_true(conditions, main_name):
            names.append(main_name)
        names.extend(name for name in _BLOCKING_IF_FALSE if is_false(conditions, name))
    return names


def _format_status(conditions: Conditions, name: str) -> str:
    if is_true(conditions, name):
        return "True"
    return "False" if is_false(conditions, name) else "Unknown"


def _awaits_promotion(rollout: LiveObject) -> bool:
    """Check whether a paused Rollout continues only when a user promotes it."""
    strategy = as_mapping(rollout.spec.get("strategy"))
    if "blueGreen" in strategy:
        return as_mapping(strategy["blueGreen"]).get("autoPromotionEnabled") is False

    steps = as_list(as_mapping(strategy.get("canary")).get("steps"))
    index = rollout.status.get("currentStepIndex")
    if type(index) is not int or not 0 <= index < len(steps):
        return False
    step = as_mapping(steps[index])
    return "pause" in step and "duration" not in as_mapping(step["pause"])
