"""The readers of outside text, each as a target of ``fuzz.py``: what it reads, what its seeds are, what it may raise.

A target takes bytes and yields the texts that a person may see of what went wrong. Anything that it raises is a bug.
"""

import json
import os
import re
import tempfile
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from functools import cache
from itertools import zip_longest
from pathlib import Path
from typing import Any

from recorder.writing import dump
from sluiceway.adapters.errors import StepFailed, UnreadableOutput, returns_failure
from sluiceway.adapters.file_use import mention_words
from sluiceway.adapters.helm import errors as helm_failures
from sluiceway.adapters.helm import manifests, release
from sluiceway.adapters.helm.chart import charts, semver
from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile
from sluiceway.adapters.helm.diff_plugin import structured
from sluiceway.adapters.helm.diff_plugin import text as helm_diff
from sluiceway.adapters.helm.diff_plugin.names import resolve_path
from sluiceway.adapters.kubectl import errors as kubectl_failures
from sluiceway.adapters.kubectl.cluster import diff_output
from sluiceway.adapters.kubectl.cluster.diff_output import parse_diff
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream, parse_objects
from sluiceway.adapters.kubectl.manifests import rendering
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubectl.proposals import propose
from sluiceway.adapters.kubectl.pruning import inventory
from sluiceway.adapters.kubectl.pruning.inventory import format_listing
from sluiceway.adapters.kubernetes import goyaml, managed_fields, object_changes
from sluiceway.adapters.kubernetes.ignore_differences.paths import expand_path, pattern_covers
from sluiceway.adapters.kubernetes.managed_fields import PathTranslator
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.pulumi import changes as pulumi_changes
from sluiceway.adapters.pulumi.changed_keys import add_shown_values
from sluiceway.adapters.pulumi.output.events import EventStream
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import Config, State, parse_state_secrets
from sluiceway.adapters.pulumi.project import discovery, external_paths
from sluiceway.config import git_ignore, reading
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome, env_files
from sluiceway.recordings import Invocation, RecordedCommand, RecordedStep, Recording, RecordingError, load_recording
from sluiceway.recordings.format import as_text
from sluiceway.recordings.reading import parse_recording

ROOT = Path(__file__).resolve().parents[1]
LONGEST_SEED = 4096
"""Bytes of a seed: a longer one is cut there."""


@dataclass(frozen=True)
class Reader:
    """One reader. ``quotes`` says that its words may quote the input: a file in the repo that holds no value."""

    name: str
    read: Callable[[bytes], Iterable[str]]
    seeds: Callable[[], Iterable[bytes]]
    quotes: bool = False


def _files(*patterns: str, recorded: Callable[[], Iterable[bytes]] = tuple) -> Callable[[], Iterable[bytes]]:
    def seeds() -> list[bytes]:
        texts = [path.read_bytes() for pattern in patterns for path in ROOT.glob(pattern) if path.is_file()]
        return sorted({text[:LONGEST_SEED] for text in (*texts, *recorded())})

    return seeds


@cache
def _recordings(tool: str) -> list[Recording]:
    return [load_recording(path) for path in sorted(ROOT.glob(f"recordings/{tool}/*/*.yaml"))]


def _printed(tool: str, *verbs: str) -> Callable[[], set[bytes]]:
    """Return what gives the recorded stdout of ``tool``'s commands with one of ``verbs``; without any, all stderr."""
    return lambda: (
        {
            command.stdout if verbs else command.stderr
            for recording in _recordings(tool)
            for step in recording.steps
            for command in step.commands
            if not verbs or command.invocation.argv[1] in verbs
        }
        - {b""}
    )


def _sources(tool: str, pattern: str) -> Callable[[], set[bytes]]:
    return lambda: {
        data
        for recording in _recordings(tool)
        for step in recording.steps
        for name, data in step.files.items()
        if fnmatch(name, pattern)
    }


def _texts(found: object) -> Iterator[str]:
    """Yield what is shown of an error or a reason."""
    if isinstance(found, Reason):
        yield from (found.text, found.next_step, *(name for key, name in found.names.items() if key != "object"))
    elif isinstance(found, Exception):
        yield from (str(found), repr(found))


def _without_names(texts: Iterable[str]) -> Iterator[str]:
    """Leave out the object that is named: a name may be any printable text."""
    for text in texts:
        yield re.sub(r"the diff: .*|a step for .* that Sluiceway", "", text)


