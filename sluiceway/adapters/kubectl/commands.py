"""The command lines of kubectl, exactly."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.kubectl.target import Target
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.secrets import QUOTES
from sluiceway.processes import Command

DIFF_PROGRAM = "diff -N -U1000000"
"""The diff program of every diff that is read: one hunk holds the whole object."""

MANIFESTS = "manifests.yaml"
PRUNE = "prune.yaml"
PROBE = "probe.yaml"
ALONE = "alone.yaml"
KEY = "key.yaml"
PART = "part.yaml"
PATCH = "patch.json"
PARTS = "parts"
NOT_SERVED = "Error from server (NotFound): the server could not find the requested resource"
"""The answer about a part of the API that the cluster does not have."""

KEY_DENIED = f'Error from server (Forbidden): configmaps "{KEY_OBJECT}" is forbidden: '
"""How the answer begins where the account may not read the key of the seals."""

_CONFLICT = frozenset({"Error from server (Conflict): Apply failed with *", 'conflicts with "*', "- .*"})
_RETRIED = (") keeps changing, diffing without lock",)
"""What a diff says of a conflict, which is no trouble: a forced one follows, and the row names the holders."""

_LESS_COLLECTING = {"GOGC": "400"}
"""kubectl lives for a moment, and spends a good part of it collecting garbage."""

_KUSTOMIZE_QUOTES = (
    *("patch: ", "jsonOp: ", "- |", "- '", '- "'),  # a patch that stands in the kustomization, several lines of it
    *("literal sources [", "apiVersion: "),  # what a generator is told, an object in the place of a file's name
    *("HelmChartInflationGenerator with config: `", "sourceValue: "),
    *(": line [", "node contents:", "out of bounds for value "),  # a line of an env file, a field of a resource
)
"""How kustomize's errors begin to quote what it can't use: it was not rendered, so no Secret in it is known."""


def version(root: Path) -> Command:
    """Ask the client for its version; reaches no cluster."""
    return Command(
        ("kubectl", "version", "--client", "--output=json"), root, env={"KUBERC": "off"}, tuning=_LESS_COLLECTING
    )


@dataclass(frozen=True, slots=True)
class Commands:
    """The commands of one stack, each run in its directory.

    ``private`` is where the rendered set and kubectl's own temporary files are. ``file`` is the set there, or a part
    of it. Lines of stderr with one of ``expected`` in them stay out of the job log.
    """

    target: Target
    directory: Path
    private: Path
    file: str = MANIFESTS
    expected: tuple[str, ...] = ()

    @property
    def manifests(self) -> Path:
        """The rendered set."""
        return self.private / self.file

    @property
    def prune(self) -> Path:
        """The prune file."""
        return self.private / PRUNE

    @property
    def probe(self) -> Path:
        """The objects whose server-side defaults are asked for (see ``probes.py``)."""
        return self.private / PROBE

    @property
    def alone(self) -> Path:
        """The names of the objects that are read one by one (see ``live_set.py``)."""
        return self.private / ALONE

    @property
    def key(self) -> Path:
        """The name of the object whose uid is the key of the seals (see ``sealing.py``)."""
        return self.private / KEY

    @property
    def patch(self) -> Path:
        """The patch of one object's managed fields (see ``ownership/patching.py``)."""
        return self.private / PATCH

    @property
    def parts(self) -> Path:
        """The directory of the rendered set in parts (see ``parts.py``)."""
        return self.private / PARTS

    def remove_files(self) -> None:
        """Remove the set, and the files that were made from it."""
        for name in (MANIFESTS, PART, PATCH, PRUNE, PROBE):
            (self.private / name).unlink(missing_ok=True)

    def kustomize(self) -> Command:
        """Render a kustomization; reads files and reaches no cluster."""
        return replace(self._command("kustomize", "."), cut_all=_KUSTOMIZE_QUOTES)

    def diff(self, *, managed_fields: bool = False) -> Command:
        """Ask what an apply of the set would change."""
        command = self._command(
            "diff",
            "--server-side",
            *self._diff_flags(),
            *(("--show-managed-fields",) if managed_fields else ()),
            "-f",
            self._asked_about(),
            env={"KUBECTL_EXTERNAL_DIFF": DIFF_PROGRAM},
        )
        return replace(command, answers=_CONFLICT, chatter=(*_RETRIED, *self.expected))

    def diff_for_a_person(self) -> Command:
        """Show the same diff with the job's own diff program and kuberc."""
        argv = ("kubectl", "diff", "--server-side", *self._diff_flags(), "-f", self._asked_about())
        return Command(
            argv,
            self.directory,
            env={"TMPDIR": str(self.private)},
            placeholders=self._placeholders(),
            shown=True,
            answers=_CONFLICT,
            chatter=(*_RETRIED, *self.expected),
            cut=QUOTES,
            sieve=QuotedValues,
        )

    def live_set(self, *, key: bool = False) -> Command:
        """Read the live objects of the set, with their managed fields, and with ``key`` that of the seals."""
        return self._live(self.manifests, key=key)

    def live_list(self, resources: Iterable[str], namespace: str | None) -> Command:
        """Read all objects of some kinds (``Deployment.v1.apps``) in one namespace; it may well be denied."""
        return replace(self._get_in(namespace, ",".join(resources)), tried=True)

    def live_alone(self, *, named: bool, key: bool) -> Command:
        """Read the objects of the set that are not listed, where some are ``named``, with the key likewise."""
        return self._live(self.alone if named else None, key=key)

    def names(self) -> Command:
        """Name every object of the set. Reaches no cluster and writes nothing: the annotation is only a pretext."""
        return self._command(
            "annotate", "--local", *self.target.context_flags(), "--output=name", "-f", str(self.manifests), "none-"
        )

    def pods(self, namespace: str) -> Command:
        """Read the pods that are on a node and have not ended; it may well be denied."""
        command = self._command(
            "get", "pods", *self.target.context_flags(), f"--namespace={namespace}",
            "--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed", "--output=json",
        )  # fmt: skip
        return replace(command, tuning={}, answers=frozenset({"Error from server (Forbidden): pods is forbidden: *"}))

    def probe_defaults(self) -> Command:
        """Ask what the API server makes of objects that are not there yet; a dry run that may well be refused."""
        command = self._command(
            "apply", "--server-side", "--dry-run=server", *self.target.apply_flags(), "--output=json", "-f",
            str(self.probe),
        )  # fmt: skip
        return replace(command, tried=True)

    def inventory(self, name: str) -> Command:
        """Read the stack's inventory; nothing is printed where there is none."""
        return self._command(
            "get", "configmap", name, *self.target.cluster_flags(), "--ignore-not-found", "--output=json"
        )

    def inventories(self) -> Command:
        """Read every inventory of the namespace."""
        return self._command(
            "get", "configmaps", *self.target.cluster_flags(),
            "--selector=app.kubernetes.io/managed-by=sluiceway", "--output=json",
        )  # fmt: skip

    def live_candidates(self, *, namespaced: bool) -> Command:
        """Read what may be pruned. Objects that write a namespace are read without ``--namespace=``."""
        return self._command(
            "get", *self._flags(namespaced=namespaced),
            "--ignore-not-found", "--show-managed-fields", "--output=json", "-f", str(self.prune),
        )  # fmt: skip

    def live_candidate(self, resource: str, name: str, namespace: str | None) -> Command:
        """Read one object by ``<Kind>.<group>``, whatever version of it is served.

        A name may begin as a flag does: that of a role, or one that someone wrote into the inventory.
        """
        named = (f"{resource}/{name}",) if name.startswith("-") else (resource, name)
        return self._get_in(namespace, *named)

    def served(self, part: str) -> Command:
        """Ask what the API serves of ``<group>`` or ``<group>/<version>``."""
        command = self._command("get", *self.target.context_flags(), f"--raw=/apis/{part}")
        return replace(command, answers=frozenset({NOT_SERVED}))

    def apply(self) -> Command:
        """Put out the set."""
        return self._command(
            "apply", "--server-side", *self.target.apply_flags(), "-f", str(self.manifests), writes=True
        )

    def apply_dry(self) -> Command:
        """Ask which objects of the set the cluster takes: unlike a diff, this dry run goes on behind an error."""
        command = self._command(
            "apply", "--server-side", "--dry-run=server", *self.target.apply_flags(), "-f", str(self.manifests)
        )
        return replace(command, tried=True, newer=command.argv)

    def apply_dry_client_side(self) -> Command:
        """Ask what a client-side apply would make of the set."""
        command = self._command(
            "apply", "--dry-run=server", *self.target.cluster_flags(), "--show-managed-fields", "--output=json", "-f",
            str(self.manifests),
        )  # fmt: skip
        return replace(command, tried=True, newer=command.argv)

    def place_alone(self) -> Command:
        """Print the named objects with the namespace that kubectl gives them; sends none of them."""
        command = self._command(
            "create", "--dry-run=client", "--validate=false", *self.target.cluster_flags(), "--output=json", "-f",
            str(self.alone),
        )  # fmt: skip
        return replace(command, tried=True, newer=command.argv)

    def patch_alone(self) -> Command:
        """Patch the named object; it may well have been written to since it was read."""
        command = self._command(
            "patch", *self.target.cluster_flags(), "--type=json", "--patch-file", str(self.patch), "-f",
            str(self.alone), writes=True,
        )  # fmt: skip
        return replace(command, tried=True, newer=command.argv)

    def delete(self, *, namespaced: bool) -> Command:
        """Delete what the prune file names."""
        return self._command(
            "delete", *self._flags(namespaced=namespaced), "--ignore-not-found", "-f", str(self.prune), writes=True
        )

    def _asked_about(self) -> str:
        return str(self.parts if self.target.asks_side_by_side else self.manifests)

    def _diff_flags(self) -> tuple[str, ...]:
        concurrency = self.target.concurrency
        return (*self.target.apply_flags(), *((f"--concurrency={concurrency}",) if concurrency else ()))

    def _live(self, file: Path | None, *, key: bool) -> Command:
        """Read the live objects that a file names; that the key may not be read is an answer."""
        files = (*(("-f", str(file)) if file else ()), *(("-f", str(self.key)) if key else ()))
        command = self._command(
            "get", *self.target.cluster_flags(), "--ignore-not-found", "--show-managed-fields", "--output=json", *files
        )
        newer = () if not key else files[-2:] if file else command.argv
        return replace(command, answers=frozenset({f"{KEY_DENIED}*"}) if key else frozenset(), newer=newer)

    def _get_in(self, namespace: str | None, *named: str) -> Command:
        """Read with managed fields, in a namespace that is written; None: in the stack's own."""
        flags = (
            self.target.cluster_flags()
            if namespace is None
            else (*self.target.context_flags(), f"--namespace={namespace}")
        )
        return self._command("get", *named, *flags, "--ignore-not-found", "--show-managed-fields", "--output=json")

    def _flags(self, *, namespaced: bool) -> tuple[str, ...]:
        return self.target.context_flags() if namespaced else self.target.cluster_flags()

    def _command(self, *arguments: str, env: dict[str, str] | None = None, writes: bool = False) -> Command:
        return Command(
            ("kubectl", *arguments),
            self.directory,
            env={"KUBERC": "off", "TMPDIR": str(self.private), **(env or {})},
            placeholders=self._placeholders(),
            writes=writes,
            tuning=_LESS_COLLECTING,
            chatter=self.expected,
            cut=QUOTES,
            sieve=QuotedValues,
        )

    def _placeholders(self) -> dict[str, str]:
        return {"<set>": str(self.private / MANIFESTS), "<prune>": str(self.prune)}
