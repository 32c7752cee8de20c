"""The kubectl command lines of a stack, and the private files that they name."""

import hashlib
import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes.digests import KEY_CONFIG_MAP
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.ignore_differences.rules import (
    IGNORE_OPTION,
    NO_IGNORE_RULES,
    IgnoreRules,
)
from sluiceway.adapters.kubernetes.secrets import QUOTING_ERROR_PREFIXES
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command

DIFF_PROGRAM = "diff -N -U1000000"
"""The diff program of every diff that is parsed: one hunk holds the whole object."""

DEFAULT_MANAGER = "kubectl"
"""The field manager of a server-side apply that names none."""

# The files in the stack's private directory. Recordings hold these names.
MANIFESTS = "manifests.yaml"  # the whole set
PART = "part.yaml"  # some of its objects
PARTS = "parts"  # a directory with the set in several files, for a diff of several objects at once
PIECES = "pieces"  # a directory with a file for each of several reads at once
PRUNE = "prune.yaml"  # the names of the objects to prune
NAMED = "alone.yaml"  # the names of objects to read or patch
KEY = "key.yaml"  # the name of the object whose uid is the key of the seals
PROBE = "probe.yaml"  # copies of manifests, whose defaults are asked for
PATCH = "patch.json"  # a patch of one object's managed fields

NOT_SERVED = "Error from server (NotFound): the server could not find the requested resource"
"""The answer about a part of the API that the cluster does not have."""

KEY_DENIED = f'Error from server (Forbidden): configmaps "{KEY_CONFIG_MAP}" is forbidden: '
"""How the answer begins where the account may not read the key of the seals."""

_CONFLICT = frozenset(
    {"Error from server (Conflict): Apply failed with *", 'conflicts with "*', "- .*"}
)
_RETRIED = (") keeps changing, diffing without lock",)
"""What a diff says of a conflict, which is no trouble: a forced one follows, and the row names the holders."""

_LESS_COLLECTING = {"GOGC": "400"}
"""kubectl lives for a moment, and spends a good part of it collecting garbage."""

_KUSTOMIZE_QUOTES = (
    # a patch that stands in the kustomization, several lines of it
    *("patch: ", "jsonOp: ", "- |", "- '", '- "'),
    # what a generator is told, an object in the place of a file's name
    *("literal sources [", "apiVersion: "),
    *("HelmChartInflationGenerator with config: `", "sourceValue: "),
    # a line of an env file, a field of a resource
    *(": line [", "node contents:", "out of bounds for value "),
)
"""How kustomize's errors begin to quote what it can't use: it was not rendered, so no Secret in it is known."""

_LIVE = ("--ignore-not-found", "--show-managed-fields", "--output=json")
_STATUS = ("--ignore-not-found", "--output=json")
_INVENTORY_OPTIONS = {"labels": "inventoryLabels", "annotations": "inventoryAnnotations"}


@dataclass(frozen=True, slots=True)
class KubectlTarget:
    """The options of one stack with their defaults, and the flags that follow from them."""

    context: str | None = None
    namespace: str | None = None
    recursive: bool = False
    prune: bool = False
    force_conflicts: bool = False
    allow_empty: bool = False
    field_manager: str | None = None
    concurrency: int | None = None
    inventory_metadata: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    ignored: IgnoreRules = NO_IGNORE_RULES
    wait: bool = False

    @classmethod
    def of(cls, stack: Stack) -> "KubectlTarget":
        """Read a stack's options, which the configuration checked."""
        options = stack.options
        return cls(
            context=options.get("context"),
            namespace=options.get("namespace"),
            recursive=options.get("recursive", False),
            prune=options.get("prune", False),
            force_conflicts=options.get("forceConflicts", False),
            allow_empty=options.get("allowEmpty", False),
            field_manager=options.get("fieldManager"),
            concurrency=options.get("concurrency"),
            inventory_metadata={
                part: options[key] for part, key in _INVENTORY_OPTIONS.items() if key in options
            },
            ignored=IgnoreRules(options.get(IGNORE_OPTION, ())),
            wait=options.get("wait", False),
        )

    @property
    def manager(self) -> str:
        """The field manager that the stack applies as."""
        return self.field_manager or DEFAULT_MANAGER

    def context_flags(self) -> tuple[str, ...]:
        """Return the flag that chooses the cluster."""
        return _flag("context", self.context)

    def cluster_flags(self, namespace: str | None = None) -> tuple[str, ...]:
        """Return the flags of ``get`` and ``delete``: the context, and that ``namespace`` or the stack's."""
        return (*self.context_flags(), *_flag("namespace", namespace or self.namespace))

    def apply_flags(self) -> tuple[str, ...]:
        """Return the flags of ``diff`` and ``apply``, always in the same order."""
        force = ("--force-conflicts",) if self.force_conflicts else ()
        return (*self.cluster_flags(), *force, *_flag("field-manager", self.field_manager))


