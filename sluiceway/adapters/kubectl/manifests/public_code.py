"""Says what a hash without a key covers of a stack's files, where it must confirm no guess.

YAML counts as the repo has it, before it is decrypted or filled in, and without a Secret's values.
A file that has such values, or that a generator reads, is a *source*: only git's id of it counts.
"""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.file_use import FileUse
from sluiceway.adapters.kubectl.manifests.documents import decode_file, split_documents
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.manifests.sources import SourceFile, is_encrypted
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.digests import canonical_json
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject, Tree, as_string
from sluiceway.model.covered_files import CoveredFiles, PublicCode

# In these fields of a kustomization, a string can be a whole patch or plugin.
_INLINE_YAML_FIELDS = ("patch", "patchesstrategicmerge", "jsonop", "generators", "transformers")
_SECRET_IN_INLINE_YAML = re.compile(r"kind\W+Secret|stringData|path\W+/data\b|(?m:^data:)")


def cover_stack_files(
    workplace: Workplace, rendered: Rendered, deleted: Sequence[LiveObject]
) -> CoveredFiles | None:
    """Cover the stack's ``inputs``. Few hashes have no key, so the code is parsed on demand."""

    def read_public_code() -> PublicCode:
        # A uid is random, so its digest needs no key.
        parts: list[Any] = [sorted(live.uid for live in deleted if not live.deletes_itself)]
        sources: list[Path] = []
        for file in rendered.files:
            content, is_complete = _describe_file(file)
            parts.append(content)
            if not is_complete:
                sources.append(file.path)

        # What a remote base has shows only in the output, beside all other values.
        is_literal = all(setting.is_literal for setting in workplace.stack.settings)
        is_output_public = is_literal and not sources and not rendered.has_decrypted
        if rendered.has_remote_base and is_output_public:
            parts += [manifest.tree for manifest in rendered.manifests]

        code = hashlib.sha256(canonical_json(parts)).hexdigest()
        covered = workplace.cover_files(FileUse(code=code, sources=sources))
        public_code = covered.read_public_code() if covered else PublicCode(code, ())
        if rendered.has_remote_base and not is_output_public:
            return replace(public_code, left_out=(*public_code.left_out, "remote bases"))
        return public_code

    files = workplace.cover_files(FileUse())
    return files and replace(files, read_public_code=cache(read_public_code))


def _describe_file(file: SourceFile) -> tuple[Any, bool]:
    """Return what is public of a file, and whether that is all of it."""
    if is_encrypted(file.data):
        return file.data.decode("utf-8", "replace").splitlines(), True
    if not file.is_yaml:
        return None, False
    try:
        documents = split_documents(file.path.name, decode_file(file.path.name, file.data))
        trees = [tree for document in documents if (tree := goyaml.load(document.text))]
    except (RefusedManifest, goyaml.UnreadableYAML):
        return None, False
    public_trees = _without_secrets(trees)
    return public_trees, canonical_json(public_trees) == canonical_json(trees)


def _without_secrets(node: Any, field: str = "") -> Any:
    """Copy a node. ``field`` is the key under which it or its list stands, in lower case."""
    if isinstance(node, list):
        return [_without_secrets(item, field) for item in node]
    if isinstance(node, dict):
        secret_keys = _list_secret_keys(node, field)
        return {
            key: _without_secrets(child, key.casefold())
            for key, child in node.items()
            if key.casefold() not in secret_keys
        }
    is_inline_yaml = field in _INLINE_YAML_FIELDS and isinstance(node, str)
    return None if is_inline_yaml and _SECRET_IN_INLINE_YAML.search(node) else node


def _list_secret_keys(node: Tree, field: str) -> tuple[str, ...]:
    if field == "secretgenerator" or node.get("kind") == "SecretGenerator":
        return ("literals",)
    if "op" in node and as_string(node.get("path")).startswith(("/data", "/stringData")):
        return ("value",)
    # A patch with a target may call its kind anything.
    if "kind" in node and node["kind"] != "ConfigMap":
        return ("data", "stringdata")
    return (LAST_APPLIED,)
