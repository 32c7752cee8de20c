"""Builds every kubectl command line that the adapter runs. Nothing is run here.

A command also says which parts of its stderr reach the job log. A *quiet* command logs nothing,
because its caller expects that it may fail and has a fallback.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.kubectl.private_files import (
    DELETE_FILE,
    KEY_FILE,
    NAMES_FILE,
    PATCH_FILE,
    PROBE_FILE,
    PRUNE_FILE,
    SET_FILE,
)
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.adapters.kubernetes.digests import KEY_CONFIG_MAP
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.secrets import QUOTING_ERROR_PREFIXES
from sluiceway.processes import Command

DIFF_PROGRAM = "diff -N -U1000000"
"""The diff program of each diff that is parsed. With so much context, a hunk is a whole object."""

NOT_SERVED_ERROR = "Error from server (NotFound): the server could not find the requested resource"
"""The error for an API group or version that the cluster does not serve."""

KEY_DENIED_ERROR = f'Error from server (Forbidden): configmaps "{KEY_CONFIG_MAP}" is forbidden: '
"""The start of the error if the account may not read the key of the seals."""

# A conflict in a diff is not logged: a forced diff follows, and the row names the fields' owners.
_CONFLICT_LINES = frozenset(
    {"Error from server (Conflict): Apply failed with *", 'conflicts with "*', "- .*"}
)
_CONFLICT_WARNING = ") keeps changing, diffing without lock"

_GO_TUNING = {"GOGC": "400"}
"""kubectl runs only briefly, and by default spends much of that time collecting garbage."""

_KUSTOMIZE_QUOTE_PREFIXES = (
    # An inline patch, which may span several lines.
    "patch: ",
    "jsonOp: ",
    "- |",
    "- '",
    '- "',
    # The input of a generator, or an inline object where a file name belongs.
    "literal sources [",
    "apiVersion: ",
    "HelmChartInflationGenerator with config: `",
    "sourceValue: ",
    # A line of an env file, or a field of a resource.
    ": line [",
    "node contents:",
    "out of bounds for value ",
)
"""After these words kustomize quotes its input. Nothing was rendered, so no Secret is masked."""

_OBJECT_OUTPUT = ("--ignore-not-found", "--output=json")
_OBJECT_OUTPUT_WITH_OWNERS = ("--ignore-not-found", "--show-managed-fields", "--output=json")

_ACTIVE_PODS = "--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed"


def version_command(root: Path) -> Command:
    """Print the version of the client, without contacting a cluster."""
    argv = ("kubectl", "version", "--client", "--output=json")
    return Command(argv, root, env={"KUBERC": "off"}, tuning=_GO_TUNING)


@dataclass(frozen=True, slots=True)
class Commands:
    """The commands of one stack. Each docstring says what the returned command does."""

    target: KubectlTarget
    directory: Path
    """The working directory of the commands."""
    private: Path
    """The directory for the adapter's files and for kubectl's temporary files."""
    file: str = SET_FILE
    """The private file to diff or apply, which contains the set or a subset of it."""
    expected_errors: tuple[str, ...] = ()
    """A line of stderr that contains one of these strings is not logged."""

    def with_concurrency(self, concurrency: int) -> "Commands":
        """Return commands whose diff works on this many files at a time."""
        target = replace(self.target, concurrency=concurrency if concurrency > 1 else None)
        return replace(self, target=target)

    # Commands that only read local files

    def kustomize(self) -> Command:
        return replace(self._command("kustomize", "."), cut_all=_KUSTOMIZE_QUOTE_PREFIXES)

    def print_names(self) -> Command:
        """Print the name of each object in the set.

        ``annotate --local`` needs an edit to make, so it removes the annotation ``none``.
        """
        flags = (*self.target.context_flags(), "--output=name")
        return self._command("annotate", "--local", *flags, *self._file_flags(self.file), "none-")

    # Diffs and dry runs

    def diff(self, *, managed_fields: bool = False) -> Command:
        """Print what applying the set would change, in the format that ``diff_output`` parses."""
        flags = self.target.diff_flags()
        if managed_fields:
            flags += ("--show-managed-fields",)
        command = self._command("diff", "--server-side", *flags, *self._file_flags(self.file))
        return replace(
            command,
            env={**command.env, "KUBECTL_EXTERNAL_DIFF": DIFF_PROGRAM},
            answers=_CONFLICT_LINES,
            chatter=(_CONFLICT_WARNING, *self.expected_errors),
        )

    def diff_with_managed_fields(self) -> Command:
        return self.diff(managed_fields=True)

    def diff_for_user(self) -> Command:
        """Show the diff to the user, with their own diff program and kuberc."""
        return replace(self.diff(), env={"TMPDIR": str(self.private)}, shown=True, tuning={})

    def dry_run_apply(self) -> Command:
        """Print which objects the cluster accepts. Unlike a diff, this continues after an error."""
        flags = ("--server-side", "--dry-run=server", *self.target.apply_flags())
        return self._quiet_command("apply", *flags, *self._file_flags(self.file))

    def dry_run_client_side_apply(self) -> Command:
        """Print the objects as a client-side apply would leave them."""
        flags = (*self.target.cluster_flags(), "--show-managed-fields", "--output=json")
        return self._quiet_command(
            "apply", "--dry-run=server", *flags, *self._file_flags(self.file)
        )

    def dry_run_probes(self) -> Command:
        """Print the objects of the probe file as the API server would create them."""
        flags = ("--server-side", "--dry-run=server", *self.target.apply_flags(), "--output=json")
        return self._quiet_command("apply", *flags, *self._file_flags(PROBE_FILE))

    def resolve_namespaces(self) -> Command:
        """Print the objects of the names file with their namespaces filled in. None is sent."""
        flags = ("--dry-run=client", "--validate=false", *self.target.cluster_flags())
        return self._quiet_command("create", *flags, "--output=json", *self._file_flags(NAMES_FILE))

    # Reading the objects of the set

    def get_set(self, *, with_key: bool = False) -> Command:
        return self.get_files(self.file, with_key=with_key)

    def get_files(self, *files: str, with_key: bool = False) -> Command:
        """Read the objects that private files name, and optionally the key of the seals."""
        flags = (*self.target.cluster_flags(), *_OBJECT_OUTPUT_WITH_OWNERS)
        if not with_key:
            return self._command("get", *flags, *self._file_flags(*files))

        command = self._command("get", *flags, *self._file_flags(*files, KEY_FILE))
        return replace(command, answers=frozenset({f"{KEY_DENIED_ERROR}*"}))

    def get_one(self, resource: str, name: str, namespace: str | None) -> Command:
        """Read one object of the resource ``<Kind>.<group>``, at whichever version is served."""
        # The name of a role, or a name in an edited inventory, can look like a flag.
        object_name = (f"{resource}/{name}",) if name.startswith("-") else (resource, name)
        flags = (*self.target.cluster_flags(namespace), *_OBJECT_OUTPUT_WITH_OWNERS)
        return self._command("get", *object_name, *flags)

    def list_kinds(self, resources: Iterable[str], namespace: str | None) -> Command:
        """List all objects of some resources, such as ``Deployment.v1.apps``, in a namespace."""
        flags = (*self.target.cluster_flags(namespace), *_OBJECT_OUTPUT_WITH_OWNERS)
        return self._quiet_command("get", ",".join(resources), *flags)

    def get_deletion_times(self) -> Command:
        """Print the deletion times of the names file's objects. Fails if an object is missing."""
        template = "{.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}"
        flags = (*self.target.cluster_flags(), f"--output=jsonpath={template}")
        return self._quiet_command("get", *flags, *self._file_flags(NAMES_FILE))

    def get_status(self, file: str) -> Command:
        """Read objects without their managed fields. ``file`` must name their namespaces."""
        flags = (*self.target.context_flags(), *_OBJECT_OUTPUT)
        return self._command("get", *flags, *self._file_flags(file))

    def list_status(self, resources: Iterable[str], namespace: str | None) -> Command:
        """List objects without their managed fields, in one namespace or else in all."""
        scope = f"--namespace={namespace}" if namespace else "--all-namespaces"
        flags = (*self.target.context_flags(), scope, *_OBJECT_OUTPUT)
        command = self._command("get", ",".join(resources), *flags)
        return replace(command, tuning={}, answers=frozenset({"Error from server (Forbidden): *"}))

    def get_server_version(self) -> Command:
        """Check that the server answers, with a request that every account may make."""
        return self._quiet_command("get", *self.target.context_flags(), "--raw=/version")

    # Reads for pruning

    def get_inventory(self, name: str) -> Command:
        flags = (*self.target.cluster_flags(), *_OBJECT_OUTPUT)
        return self._command("get", "configmap", name, *flags)

    def list_inventories(self, *, quiet: bool = False) -> Command:
        selector = "--selector=app.kubernetes.io/managed-by=sluiceway"
        flags = (*self.target.cluster_flags(), selector, "--output=json")
        return replace(self._command("get", "configmaps", *flags), tried=quiet)

    def get_pruned(self, *, own_namespaces: bool) -> Command:
        """Read the objects of the prune file. See ``_prune_flags`` for ``own_namespaces``."""
        flags = (*self._prune_flags(own_namespaces), *_OBJECT_OUTPUT_WITH_OWNERS)
        return self._command("get", *flags, *self._file_flags(PRUNE_FILE))

    def list_active_pods(self, namespace: str) -> Command:
        """List the pods that are scheduled to a node and have not ended."""
        flags = (*self.target.context_flags(), f"--namespace={namespace}", _ACTIVE_PODS)
        command = self._command("get", "pods", *flags, "--output=json")
        denied = "Error from server (Forbidden): pods is forbidden: *"
        return replace(command, tuning={}, answers=frozenset({denied}))

    def list_release_revisions(self, name: str, namespace: str) -> Command:
        """List the Secrets in which helm stores a release, except for past revisions."""
        selector = f"--selector=owner=helm,name={name},status notin (superseded,uninstalled)"
        flags = (*self.target.cluster_flags(namespace), selector, "--output=json")
        return self._quiet_command("get", "secrets", *flags)

    def discover(self, api_path: str) -> Command:
        """Print what the server serves at ``<group>`` or ``<group>/<version>``, uncached."""
        command = self._command("get", *self.target.context_flags(), f"--raw=/apis/{api_path}")
        return replace(command, answers=frozenset({NOT_SERVED_ERROR}))

    # Reads for what a delete takes along

    def list_namespaced_resources(self) -> Command:
        flags = ("--namespaced=true", "--verbs=list,delete", "--no-headers")
        return self._quiet_command("api-resources", *self.target.context_flags(), *flags)

    def list_contents(self, resources: Iterable[str], namespace: str | None) -> Command:
        """Like ``list_status``, but quiet, and without an option that could hide an error."""
        scope = f"--namespace={namespace}" if namespace else "--all-namespaces"
        flags = (*self.target.context_flags(), scope, "--output=json")
        return self._quiet_command("get", ",".join(resources), *flags)

    # Commands that change the cluster

    def apply(self) -> Command:
        flags = ("--server-side", *self.target.apply_flags())
        return replace(self._command("apply", *flags, *self._file_flags(self.file)), writes=True)

    def patch(self) -> Command:
        """Apply the patch file to the object in the names file."""
        patch_file = str(self.private / PATCH_FILE)
        flags = (*self.target.cluster_flags(), "--type=json", "--patch-file", patch_file)
        command = self._quiet_command("patch", *flags, *self._file_flags(NAMES_FILE))
        return replace(command, writes=True)

    def delete_pruned(self, *, own_namespaces: bool) -> Command:
        """Delete the objects of the prune file. See ``_prune_flags`` for ``own_namespaces``."""
        flags = (*self._prune_flags(own_namespaces), "--ignore-not-found")
        return replace(self._command("delete", *flags, *self._file_flags(PRUNE_FILE)), writes=True)

    def delete_within(self, seconds: int) -> Command:
        """Delete the objects of the delete file, and wait at most so long until they are gone."""
        flags = (*self.target.context_flags(), "--ignore-not-found", f"--timeout={seconds}s")
        return replace(self._command("delete", *flags, *self._file_flags(DELETE_FILE)), writes=True)

    # Helpers

    def _prune_flags(self, own_namespaces: bool) -> tuple[str, ...]:
        """Omit ``--namespace`` if the objects name their own, because kubectl rejects another."""
        return self.target.context_flags() if own_namespaces else self.target.cluster_flags()

    def _file_flags(self, *files: str) -> list[str]:
        flags = []
        for file in files:
            flags += ["-f", str(self.private / file)]
        return flags

    def _quiet_command(self, *arguments: str) -> Command:
        return replace(self._command(*arguments), tried=True)

    def _command(self, *arguments: str) -> Command:
        return Command(
            ("kubectl", *arguments),
            self.directory,
            # A kuberc file could add flags, and a killed diff leaves whole objects in TMPDIR.
            env={"KUBERC": "off", "TMPDIR": str(self.private)},
            placeholders={
                "<set>": str(self.private / SET_FILE),
                "<prune>": str(self.private / PRUNE_FILE),
            },
            tuning=_GO_TUNING,
            chatter=self.expected_errors,
            cut=QUOTING_ERROR_PREFIXES,
            sieve=QuotedValues,
        )