def waits(place: Workplace) -> bool:
    """Tell whether a deploy waits: as the command line says, else the stack. What a row shows is the stack's alone."""
    return KubectlTarget.of(place.stack).wait if place.wait is None else place.wait


def _flag(name: str, value: str | int | None) -> tuple[str, ...]:
    return (f"--{name}={value}",) if value else ()


def version(root: Path) -> Command:
    """Ask the client for its version; reaches no cluster."""
    return Command(
        ("kubectl", "version", "--client", "--output=json"),
        root,
        env={"KUBERC": "off"},
        tuning=_LESS_COLLECTING,
    )


@dataclass(frozen=True, slots=True)
class Commands:
    """The commands of one stack, each run in its ``directory``.

    ``private`` holds our files and kubectl's temporary ones. ``file`` is the set there, or a part of it. Lines of
    stderr that contain one of ``expected`` stay out of the job log.
    """

    target: KubectlTarget
    directory: Path
    private: Path
    file: str = MANIFESTS
    expected: tuple[str, ...] = ()

    def at_once(self, count: int) -> "Commands":
        """Return the commands whose diff asks about so many objects at once."""
        return replace(self, target=replace(self.target, concurrency=count if count > 1 else None))

    def write(self, file: str, content: bytes) -> str:
        """Write a private file of mode 0600, never through a link, and return its digest."""
        flags = os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW | os.O_CLOEXEC
        with os.fdopen(os.open(self.private / file, flags, 0o600), "wb") as opened:
            opened.write(content)
        return digest(content)

    def is_unchanged(self, file: str, expected: str) -> bool:
        """Tell whether a private file still has the digest that it was written with."""
        try:
            return digest((self.private / file).read_bytes()) == expected
        except OSError:
            return False

    def remove(self, *files: str) -> None:
        """Remove these private files; without any, the set and all that was made from it."""
        for file in files or (MANIFESTS, PART, PATCH, PRUNE, PROBE):
            (self.private / file).unlink(missing_ok=True)

    @contextmanager
    def holding(self, directory: str, contents: Sequence[bytes]) -> Iterator[list[str]]:
        """Keep a private directory with a file for each of ``contents``, and give their names."""
        (self.private / directory).mkdir(mode=0o700, exist_ok=True)
        files = [f"{directory}/{number:02}.yaml" for number in range(len(contents))]
        try:
            for file, content in zip(files, contents, strict=True):
                self.write(file, content)
            yield files
        finally:
            for file in files:
                self.remove(file)
            (self.private / directory).rmdir()

    def kustomize(self) -> Command:
        """Render a kustomization; reads files and reaches no cluster."""
        return replace(self._command("kustomize", "."), cut_all=_KUSTOMIZE_QUOTES)

    def diff(self, *, managed_fields: bool = False) -> Command:
        """Ask what an apply of the set would change."""
        flags = (*self.target.apply_flags(), *_flag("concurrency", self.target.concurrency))
        shown = ("--show-managed-fields",) if managed_fields else ()
        command = self._command("diff", "--server-side", *flags, *shown, *self._from(self.file))
        env = {**command.env, "KUBECTL_EXTERNAL_DIFF": DIFF_PROGRAM}
        return replace(command, env=env, answers=_CONFLICT, chatter=(*_RETRIED, *self.expected))

    def diff_with_holders(self) -> Command:
        """Ask the same, with the managed fields on both sides."""
        return self.diff(managed_fields=True)

    def diff_for_a_person(self) -> Command:
        """Show the same diff with the job's own diff program and kuberc."""
        return replace(self.diff(), env={"TMPDIR": str(self.private)}, shown=True, tuning={})

    def get_set(self, *, key: bool = False) -> Command:
        """Read the live objects of the set, and with ``key`` the object that gives the key of the seals."""
        return self.get_files(self.file, key=key)

    def get_files(self, *files: str, key: bool = False) -> Command:
        """Read the live objects that private files name. That the ``key`` may not be read is no error."""
        command = self._command("get", *self.target.cluster_flags(), *_LIVE, *self._from(*files))
        if not key:
            return command
        argv = (*command.argv, *self._from(KEY))
        return replace(command, argv=argv, answers=frozenset({f"{KEY_DENIED}*"}))

    def get_list(self, resources: Iterable[str], namespace: str | None) -> Command:
        """Read all objects of some kinds (``Deployment.v1.apps``) in one namespace; it may well be denied."""
        return replace(
            self._command(
                "get", ",".join(resources), *self.target.cluster_flags(namespace), *_LIVE
            ),
            tried=True,
        )

    def get_one(self, resource: str, name: str, namespace: str | None) -> Command:
        """Read one object by ``<Kind>.<group>``, whatever version of it is served.

        A name may begin as a flag does: that of a role, or one that someone wrote into the inventory.
        """
        named = (f"{resource}/{name}",) if name.startswith("-") else (resource, name)
        return self._command("get", *named, *self.target.cluster_flags(namespace), *_LIVE)

    def get_pods(self, namespace: str) -> Command:
        """Read the pods that are on a node and have not ended; it may well be denied."""
        command = self._command(
            "get", "pods", *self.target.context_flags(), f"--namespace={namespace}",
            "--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed", "--output=json",
        )  # fmt: skip
        return replace(
            command,
            tuning={},
            answers=frozenset({"Error from server (Forbidden): pods is forbidden: *"}),
        )

    def get_status(self, file: str) -> Command:
        """Read, for a wait, the objects that a private file names with their namespaces."""
        return self._command("get", *self.target.context_flags(), *_STATUS, *self._from(file))

    def list_status(self, resources: Iterable[str], namespace: str | None) -> Command:
        """Read, for a wait, all objects of some kinds in a namespace, or in all; it may well be denied."""
        where = f"--namespace={namespace}" if namespace else "--all-namespaces"
        command = self._command(
            "get", ",".join(resources), *self.target.context_flags(), where, *_STATUS
        )
        return replace(command, tuning={}, answers=frozenset({"Error from server (Forbidden): *"}))

    def get_inventory(self, name: str) -> Command:
        """Read the stack's inventory; nothing is printed where there is none."""
        flags = self.target.cluster_flags()
        return self._command(
            "get", "configmap", name, *flags, "--ignore-not-found", "--output=json"
        )

    def get_inventories(self) -> Command:
        """Read every inventory of the namespace."""
        selector = "--selector=app.kubernetes.io/managed-by=sluiceway"
        return self._command(
            "get", "configmaps", *self.target.cluster_flags(), selector, "--output=json"
        )

    def look_for_inventories(self) -> Command:
        """Read them for a note alone: where that fails, nothing is said."""
        return self._attempt(*self.get_inventories().argv[1:])

    def get_release(self, name: str, namespace: str) -> Command:
        """Read the revisions of a Helm release that are not history; it may well be denied."""
        selector = f"--selector=owner=helm,name={name},status notin (superseded,uninstalled)"
        return self._attempt(
            "get", "secrets", *self.target.cluster_flags(namespace), selector, "--output=json"
        )

    def deletion_times(self) -> Command:
        """Print nothing if all named objects exist and none is being deleted. Fails if one is missing."""
        output = (
            "--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}"
        )
        return self._attempt("get", *self.target.cluster_flags(), output, *self._from(NAMED))

    def get_pruned(self, *, namespaced: bool) -> Command:
        """Read what the prune file names. Objects that state a namespace are read without ``--namespace=``."""
        return self._command("get", *self._prune_flags(namespaced), *_LIVE, *self._from(PRUNE))

    def discover(self, part: str) -> Command:
        """Ask what the API serves of ``<group>`` or ``<group>/<version>``."""
        command = self._command("get", *self.target.context_flags(), f"--raw=/apis/{part}")
        return replace(command, answers=frozenset({NOT_SERVED}))

    def server_version(self) -> Command:
        """Ask the server for what any account may know."""
        return self._attempt("get", *self.target.context_flags(), "--raw=/version")

    def names(self) -> Command:
        """Name every object of the set. Reaches no cluster and writes nothing: the annotation is only a pretext."""
        flags = self.target.context_flags()
        return self._command(
            "annotate", "--local", *flags, "--output=name", *self._from(self.file), "none-"
        )

    def namespace_of_named(self) -> Command:
        """Print the named objects with the namespace that kubectl gives them; sends none of them."""
        flags = (
            "--dry-run=client",
            "--validate=false",
            *self.target.cluster_flags(),
            "--output=json",
        )
        return self._attempt("create", *flags, *self._from(NAMED))

    def apply(self) -> Command:
        """Apply the set."""
        flags = self.target.apply_flags()
        return replace(
            self._command("apply", "--server-side", *flags, *self._from(self.file)), writes=True
        )

    def apply_dry(self) -> Command:
        """Ask which objects of the set the cluster takes: unlike a diff, this dry run goes on after an error."""
        flags = self.target.apply_flags()
        return self._attempt(
            "apply", "--server-side", "--dry-run=server", *flags, *self._from(self.file)
        )

    def apply_dry_client_side(self) -> Command:
        """Ask what a client-side apply would make of the set."""
        flags = (*self.target.cluster_flags(), "--show-managed-fields", "--output=json")
        return self._attempt("apply", "--dry-run=server", *flags, *self._from(self.file))

    def probe_defaults(self) -> Command:
        """Ask what the API server makes of objects that are not there yet; a dry run that may well be refused."""
        flags = ("--server-side", "--dry-run=server", *self.target.apply_flags(), "--output=json")
        return replace(self._command("apply", *flags, *self._from(PROBE)), tried=True)

    def patch_named(self) -> Command:
        """Patch the named object; it may well have been written to since it was read."""
        flags = (
            *self.target.cluster_flags(),
            "--type=json",
            "--patch-file",
            str(self.private / PATCH),
        )
        return replace(self._attempt("patch", *flags, *self._from(NAMED)), writes=True)

    def delete(self, *, namespaced: bool) -> Command:
        """Delete what the prune file names."""
        flags = self._prune_flags(namespaced)
        return replace(
            self._command("delete", *flags, "--ignore-not-found", *self._from(PRUNE)), writes=True
        )

    def _prune_flags(self, namespaced: bool) -> tuple[str, ...]:
        return self.target.context_flags() if namespaced else self.target.cluster_flags()

    def _from(self, *files: str) -> list[str]:
        return [word for file in files for word in ("-f", str(self.private / file))]

    def _attempt(self, *arguments: str) -> Command:
        """Return a command whose errors stay out of the job log."""
        return replace(self._command(*arguments), tried=True)

    def _command(self, *arguments: str) -> Command:
        return Command(
            ("kubectl", *arguments),
            self.directory,
            env={"KUBERC": "off", "TMPDIR": str(self.private)},
            placeholders={
                "<set>": str(self.private / MANIFESTS),
                "<prune>": str(self.private / PRUNE),
            },
            tuning=_LESS_COLLECTING,
            chatter=self.expected,
            cut=QUOTING_ERROR_PREFIXES,
            sieve=QuotedValues,
        )


def digest(content: bytes) -> str:
    """Return the SHA-256 of ``content``, in hex. It never leaves the process."""
    return hashlib.sha256(content).hexdigest()