def _kubectl_diff(data: bytes) -> Iterator[str]:
    try:
        found = parse_diff(data)
    except diff_output.UnreadableDiff as error:
        yield from _texts(error)
        return
    for item in found:
        if item.live is None or item.merged is None:
            continue
        try:
            live, merged = item.full_trees()
        except diff_output.UnreadableDiff as error:
            yield from _texts(error)
            continue
        narrow = {
            path for path in object_changes.differing_paths(item.live, item.merged.tree) if path[:1] != ("status",)
        }
        whole = {path for path in object_changes.differing_paths(LiveObject(live), merged) if path[:1] != ("status",)}
        assert narrow == whole, "both sides read together differ elsewhere than read whole"  # noqa: S101 - a fuzz target
        object_changes.update_change(item.live, item.merged.tree, narrow, lambda _path: True)


def _pulumi_events(data: bytes) -> Iterator[str]:
    stream = EventStream.parse(data, "stdout")
    try:
        # First, since a seed that is cut has no summary.
        secrets = Secrets((*stream.begun, *stream.finished))
        hidden = pulumi_changes.HiddenChanges(ResourceOptions({}, None, stream.finished))
        for planned in pulumi_changes.plan_changes(stream.finished, secrets, hidden):
            add_shown_values(planned.change, planned.step, secrets, lambda _path: True, lambda _value: False)
        stream.check_complete()
    except UnreadableOutput as error:
        yield error.expected


def _pulumi_state(data: bytes) -> Iterator[str]:
    for read in (State.parse, Config.parse, lambda printed: list(parse_state_secrets(printed))):
        try:
            read(data)
        except UnreadableOutput as error:
            yield from _texts(error)


def _kubectl_objects(data: bytes) -> Iterator[str]:
    yield from _texts(returns_failure(parse_objects)(data, "kubectl get"))
    for live in parse_object_stream(data):
        object_changes.differing_paths(live, _turned(live.tree))


def _managed_fields(data: bytes) -> Iterator[str]:
    for live in parse_object_stream(data):
        other = {**live.tree, "spec": _turned(live.tree.get("spec"))}
        try:
            for entry in managed_fields.managed_entries(live):
                held = managed_fields.Ownership.resolve(entry, live)
                for path in sorted(held.owned_paths, key=repr)[:40]:
                    held.owns(path)
                    PathTranslator([entry.fields], live.tree, other).find_value(path)
        except managed_fields.UnreadableFields as error:
            yield from _texts(error)


def _turned(node: Any) -> Any:
    """Return a tree with its lists the other way round."""
    if isinstance(node, dict):
        return {key: _turned(below) for key, below in node.items()}
    return [_turned(below) for below in reversed(node)] if isinstance(node, list) else node


def _inventory(data: bytes) -> Iterator[str]:
    objects = data.decode("utf-8", "surrogateescape")
    try:
        listed = inventory.parse_inventory(LiveObject({"data": {"objects": objects}})).refs
    except inventory.UnreadableInventory as error:
        yield from _texts(error)
        return
    written = format_listing(listed)
    again = inventory.parse_inventory(LiveObject({"data": {"objects": written}})).refs
    assert set(again) == set(listed), "an inventory is read otherwise than it was written"  # noqa: S101
    inventory.build_inventory_manifest(
        inventory.Inventory("sluiceway-0"), stack_id="web", listing=written, leaving_mark="", user_metadata={}
    ).text.encode()
    for item in listed:
        for word in (item.resource, item.name, item.namespace or ""):
            assert "\0" not in os.fsencode(word).decode("latin-1"), "no word of a command line"  # noqa: S101


def _manifests(data: bytes) -> Iterator[str]:
    try:
        found = rendering.render_kustomize_output(data, "app.yaml")
    except RefusedManifest as error:
        yield from _texts(error)
        return
    format_listing(found.manifests).encode()
    again = rendering.render_kustomize_output(found.content, "the set")
    trees = [[manifest.tree for manifest in each.manifests] for each in (found, again)]
    assert trees[0] == trees[1], "a set is read otherwise than its file"  # noqa: S101


def _yaml(data: bytes) -> Iterator[str]:
    text = data[1:].decode("utf-8", "replace")
    try:
        goyaml.load(text, refuse_tags=bool(data[:1] > b"@"), repeated=[], single_document=bool(data[:1] > b"a"))
    except goyaml.UnreadableYAML as error:
        yield from _texts(error)


def _structured(data: bytes) -> Iterator[str]:
    try:
        found = structured.parse_structured_diff(data, "shop")
    except StepFailed as error:
        yield from _without_names(_texts(error.reason))
        return
    before, after = {"spec": {"a.b": {"0": [1, {"c": 2}]}}, "data": {"0": 1}}, {"spec": {"a": {"b": [1]}}}
    for entry in found:
        for field in entry.fields:
            resolve_path(field.path, field.field, before, after)


def _helm_diff(data: bytes) -> Iterator[str]:
    try:
        found = helm_diff.parse_text_diff(data, "shop")
    except StepFailed as error:
        yield from _without_names(_texts(error.reason))
        return
    for sides in found:
        if sides.before is not None and sides.after is not None:
            object_changes.differing_paths(LiveObject(sides.before), sides.after)


