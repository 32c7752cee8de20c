"""Reads the live objects of a set, with their managed fields.

``kubectl get -f`` requests one object at a time, which is slow for a large set. If a set has many
objects of one kind in one namespace, that kind is listed instead, and the set's objects are picked
from the list. Secrets are never listed, because that would fetch other people's values. The
remaining objects are read by name, by a few concurrent processes.
"""

import math
import re
from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream, parse_objects
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.cluster.references import (
    format_key_file,
    format_names_file,
    versioned_resource,
)
from sluiceway.adapters.kubectl.commands import KEY_DENIED_ERROR
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.manifests.subsets import split_evenly, split_in_order
from sluiceway.adapters.kubectl.private_files import GET_PARTS_DIRECTORY, KEY_FILE, NAMES_FILE
from sluiceway.adapters.kubernetes.digests import (
    FALLBACK_NAMESPACE,
    KEY_CONFIG_MAP,
    is_key_config_map,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.processes import Command, Outcome, Running

MIN_OBJECTS_TO_LIST = 50
"""A list needs another kubectl process, which costs as much CPU time as about 50 requests."""

_OBJECTS_PER_PROCESS = 20
_MAX_PROCESSES = 4
"""Limits the processes that read by name, because each of them runs the login program again."""

_DIFF_REQUESTS_PER_PROCESS = 4
"""A stack gets one reading process for this many concurrent requests that its diff may make."""

_LISTABLE_RESOURCE = re.compile(r"(?!Secret\.v1\.\Z)[A-Za-z][A-Za-z0-9]*\.v[a-z0-9]+\.[a-z0-9.-]*")
"""Any resource that is safe to put on a command line, except for Secrets."""

_ERROR_LINE_PREFIXES = ("Error", "error", "Unable", "The ")


def read_set(kubectl: Kubectl) -> ClusterReadings:
    """Read the live objects of the set, and the key of its seals."""
    kubectl.files.write(KEY_FILE, format_key_file(kubectl.target.namespace, kubectl.manifests))

    to_list = select_objects_to_list(kubectl.manifests, kubectl.target.concurrency)
    if to_list and (readings := _read_with_lists(kubectl, to_list)):
        return readings

    process_count = _count_processes(kubectl, len(kubectl.objects))
    if process_count == 1:
        outcome = kubectl.run(kubectl.commands.get_set(with_key=True))
        return _build_readings(kubectl, _collect_objects(kubectl, [outcome]))

    # kubectl gets the text of the set and not just names, so that it can check our parser.
    parts = [part.encode() for part in split_in_order(kubectl.read_file(), process_count)]
    with kubectl.files.write_temporary(GET_PARTS_DIRECTORY, parts) as files:
        outcomes = _run_concurrently(kubectl, _build_gets_with_key(kubectl, files))
        return _build_readings(kubectl, _collect_objects(kubectl, outcomes))


def read_by_name(
    kubectl: Kubectl, refs: Sequence[ObjectRef], *, quiet: bool = False, newer: bool = False
) -> list[LiveObject]:
    """Return those of ``refs`` that exist, and mask the Secrets among them.

    ``quiet`` keeps errors out of the job log. ``newer`` says that older recordings lack this read.
    """
    with _write_names_files(kubectl, refs) as files:
        commands = []
        for file in files:
            command = kubectl.commands.get_files(file)
            commands.append(replace(command, tried=quiet, newer=command.argv if newer else ()))
        return read_and_mask(kubectl, commands)


def read_and_mask(kubectl: Kubectl, commands: Iterable[Command]) -> list[LiveObject]:
    """Run some ``kubectl get`` commands, and mask the Secrets among the objects they return."""
    live_objects = _collect_objects(kubectl, _run_concurrently(kubectl, commands))
    kubectl.mask_secrets(live_objects)
    return live_objects


def read_fallback_key(kubectl: Kubectl) -> str:
    """Return the seal key of the namespace ``default``, or an empty string. It is read once."""
    cache = kubectl.workplace.shared
    cache_key = ("fallback key", kubectl.target.context)
    if cache_key not in cache:
        cache[cache_key] = read_key(kubectl, FALLBACK_NAMESPACE)
    return str(cache[cache_key])


def read_key(kubectl: Kubectl, namespace: str | None) -> str:
    """Return the seal key of a namespace, or an empty string if it can't be read."""
    command = kubectl.commands.get_one("configmap", KEY_CONFIG_MAP, namespace)
    outcome = kubectl.run(replace(command, tried=True))
    return "".join(live.uid for live in parse_object_stream(outcome.stdout))


# Reading by lists


def select_objects_to_list(
    manifests: Iterable[Manifest], concurrency: int | None = None
) -> dict[str | None, list[Manifest]]:
    """Return the manifests whose kinds are worth listing, by the namespace that they declare."""
    groups: dict[tuple[str | None, str], list[Manifest]] = {}
    for manifest in manifests:
        groups.setdefault((manifest.namespace, versioned_resource(manifest)), []).append(manifest)

    # A concurrent diff ends sooner, so reading by name would outlast it with fewer objects.
    threshold = max(2, MIN_OBJECTS_TO_LIST // (concurrency or 1))
    by_namespace: dict[str | None, list[Manifest]] = {}
    for (namespace, _), group in groups.items():
        if len(group) >= threshold and is_listable(group[0]):
            by_namespace.setdefault(namespace, []).extend(group)
    return by_namespace


def is_listable(manifest: Manifest) -> bool:
    return bool(_LISTABLE_RESOURCE.fullmatch(versioned_resource(manifest)))


def _read_with_lists(
    kubectl: Kubectl, to_list: Mapping[str | None, list[Manifest]]
) -> ClusterReadings | None:
    """List the kinds of ``to_list``, and read the rest by name. Returns None if a list fails."""
    list_commands = []
    listed_identities = set()
    for namespace, manifests in to_list.items():
        resources = dict.fromkeys(map(versioned_resource, manifests))
        list_commands.append(kubectl.commands.list_kinds(resources, namespace))
        listed_identities |= {manifest.identity for manifest in manifests}
    unlisted = [ref for ref in kubectl.manifests if ref.identity not in listed_identities]

    with _write_names_files(kubectl, unlisted) as files:
        outcomes = _run_concurrently(kubectl, list_commands + _build_gets_with_key(kubectl, files))

        listed_objects = []
        for manifests in to_list.values():
            try:
                listed_objects += _pick_objects(_parse_get_outcome(next(outcomes)), manifests)
            except StepFailed:
                return None
        readings = _build_readings(kubectl, _collect_objects(kubectl, outcomes))

    if not listed_objects:
        return readings
    return replace(readings, live=_sort_like_set(kubectl, [*listed_objects, *readings.live]))


def _pick_objects(live_objects: list[LiveObject], refs: Iterable[ObjectRef]) -> list[LiveObject]:
    wanted = {(ref.api_version, ref.kind, ref.name) for ref in refs}
    return [live for live in live_objects if (live.api_version, live.kind, live.name) in wanted]


def _sort_like_set(kubectl: Kubectl, live_objects: list[LiveObject]) -> tuple[LiveObject, ...]:
    """Restore the order that a read by name has. The notes of a row follow that order."""
    positions = {manifest.identity: index for index, manifest in enumerate(kubectl.manifests)}

    def find_position(live: LiveObject) -> int:
        for namespace in (live.namespace, None):
            identity = (live.group, live.kind, namespace, live.name)
            if identity in positions:
                return positions[identity]
        return len(positions)

    return tuple(sorted(live_objects, key=find_position))


# Running the commands


def _count_processes(kubectl: Kubectl, object_count: int) -> int:
    useful = math.ceil(object_count / _OBJECTS_PER_PROCESS)
    allowed = kubectl.workplace.requests // _DIFF_REQUESTS_PER_PROCESS
    return max(1, min(useful, allowed, _MAX_PROCESSES))


@contextmanager
def _write_names_files(kubectl: Kubectl, refs: Sequence[ObjectRef]) -> Iterator[list[str]]:
    """Write the names of objects to one file for each reading process, and yield the files."""
    batches = split_evenly(refs, _count_processes(kubectl, len(refs)))
    contents = [format_names_file(batch) for batch in batches]
    if not contents:
        yield []
    elif len(contents) == 1:
        kubectl.files.write(NAMES_FILE, contents[0])
        yield [NAMES_FILE]
    else:
        with kubectl.files.write_temporary(GET_PARTS_DIRECTORY, contents) as files:
            yield files


def _build_gets_with_key(kubectl: Kubectl, files: Sequence[str]) -> list[Command]:
    """Return a ``kubectl get`` for each file. The last one also reads the key of the seals."""
    get_files = kubectl.commands.get_files
    if not files:
        return [get_files(with_key=True)]
    *other_files, last_file = files
    return [*map(get_files, other_files), get_files(last_file, with_key=True)]


def _run_concurrently(kubectl: Kubectl, commands: Iterable[Command]) -> Iterator[Outcome]:
    """Yield the outcomes in order. Only a few commands run at a time, however many there are."""
    running: deque[Running] = deque()
    for command in commands:
        if len(running) > _MAX_PROCESSES:
            yield running.popleft().wait()
        running.append(kubectl.workplace.runner.start(command))
    while running:
        yield running.popleft().wait()


# Parsing their output


def _build_readings(kubectl: Kubectl, live_objects: list[LiveObject]) -> ClusterReadings:
    """Separate the key's ConfigMap, which was requested last, from the objects of the set."""
    key_config_maps = [live for live in live_objects if is_key_config_map(live)]
    # The set can contain that ConfigMap too, and it then appears twice.
    count_in_set = sum(
        is_key_config_map(LiveObject(manifest.tree)) for manifest in kubectl.manifests
    )
    if len(key_config_maps) > count_in_set:
        live_objects = live_objects[:-1]
    key_uid = key_config_maps[-1].uid if key_config_maps else ""
    return ClusterReadings(live=tuple(live_objects), key_uid=key_uid)


def _collect_objects(kubectl: Kubectl, outcomes: Iterable[Outcome]) -> list[LiveObject]:
    """Join the objects of several reads. Raises the first error, as a single read would."""
    live_objects = []
    for outcome in outcomes:
        try:
            live_objects += _parse_get_outcome(outcome)
        except StepFailed as error:
            raise StepFailed(locate_error(error.reason, kubectl.manifests, "kubectl get")) from None
    return live_objects


def _parse_get_outcome(outcome: Outcome) -> list[LiveObject]:
    if not succeeded(outcome) and not _is_only_key_denied(outcome):
        raise StepFailed(explain_failure(outcome, "kubectl get"))
    return parse_objects(outcome.stdout, "the live objects of the set")


def _is_only_key_denied(outcome: Outcome) -> bool:
    """Check whether kubectl read everything but the key, which the account may not read."""
    errors = [line for line in outcome.stderr.splitlines() if line.startswith(_ERROR_LINE_PREFIXES)]
    if outcome.exit_code != 1 or not errors:
        return False
    return all(line.startswith(KEY_DENIED_ERROR) for line in errors)
