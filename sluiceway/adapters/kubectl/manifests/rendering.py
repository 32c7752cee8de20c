"""Renders a stack: joins its files, or the output of kustomize, into one YAML stream.

Rendering contacts no cluster. kubectl treats the start of a file specially, so the files can't just
be concatenated. Each document is put into a form that reads the same anywhere in the stream.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.documents import (
    SEPARATOR,
    Document,
    decode_file,
    split_documents,
)
from sluiceway.adapters.kubectl.manifests.encrypted import (
    find_encrypted_inputs,
    find_encrypted_manifests,
)
from sluiceway.adapters.kubectl.manifests.kustomize import KustomizeInputs
from sluiceway.adapters.kubectl.manifests.manifest import (
    MAX_SET_BYTES,
    RENDERED_SUFFIX,
    Identity,
    Manifest,
    RefusedManifest,
    duplicate_object_error,
)
from sluiceway.adapters.kubectl.manifests.parsing import parse_document
from sluiceway.adapters.kubectl.manifests.paths import (
    find_file_problem,
    find_kustomization,
    list_manifest_files,
)
from sluiceway.adapters.kubectl.manifests.placeholders import unlisted_placeholder_notes
from sluiceway.adapters.kubectl.manifests.private_copy import KustomizeSources
from sluiceway.adapters.kubectl.manifests.sources import SourceFile, SourceReader
from sluiceway.adapters.kubectl.private_files import SOURCES_DIRECTORY
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.git_checkout import is_sparse, lacks_submodule
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command
from sluiceway.processes.protocol import replace_private_copies
from sluiceway.repo_files import FileTooLarge, read_file

EMPTIED_FILES = "emptied-files"
"""The id of the reason for a stack whose files are all there, but contain no object."""

_SEPARATOR_LINE = f"{SEPARATOR}\n"


@dataclass(frozen=True, slots=True)
class Rendered:
    """The set of a stack, before its inventory is added."""

    content: bytes = field(repr=False)
    manifests: tuple[Manifest, ...]
    notes: tuple[str, ...] = ()
    empty_files: tuple[str, ...] = ()
    """The manifest files without any object, relative to the root of the repository."""
    refusal: Reason | None = None
    """Why the set must not be sent to a cluster. The names of its objects can still be used."""
    has_decrypted: bool = False
    has_remote_base: bool = False
    files: tuple[SourceFile, ...] = ()


def render(
    workplace: Workplace, commands: Commands, reader: SourceReader | None = None
) -> Rendered:
    """Render and check the stack, and mask the values of its Secrets."""
    reader = reader or SourceReader(workplace)
    try:
        if kustomization := find_kustomization(workplace.directory):
            rendered = _render_kustomization(workplace, commands, reader, kustomization)
        else:
            recursive = commands.target.recursive
            rendered = render_files(
                workplace.directory, workplace.root, recursive=recursive, reader=reader
            )
        workplace.conceal(secret_values(rendered.manifests))
        rendered = replace(rendered, refusal=_check_for_ciphertext(workplace, rendered))
    except OSError as error:
        path = workplace.stack.path
        what = f"{path} can't be read ({error.strerror})"
        reason = Reason(
            "preparation-failed",
            what,
            "Check that it exists and is readable.",
            names={"path": path},
        )
        raise StepFailed(reason) from None

    _check_no_duplicates(rendered.manifests, commands.target.namespace)
    _check_identities(rendered.manifests)
    if not rendered.manifests:
        rendered = _accept_empty_set(workplace, commands.target, rendered)
    reader.placeholders.check_result(rendered.manifests, workplace.stack.path)
    notes = (*rendered.notes, *unlisted_placeholder_notes(rendered.manifests, workplace.settings))
    return replace(
        rendered, notes=notes, has_decrypted=reader.has_decrypted, files=tuple(reader.files)
    )


def render_files(
    path: Path, root: Path, *, recursive: bool, reader: SourceReader | None = None
) -> Rendered:
    """Join the manifests of a plain directory, or of one file. Raises ``RefusedManifest``."""
    builder = _SetBuilder()
    empty_files = []
    remaining_bytes = MAX_SET_BYTES
    for file in list_manifest_files(path, root, recursive=recursive):
        data = _read_manifest_file(file, root, remaining_bytes)
        if reader:
            data = reader.read_yaml(file, data)
        remaining_bytes -= len(data)

        name = file.relative_to(root).as_posix()
        count_before = len(builder.manifests)
        builder.add_file(name, data)
        if len(builder.manifests) == count_before:
            empty_files.append(name)
    return replace(builder.build(), empty_files=tuple(empty_files))


def render_kustomize_output(output: bytes, kustomization_file: str) -> Rendered:
    builder = _SetBuilder()
    builder.add_file(kustomization_file + RENDERED_SUFFIX, output)
    return builder.build()


def secret_values(manifests: Iterable[Manifest]) -> Iterator[str]:
    for manifest in manifests:
        if manifest.is_secret:
            yield from secret_spellings(manifest.tree)


def _render_kustomization(
    workplace: Workplace, commands: Commands, reader: SourceReader, kustomization: str
) -> Rendered:
    """Run kustomize in the checkout, or in a private copy if a source has to be changed first."""
    inputs = KustomizeInputs(workplace.root)
    inputs.scan(workplace.directory)
    sources = KustomizeSources(workplace.root, reader)
    sources.collect(workplace.stack.path)
    if not sources.needs_copy:
        return _run_kustomize(workplace, commands.kustomize(), inputs, kustomization)

    copy_root = workplace.private / SOURCES_DIRECTORY
    directory = copy_root / workplace.stack.path
    command = replace(
        commands.kustomize(), cwd=directory, originals={str(copy_root): str(workplace.root)}
    )
    with sources.write(copy_root):
        # A decrypted file, or a path with a placeholder, could not be checked in the checkout.
        inputs = KustomizeInputs(copy_root)
        inputs.scan(directory)
        return _run_kustomize(workplace, command, inputs, kustomization)


def _run_kustomize(
    workplace: Workplace, command: Command, inputs: KustomizeInputs, kustomization: str
) -> Rendered:
    workplace.conceal(inputs.secret_literals)
    outcome = workplace.runner.run(command)
    if not succeeded(outcome):
        if outcome.ended == "exited":
            inputs.check_syntax()
        outcome = replace(outcome, stderr=replace_private_copies(outcome.stderr, command.originals))
        encrypted_input = _find_encrypted_kustomize_input(workplace)
        raise StepFailed(encrypted_input or explain_failure(outcome, "kubectl kustomize"))

    rendered = render_kustomize_output(outcome.stdout, f"{workplace.stack.path}/{kustomization}")
    notes = [
        f"{location} reads a remote base: its content is not in this repo"
        for location in inputs.remote_bases
    ]
    return replace(
        rendered,
        notes=(*rendered.notes, *notes),
        empty_files=tuple(inputs.empty_files),
        has_remote_base=bool(notes),
    )


def _read_manifest_file(path: Path, root: Path, max_bytes: int) -> bytes:
    name = path.relative_to(root).as_posix()
    if problem := find_file_problem(path, root):
        raise RefusedManifest(name, 0, problem)
    try:
        return read_file(path, max_bytes)
    except FileTooLarge:
        raise _too_large_error(name) from None
    except OSError as error:
        raise RefusedManifest(name, 0, f"can't be read ({error.strerror})") from None


def _too_large_error(file: str) -> RefusedManifest:
    problem = f"makes the stack larger than {MAX_SET_BYTES // 2**20} MiB of manifests: split it"
    return RefusedManifest(file, 0, problem)


class _SetBuilder:
    """Collects the documents of several files into one set."""

    def __init__(self) -> None:
        self.manifests: list[Manifest] = []
        self._notes: list[str] = []
        self._file_texts: list[str] = []
        # YAML aliases can make a rewritten document far larger than its file.
        self._remaining_json_bytes = MAX_SET_BYTES

    def add_file(self, file: str, data: bytes) -> None:
        documents = split_documents(file, decode_file(file, data))
        self._file_texts.append("".join(map(self._add_document, documents)))

    def build(self) -> Rendered:
        _check_no_duplicates(self.manifests)
        content = _SEPARATOR_LINE.join(self._file_texts)
        # kubectl would read a stream that starts with a brace as JSON.
        if content.lstrip().startswith("{"):
            content = _SEPARATOR_LINE + content
        return Rendered(content.encode("utf-8"), tuple(self.manifests), tuple(self._notes))

    def _add_document(self, document: Document) -> str:
        """Collect the objects of a document, and return its text for the set."""
        parsed = parse_document(document)
        for line in parsed.repeated_key_lines:
            self._notes.append(
                f"{document.file}:{line}: a key appears twice in one map; kubectl silently uses "
                "the last one"
            )

        texts = [self._dump_json(document, tree) for tree in parsed.rewritten_trees]
        text_by_tree_id = dict(zip(map(id, parsed.rewritten_trees), texts, strict=True))
        for manifest in parsed.manifests:
            text = text_by_tree_id.get(id(manifest.tree), parsed.verbatim_text)
            self.manifests.append(replace(manifest, text=text))

        if parsed.verbatim_text:
            texts.append(parsed.verbatim_text)
        return document.separator + _SEPARATOR_LINE.join(texts)

    def _dump_json(self, document: Document, tree: object) -> str:
        try:
            text = gojson.dump(tree, self._remaining_json_bytes)
        except RecursionError:
            raise RefusedManifest(document.file, document.line, "is nested too deep") from None
        except OverflowError:
            raise _too_large_error(document.file) from None
        self._remaining_json_bytes -= len(text)
        return text


# Checks of the rendered set


def _check_for_ciphertext(workplace: Workplace, rendered: Rendered) -> Reason | None:
    """Return why a set with SOPS ciphertext is refused. Raise if its names are unusable too."""
    refusal = next(find_encrypted_manifests(rendered.manifests, rendered.content.decode()), None)
    if refusal is None:
        return None

    refusal = _find_encrypted_kustomize_input(workplace) or refusal
    for manifest in rendered.manifests:
        if not manifest.has_identity or sops.MARKER in repr(manifest.identity):
            raise StepFailed(refusal)
    return refusal


def _find_encrypted_kustomize_input(workplace: Workplace) -> Reason | None:
    """Name the first encrypted file that a kustomization reads. Its output names no files."""
    if not find_kustomization(workplace.directory):
        return None
    return next(find_encrypted_inputs(workplace.directory, workplace.root), None)


def _check_no_duplicates(
    manifests: Iterable[Manifest], default_namespace: str | None = None
) -> None:
    first_by_identity: dict[Identity, Manifest] = {}
    for manifest in manifests:
        if not manifest.has_identity:
            continue
        namespace = manifest.namespace or default_namespace
        identity = (manifest.group, manifest.kind, namespace, manifest.name)
        first = first_by_identity.setdefault(identity, manifest)
        if first is not manifest:
            raise duplicate_object_error(manifest, first)


def _check_identities(manifests: Iterable[Manifest]) -> None:
    """Refuse an object without a name. kubectl does too, but does not say where the object is."""
    for manifest in manifests:
        if manifest.has_identity:
            continue
        if manifest.has_generated_name:
            defect = "has only a generateName, which kubectl apply does not accept"
        else:
            defect = "lacks one of them"
        problem = f"an object needs its apiVersion, kind and name: this one {defect}"
        raise RefusedManifest(manifest.file, manifest.line, problem)


def _accept_empty_set(workplace: Workplace, target: KubectlTarget, rendered: Rendered) -> Rendered:
    """Make sure that a set is meant to be empty, because deploying it prunes everything."""
    directory, path = workplace.directory, workplace.stack.path
    has_read_files = bool(rendered.empty_files or find_kustomization(directory))
    if not target.allow_empty:
        raise _empty_set_error(
            path,
            f"{path} contains no objects",
            "If that is intended, set allowEmpty: true. With prune, a deploy then deletes "
            "everything that the stack deployed.",
            reason_id=EMPTIED_FILES if has_read_files else "",
        )
    if has_read_files:
        return rendered
    _check_complete_checkout(directory, path)

    cause = f"{path} contains no manifest" if directory.exists() else f"{path} does not exist"
    if path != "." and list_manifest_files(directory, workplace.root, recursive=True):
        cause += " (those in its subdirectories are read only with recursive: true)"
    if target.prune:
        effect = "a deploy deletes everything that it deployed before"
    else:
        effect = "without prune, what it deployed stays in the cluster"
    return replace(rendered, notes=(f"{cause}, so the stack is empty (allowEmpty): {effect}",))


def _check_complete_checkout(directory: Path, path: str) -> None:
    if lacks_submodule(directory):
        cause, remedy = "its submodule is not checked out", "Run `git submodule update --init`"
    elif is_sparse(directory):
        cause, remedy = "the checkout is sparse", "Run it in a full checkout"
    else:
        return
    what = f"{path} has no manifests here, but Git may have some: {cause}"
    raise _empty_set_error(path, what, f"{remedy}; until then nothing is deleted.")


def _empty_set_error(path: str, what: str, next_step: str, reason_id: str = "") -> StepFailed:
    reason = Reason("preparation-failed", what, next_step, detail="empty-set", names={"path": path})
    return StepFailed(replace(reason, id=reason_id))