def _release(data: bytes) -> Iterator[str]:
    for parse in (lambda: release.parse_release(data, "shop"), lambda: release.parse_history(data)):
        try:
            yield from _texts(parse())
        except StepFailed as error:
            yield from _texts(error.reason)


def _render(data: bytes) -> Iterator[str]:
    manifests.find_secret_values(data, "shop")
    try:
        for item in manifests.parse_manifests(data.decode("utf-8", "replace").replace("\r\n", "\n"), "shop"):
            _ = (item.key, item.has_keep_policy, item.is_test_hook, manifests.decode_secret(item.tree))
    except manifests.UnreadableManifest as error:
        yield from _texts(error)


def _helm_stderr(data: bytes) -> Iterator[str]:
    text = data.decode("utf-8", "replace")
    yield repr(helm_failures.parse_error(text))
    for doing in ("helm upgrade", "helm diff upgrade"):
        yield from _texts(
            helm_failures.explain_failure(Outcome("exited", 1, b"", text), doing, release="web", namespace="shop")
        )


def _kubectl_stderr(data: bytes) -> Iterator[str]:
    text = data.decode("utf-8", "replace")
    yield from _texts(kubectl_failures.explain_failure(Outcome("exited", 1, b"", text), "kubectl diff"))


@cache
def room() -> Path:
    """Return a directory for readers that read files. Who runs them removes it."""
    return Path(tempfile.mkdtemp())


def _recording(data: bytes) -> Iterator[str]:
    """Write any bytes into a recording and read them back, then read the bytes themselves as a recording."""
    file = room() / "fuzzed.yaml"
    text = as_text(data)
    step = RecordedStep(
        text, "preview", (RecordedCommand(Invocation((text,), text, {"A": text}), 1, data),), {"a": data}
    )
    written = Recording(file, text, text, text, text, {}, (step,))
    assert parse_recording(dump(written).encode(), file) == written, "a recording is read otherwise than it was written"  # noqa: S101
    file.write_bytes(data)
    try:
        load_recording(file)
    except RecordingError as error:
        yield from _texts(error)


def _config(data: bytes) -> Iterator[str]:
    (room() / "sluiceway.yaml").write_bytes(data)
    for problem in reading.read_config(room()).problems:
        yield problem.problem
        yield problem.key


def _pulumi_project(data: bytes) -> Iterator[str]:
    for ending in ("json", "yaml"):
        (room() / ending).mkdir(exist_ok=True)
        (room() / ending / f"Pulumi.{ending}").write_bytes(data)
        (room() / ending / f"Pulumi.dev.{ending}").touch()
        stack = Stack(ending, ending, "pulumi", name="dev")
        yield from (
            it.problem for it in (*discovery.find_stacks(ending, room()), *discovery.check_stack(stack, room()))
        )
        external_paths.find_external_globs(stack, room())


def _git_ignore(data: bytes) -> Iterator[str]:
    (room() / ".gitignore").write_bytes(data)
    yield repr(git_ignore.IgnoreRules().with_file(room(), "").ignores("infra/bin/Debug"))


def _command_words(data: bytes) -> Iterator[str]:
    yield repr(len(list(mention_words(data.decode("utf-8", "surrogateescape"), room()))))


def _charts(data: bytes) -> Iterator[str]:
    first, _, second = data.partition(b"\n----\n")
    (room() / "base").mkdir(exist_ok=True)
    for name, content in (("", first), ("base", second)):
        (room() / name / charts.CHART_FILE).write_bytes(content)
    found = charts.read_metadata(room(), room())
    yield found.problem if isinstance(found, UnreadableFile) else ""
    charts.find_charts(room(), room())


def _proposals(data: bytes) -> Iterator[str]:
    (room() / "app").mkdir(exist_ok=True)
    names = ("web.yaml", "app/kustomization.yaml", "README.md")
    for name, content in zip_longest(names, data.split(b"\n----\n", 2), fillvalue=b""):
        (room() / str(name)).write_bytes(content)
    yield from (one.left_out for one in propose(room()))


def _proposal_seeds() -> Iterator[bytes]:
    rest = b"\n----\nnamespace: a\nresources: [../web.yaml]\npatches: [{path: p}]\n----\nkubectl apply -k app"
    yield from (seed + rest for seed in _files("examples/kubernetes-basic/**/*.yaml")())


def _version_range(data: bytes) -> Iterator[str]:
    wanted, _, version = data.decode("utf-8", "replace").partition("\n")
    yield str(semver.allows(wanted, version))


def _path_glob(data: bytes) -> Iterator[str]:
    try:
        pattern_covers(expand_path(data.decode("utf-8", "replace"))[0], ("spec", 0, "a.b"))
    except ValueError as error:
        yield str(error)


