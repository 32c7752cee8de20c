"""Rendering a stack: its files, or kustomize's output, joined into the one YAML stream that is diffed and applied."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.commands import Commands, KubectlTarget
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests import documents, encrypted
from sluiceway.adapters.kubectl.manifests.documents import (
    SIZE_LIMIT,
    Document,
    Manifest,
    RefusedManifest,
)
from sluiceway.adapters.kubectl.manifests.kustomize import KustomizeFiles
from sluiceway.adapters.kubectl.manifests.paths import (
    file_problem,
    kustomization_in,
    manifest_files,
)
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.git_checkout import is_sparse, lacks_submodule
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.repo_files import FileTooLarge, read_file

_BREAK = documents.SEPARATOR + "\n"


@dataclass(frozen=True, slots=True)
class Rendered:
    """The manifests of a stack, before its inventory is added. ``content`` holds every value: it stays here.

    ``empty_files`` names the manifest files that hold no object, from the root of the repo. With a ``refusal`` the
    objects' names can be used, but the set must not be sent anywhere.
    """

    content: bytes = field(repr=False)
    manifests: tuple[Manifest, ...]
    notes: tuple[str, ...] = ()
    empty_files: tuple[str, ...] = ()
    refusal: Reason | None = None


def render(place: Workplace, commands: Commands) -> Rendered | Failure:
    """Render the stack, and conceal what its Secrets hold. Reaches no cluster."""
    try:
        result = _kustomized(place, commands) or from_files(
            place.directory, place.root, recursive=commands.target.recursive
        )
        if isinstance(result, Failure):
            return result
        place.conceal(secret_values(result.manifests))
        if refusal := next(encrypted.in_manifests(result.manifests, result.content.decode()), None):
            refusal = _encrypted_source(place) or refusal
            if any(
                not manifest.readable or sops.MARKER in repr(manifest.identity)
                for manifest in result.manifests
            ):
                return Failure(refusal)
            result = replace(result, refusal=refusal)
        _refuse_repeats(result.manifests, commands.target.namespace)
        _refuse_nameless(result.manifests)
    except RefusedManifest as error:
        return error.as_failure()
    except OSError as error:
        path = place.stack.path
        what = f"{path} can't be read ({error.strerror})"
        return Failure(
            Reason("preparation-failed", what, "Check that it is there.", names={"path": path})
        )
    return result if result.manifests else _empty(place, commands.target, result)


def _kustomized(place: Workplace, commands: Commands) -> Rendered | Failure | None:
    """Run kustomize; None where the directory holds no kustomization."""
    kustomization = kustomization_in(place.directory)
    if kustomization is None:
        return None
    files = KustomizeFiles(place.root)
    files.follow(place.directory)
    place.conceal(files.secrets)
    outcome = place.runner.run(commands.kustomize())
    if not succeeded(outcome):
        if outcome.ended == "exited":
            files.refuse_syntax()
        return Failure(_encrypted_source(place) or failed(outcome, "kubectl kustomize"))
    result = from_kustomize(outcome.stdout, f"{place.stack.path}/{kustomization}")
    notes = tuple(
        f"{where} reads a remote base: what it holds is not in this repo" for where in files.remote
    )
    return replace(result, notes=(*result.notes, *notes), empty_files=tuple(files.empty_files))


def _encrypted_source(place: Workplace) -> Reason | None:
    """Return the refusal of the first encrypted file that a kustomization reads: its output names no files."""
    return (
        next(encrypted.in_files(place.directory, place.root), None)
        if kustomization_in(place.directory)
        else None
    )


def from_files(path: Path, root: Path, *, recursive: bool) -> Rendered:
    """Join the manifests of a plain directory or of one file, ``---`` on a line of its own between two.

    Each document stands so that kubectl reads the same from it wherever it stands (decision 0119).
    Raises :class:`RefusedManifest` for what kubectl would refuse or lose in silence.
    """
    collected = _Collected()
    room = SIZE_LIMIT
    for file in manifest_files(path, root, recursive=recursive):
        shown = file.relative_to(root).as_posix()
        data = _read(file, shown, root, room)
        room -= len(data)
        before = len(collected.manifests)
        collected.add(shown, data)
        if len(collected.manifests) == before:
            collected.empty_files.append(shown)
    return collected.rendered()


def from_kustomize(output: bytes, file: str) -> Rendered:
    """Take what ``kubectl kustomize .`` printed; ``file`` names the kustomization."""
    collected = _Collected()
    collected.add(file + documents.RENDERED, output)
    return collected.rendered()


def _read(path: Path, shown: str, root: Path, room: int) -> bytes:
    problem = file_problem(path, root)
    if problem:
        raise RefusedManifest(shown, 0, problem)
    try:
        return read_file(path, room)
    except FileTooLarge:
        raise _too_large(shown) from None
    except OSError as error:
        raise RefusedManifest(shown, 0, f"can't be read ({error.strerror})") from None


def _too_large(file: str) -> RefusedManifest:
    return RefusedManifest(
        file, 0, f"makes the stack larger than {SIZE_LIMIT >> 20} MiB of manifests: split it"
    )


class _Collected:
    def __init__(self) -> None:
        self.manifests: list[Manifest] = []
        self.empty_files: list[str] = []
        self._notes: list[str] = []
        self._files: list[str] = []
        self._room = SIZE_LIMIT

    def add(self, file: str, data: bytes) -> None:
        self._files.append(
            "".join(map(self._take, documents.split(file, documents.decode(file, data))))
        )

    def _take(self, document: Document) -> str:
        """Keep what a document holds, and return it as it stands in the set."""
        reading = documents.read(document)
        self._notes.extend(
            f"{document.file}:{line}: a key stands twice in one map; the last one counts, as for kubectl, which does "
            "not say so"
            for line in reading.repeated
        )
        texts = [self._written(document, tree) for tree in reading.anew]
        anew = dict(zip(map(id, reading.anew), texts, strict=True))
        self.manifests.extend(
            replace(each, text=anew.get(id(each.tree), reading.kept)) for each in reading.manifests
        )
        return document.separator + _BREAK.join(filter(None, [*texts, reading.kept]))

    def _written(self, document: Document, tree: object) -> str:
        try:
            text = gojson.dump(tree, self._room)
        except RecursionError:
            raise RefusedManifest(document.file, document.line, "is nested too deep") from None
        except OverflowError:
            raise _too_large(document.file) from None
        self._room -= len(text)
        return text

    def rendered(self) -> Rendered:
        _refuse_repeats(self.manifests)
        content = _BREAK.join(self._files)
        if content.lstrip().startswith("{"):
            content = _BREAK + content  # else kubectl would begin to read the set as JSON
        return Rendered(
            content.encode("utf-8"),
            tuple(self.manifests),
            tuple(self._notes),
            tuple(self.empty_files),
        )


def _refuse_repeats(manifests: Iterable[Manifest], namespace: str | None = None) -> None:
    """Refuse an object that stands twice; with ``namespace``, also once with it written and once without."""
    seen: dict[tuple[str, str, str | None, str], Manifest] = {}
    for manifest in (each for each in manifests if each.readable):
        first = seen.setdefault(
            (manifest.group, manifest.kind, manifest.namespace or namespace, manifest.name),
            manifest,
        )
        if first is not manifest:
            raise documents.stands_twice(manifest, first)


def _refuse_nameless(manifests: Iterable[Manifest]) -> None:
    """Refuse an object without a name: kubectl does too, but does not say where it stands."""
    if found := next((each for each in manifests if not each.readable), None):
        lacks = (
            "has a generateName and no name, which no apply takes"
            if found.generated_name
            else "lacks one of them"
        )
        raise RefusedManifest(
            found.file, found.line, f"an object needs its apiVersion, kind and name: this {lacks}"
        )


def secret_values(manifests: tuple[Manifest, ...]) -> Iterator[str]:
    """Yield every value of every Secret of the set, plain and as written, so that it can be concealed."""
    for manifest in manifests:
        if manifest.is_secret:
            yield from secret_spellings(manifest.tree)


def _empty(place: Workplace, target: KubectlTarget, rendered: Rendered) -> Rendered | Failure:
    """Accept a set without objects. With ``prune`` it deletes everything, so it must be meant and be what Git has."""
    path, shown = place.directory, place.stack.path
    if not target.allow_empty:
        return Failure(_not_allowed(shown))
    if rendered.empty_files or kustomization_in(path):
        return rendered
    found = f"{shown} holds no manifest" if path.exists() else f"{shown} is not there"
    if lacks_submodule(path):
        return Failure(
            _in_doubt(
                shown, "its submodule is not checked out", "Run `git submodule update --init`"
            )
        )
    if is_sparse(path):
        return Failure(_in_doubt(shown, "the checkout is sparse", "Run it in a full checkout"))
    if shown != "." and manifest_files(path, place.root, recursive=True):
        found += " (those in its subdirectories are read only with recursive: true)"
    effect = (
        "a deploy prunes what it had"
        if target.prune
        else "without prune, what it deployed stays in the cluster"
    )
    return replace(rendered, notes=(f"{found}, so the stack is empty (allowEmpty): {effect}",))


def _not_allowed(path: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{path} holds no object at all",
        "If that is meant, set allowEmpty: true; with prune, everything the stack deployed is then deleted.",
        detail="empty-set",
        names={"path": path},
    )


def _in_doubt(path: str, why: str, way: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{path} has no manifests here, but Git may hold some: {why}",
        f"{way}; until then nothing is deleted.",
        detail="empty-set",
        names={"path": path},
    )