def _env_file(data: bytes) -> Iterator[str]:
    yield repr(env_files.parse_env(data))


def _objects_seeds() -> Iterator[bytes]:
    """Yield single objects of kubectl's answers: those with managed fields that are short enough."""
    met = set()
    for printed in _printed("kubectl", "get")():
        for live in parse_object_stream(printed):
            written = json.dumps(live.tree, default=str, separators=(",", ":")).encode()
            if "managedFields" in live.metadata and len(written) <= LONGEST_SEED:
                met.add(written)
    yield from sorted(met)[:200]


def _inventory_seeds() -> Iterator[bytes]:
    met = set()
    for printed in _printed("kubectl", "get")():
        for live in parse_object_stream(printed):
            objects = live.tree.get("data", {}).get("objects") if live.name.startswith("sluiceway-") else None
            met |= {objects.encode()} if isinstance(objects, str) else set()
    yield from sorted(met)


def _recording_seeds() -> Iterator[bytes]:
    """Yield recordings that are short enough: one for each of the first commands of a step, without files."""
    for recording in _recordings("*"):
        step = recording.steps[-1]
        for command in step.commands[:2]:
            written = dump(replace(recording, steps=(replace(step, files={}, commands=(command, command)),))).encode()
            if len(written) <= LONGEST_SEED:
                yield written


def _yaml_seeds() -> Iterator[bytes]:
    for seed in _files("examples/**/*.yaml", "tests/adapters/helm/losses/*/*.yaml")():
        yield b"0" + seed
        yield b"Z" + seed


def _chart_seeds() -> Iterator[bytes]:
    for seed in _files(recorded=_sources("helm", "charts/*/Chart.yaml"))():
        yield seed
        yield seed + b"\n----\n" + re.sub(rb"(?m)^name: .*", b"name: base", seed)


_LOSSES = "tests/adapters/helm/losses/*/*/"

READERS = (
    Reader("kubectl-diff", _kubectl_diff, _files(recorded=_printed("kubectl", "diff"))),
    Reader("kubectl-objects", _kubectl_objects, _objects_seeds),
    Reader("managed-fields", _managed_fields, _objects_seeds),
    Reader("inventory", _inventory, _inventory_seeds),
    Reader("kubectl-stderr", _kubectl_stderr, _files("tests/adapters/kubectl/stderr/*", recorded=_printed("kubectl"))),
    Reader("manifests", _manifests, _files("examples/**/*.yaml", recorded=_sources("kubectl", "*/*.yaml"))),
    Reader("yaml", _yaml, _yaml_seeds),
    Reader("helm-structured", _structured, _files(f"{_LOSSES}*.json", recorded=_printed("helm", "diff"))),
    Reader("helm-diff", _helm_diff, _files(f"{_LOSSES}*.txt", recorded=_printed("helm", "diff"))),
    Reader("helm-release", _release, _files(f"{_LOSSES}release.yaml", recorded=_printed("helm", "get", "history"))),
    Reader("helm-render", _render, _files(f"{_LOSSES}render.yaml", recorded=_printed("helm", "template"))),
    Reader("helm-stderr", _helm_stderr, _files("tests/adapters/helm/stderr/*", recorded=_printed("helm"))),
    Reader("pulumi-events", _pulumi_events, _files(recorded=_printed("pulumi", "preview", "refresh", "up"))),
    Reader("pulumi-state", _pulumi_state, _files(recorded=_printed("pulumi", "stack", "config"))),
    Reader("recording", _recording, _recording_seeds),
    Reader(
        "config", _config, _files("examples/*/sluiceway.yaml", recorded=_sources("*", "sluiceway.yaml")), quotes=True
    ),
    Reader("pulumi-project", _pulumi_project, _files("examples/*/*/Pulumi.yaml"), quotes=True),
    Reader("git-ignore", _git_ignore, lambda: [b"# c\n/out\n[Bb]in/\n!a/**/b*\n\\#x \n"]),
    Reader("command-words", _command_words, lambda: [b"cd .. && sh 'a b.sh' $D/x/*.sql | tee -a log >out"]),
    Reader("version-range", _version_range, lambda: iter([b">=1.2 <2 || ~3.x\n1.2.3-rc.1+b", b"1 - 2, ^1\n1.0.0"])),
    Reader("path-glob", _path_glob, lambda: iter([b'spec[*]["a.*"].b[0]'])),
    Reader("proposals", _proposals, _proposal_seeds, quotes=True),
    Reader("charts", _charts, _chart_seeds),
    Reader(
        "env-file", _env_file, lambda: [b"A=1\nexport B='x y' # c\nC=\"a\\n$b\"\n", b"# c\n\nD=\xc3\xa9 # e\r\nE=\n"]
    ),
)
"""Every reader of text that comes from outside, by the order in which they are fuzzed."""
