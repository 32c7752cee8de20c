"""Builds every helm command line that the adapter runs.

Recordings are matched by command line. A new or changed one needs an entry in
``recordings/legacy_commands.py``, so that older recordings keep replaying.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.kubeconfig import HELM_CONTEXT_VARIABLE
from sluiceway.adapters.kubernetes.secrets import QUOTING_ERROR_PREFIXES
from sluiceway.adapters.versions import format_version
from sluiceway.processes import Command

# The oldest versions that understand these command lines.
OLDEST_HELM = (3, 18, 0)
OLDEST_PLUGIN = (3, 15, 11)

PLUGIN_NAME = "helm diff plugin"
INSTALL_PLUGIN = (
    "helm plugin install https://github.com/databus23/helm-diff --version "
    f"v{format_version(OLDEST_PLUGIN)}"
)

NO_VERIFY_FLAG = "--verify=false"
"""Helm 4 requires a plugin's signature, and a git repository has none. Helm 3 lacks this flag."""

PLUGIN_VARIABLES = ("HELM_DIFF_*", "HELM_DEBUG")
"""Environment variables that change which diff the plugin computes, or add text to it."""

RELEASE_NOT_FOUND = "Error: release: not found"
KUBE_VERSION_ERROR = "Error: chart requires kubeVersion: "

CRDS_CREATED = "Error: INSTALLATION FAILED: execution error at (kinds/templates/end.yaml:1:3): made"
"""The helper chart fails on purpose after it has created the CRDs, so that no release is stored."""

_CRDS_WARNING = 'level=WARN msg="This chart or one of its subcharts contains CRDs.*'
"""Helm 4 logs this for every render of such a chart."""

_RENDER_ERROR_FOOTER = ("", "Use --debug flag to render out invalid YAML")

_QUOTED_DOCUMENT_PREFIXES = ("Can't unmarshal ",)
"""After this, the diff plugin quotes a whole document that it can't read."""

_SYMLINK_NOTICES = ("found symbolic link in path",)
"""Helm logs this for every link in a chart, and a private copy of a chart consists of links."""

_STATE_TEMPLATE = "{{with .Release}}{{.Info.Status}} {{.Version}}"
_VALUE_KEYS_TEMPLATE = (
    ' {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf "%+q" $key}}: '
    '{{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}'
)
_MANIFESTS_TEMPLATE = "\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n"
RELEASE_TEMPLATE = _STATE_TEMPLATE + _VALUE_KEYS_TEMPLATE + _MANIFESTS_TEMPLATE
"""Prints a line with a release's status, revision and value keys, then its manifest and hooks."""

HAS_SUBCHARTS = "# has subcharts"
_STORED_CRDS_TEMPLATE = (
    "{{with .Release.Chart}}{{if .Metadata.Dependencies}}" + HAS_SUBCHARTS + "{{end}}"
    '{{range .CRDObjects}}\n---\n{{printf "%s" .File.Data}}{{end}}{{end}}\n'
)
"""Prints the files in the ``crds`` directory of a stored chart. Helm doesn't store subcharts."""

_GO_TUNING = {"GOGC": "400"}
"""Helm and its plugin are short-lived, and by default spend much time collecting garbage."""

_API_VERSIONS_PER_FLAG = 200
"""The operating system limits the length of a single argument."""


@dataclass(frozen=True, slots=True)
class Capabilities:
    """What a chart sees of a cluster in ``.Capabilities``."""

    version: str = ""
    served: tuple[str, ...] = ()
    """Each served ``group/version`` and ``group/version/Kind``."""

    @property
    def kinds(self) -> set[tuple[str, str]]:
        """The group and kind of everything that is served in any version."""
        return {(name.partition("/")[0], name.rpartition("/")[2]) for name in self.served}

    def flags(self) -> list[str]:
        """Return the flags that give these capabilities to a render without a cluster."""
        flags = [f"--kube-version={self.version}"]
        for start in range(0, len(self.served), _API_VERSIONS_PER_FLAG):
            batch = self.served[start : start + _API_VERSIONS_PER_FLAG]
            flags.append(f"--api-versions={','.join(batch)}")
        return flags


@dataclass(frozen=True, slots=True)
class NewKinds:
    """What the cluster serves before and after a first install creates the chart's CRDs."""

    before: Capabilities
    after: Capabilities


@dataclass(frozen=True, slots=True)
class RenderMode:
    """How a chart is rendered."""

    upgrade: bool = False
    """Render as for a release that is already installed."""
    validate: bool = False
    """Make Helm 3 use the cluster's ``.Capabilities`` instead of built-in ones.

    Helm 4 does that for ``--dry-run=server``, and rejects the combination with ``--validate``.
    """
    schemas: bool = True
    """Check the objects against the cluster's schemas.

    That takes longer than the rest of a render, so only the first render of a preview does it.
    """
    new_kinds: NewKinds | None = None
    cluster_kinds: frozenset[tuple[str, str]] = frozenset()
    """The cluster-scoped kinds that the chart's ``crds`` directories define."""
    knows_revision: bool = False
    """Render with a dry run of the upgrade, because objects depend on ``.Release.Revision``."""

    def flags(self) -> list[str]:
        """Return the flags of ``helm template`` for this mode."""
        flags = []
        if self.upgrade:
            flags.append("--is-upgrade")
        if self.validate:
            flags.append("--validate")
        if not self.schemas:
            flags.append("--disable-openapi-validation")
        return flags


PLAIN_MODE = RenderMode()


def helm_version(root: Path) -> Command:
    return Command(("helm", "version", "--template={{.Version}}"), root)


def plugin_version(root: Path) -> Command:
    return Command(("helm", "diff", "version"), root, without=PLUGIN_VARIABLES)


def build_dependencies(copy: Path, originals: Mapping[str, str]) -> Command:
    """Package the dependencies of a chart's private ``copy`` into its ``charts`` directory."""
    return Command(
        ("helm", "dependency", "build", "."),
        copy,
        cut=QUOTING_ERROR_PREFIXES,
        sieve=QuotedValues,
        originals=originals,
        chatter=_SYMLINK_NOTICES,
    )


def pull_chart(target: HelmTarget, root: Path, destination: Path) -> Command:
    """Download the chart from ``target.repository``, whatever repositories the user has added."""
    flags = [f"--repo={target.repository}", *target.version_flags(), f"--destination={destination}"]
    return Command(
        ("helm", "pull", target.chart, *flags),
        root,
        env={
            "HELM_REPOSITORY_CACHE": str(destination / "cache"),
            "HELM_REPOSITORY_CONFIG": str(destination / "repositories.yaml"),
        },
        placeholders={"<download>": str(destination)},
        cut=QUOTING_ERROR_PREFIXES,
    )


@dataclass(frozen=True, slots=True)
class Commands:
    """The commands of one stack. They run in ``directory``, with temporary files in ``private``.

    A command with ``tried=True`` has a fallback, so its errors stay out of the job log. So do the
    lines in ``answers``, which are expected results and not problems.
    """

    target: HelmTarget
    directory: Path
    private: Path
    originals: Mapping[str, str] = field(default_factory=dict)
    """Maps the private copy that ``target`` names to the chart as the stack names it."""

    # Helm itself

    def short_version(self) -> Command:
        """Get helm's version before a render, whose flags depend on it."""
        return self._helm("version", "--short")

    def short_version_for_listing(self) -> Command:
        """Get helm's version before listing objects.

        The flag is spelled differently so that a replay doesn't confuse it with ``short_version``.
        """
        return self._helm("version", "--short=true")

    def version(self) -> Command:
        """Get helm's version right before an upgrade, whose flags depend on it."""
        return self._helm("version", "--template={{.Version}}")

    def plugin_directories(self) -> Command:
        return self._helm("env", "HELM_PLUGINS")

    def probe_sql_driver(self) -> Command:
        """Fail if helm stores releases in a database. No command prints the storage driver."""
        command = self._helm("list", self.target.namespace_flag(), "--filter=^$", "--output=json")
        env = {**command.env, "HELM_DRIVER_SQL_CONNECTION_STRING": "none"}
        return replace(command, env=env, tried=True)

    # The stored release

    def get_release(self, revision: int | None = None) -> Command:
        """Print a stored revision, by default the last one."""
        arguments = ["get", "all", self.target.release, self.target.namespace_flag()]
        if revision is not None:
            arguments.append(f"--revision={revision}")
        command = self._helm(*arguments, f"--template={RELEASE_TEMPLATE}")
        return replace(command, answers=frozenset({RELEASE_NOT_FOUND}))

    def history(self) -> Command:
        command = self._helm(
            "history", self.target.release, self.target.namespace_flag(), "--output=json"
        )
        return replace(command, answers=frozenset({RELEASE_NOT_FOUND}))

    def get_metadata(self) -> Command:
        """Print the release's metadata, which has its apply method and no values."""
        return self._helm(
            "get", "metadata", self.target.release, self.target.namespace_flag(), "--output=json"
        )

    def get_stored_crds(self) -> Command:
        arguments = ["get", "all", self.target.release, self.target.namespace_flag()]
        return replace(self._helm(*arguments, f"--template={_STORED_CRDS_TEMPLATE}"), tried=True)

    def uninstall(self) -> Command:
        """Run the delete hooks and delete the release's objects, without waiting for them."""
        arguments = ["uninstall", self.target.release, self.target.namespace_flag()]
        return replace(self._helm(*arguments, "--keep-history"), writes=True)

    def remove_history(self) -> Command:
        """Forget a release that is already uninstalled."""
        arguments = ["uninstall", self.target.release, self.target.namespace_flag()]
        return replace(self._helm(*arguments), writes=True)

    # The chart

    def show_chart(self) -> Command:
        """Print the ``Chart.yaml`` of the chart that helm picks for a remote reference."""
        return self._helm("show", "chart", self.target.chart, *self.target.version_flags())

    def show_crds(self) -> Command:
        """Print the files in the ``crds`` directories of the chart and its subcharts."""
        return self._helm("show", "crds", self.target.chart, *self.target.version_flags())

    def render(self, mode: RenderMode = PLAIN_MODE) -> Command:
        command = self._with_chart("template", *mode.flags(), "--dry-run=server")
        return replace(command, answers=frozenset({_CRDS_WARNING}))

    def schema_checked_render(self, mode: RenderMode) -> Command:
        """Render the chart, and check its objects against the cluster's schemas like a deploy."""
        return self.render(replace(mode, schemas=True))

    def second_render(self, mode: RenderMode) -> Command:
        """Render again to find random values. The first render has checked the values schema."""
        command = self.render(mode)
        return replace(command, argv=(*command.argv, "--skip-schema-validation"))

    def plain_render(self) -> Command:
        """Render without extra flags. The caller retries if ``kubeVersion`` doesn't match."""
        answers = {f"{KUBE_VERSION_ERROR}*", _CRDS_WARNING, *_RENDER_ERROR_FOOTER}
        return replace(self.render(), answers=frozenset(answers))

    def trial_render(
        self, mode: RenderMode, *flags: str, capabilities: Capabilities | None = None
    ) -> Command:
        """Try to render the chart for the cluster, or offline with the given ``capabilities``."""
        if capabilities is None:
            mode_flags = [*mode.flags(), "--dry-run=server"]
        else:
            mode_flags = [*replace(mode, validate=False).flags(), *capabilities.flags()]
        return replace(self._with_chart("template", *mode_flags, *flags), tried=True)

    def dry_upgrade(self) -> Command:
        """Print the release that an upgrade would create. No other render knows the revision."""
        return self._with_chart(
            "upgrade",
            "--dry-run=server",
            "--reset-values",
            "--disable-openapi-validation",
            "--output=json",
        )

    def upgrade(self, *flags: str) -> Command:
        command = self._with_chart("upgrade", "--install", "--reset-values", *flags, "--hide-notes")
        # The CRDs on the row are created beforehand, and helm must not touch any others.
        return replace(command, argv=(*command.argv, "--skip-crds"), writes=True)

    # The diff plugin

    def diff(self) -> Command:
        """Compare the render with the stored release."""
        return self._diff("--output=structured", without=PLUGIN_VARIABLES)

    def three_way(self, output: str = "structured") -> Command:
        """Compare the render with the live objects. This shows both code changes and drift."""
        return self._diff(
            "--three-way-merge", "--no-hooks", f"--output={output}", without=PLUGIN_VARIABLES
        )

    def diff_for_user(self, capabilities: Capabilities | None = None) -> Command:
        """Show the plain diff as text, with the user's own settings for the plugin."""
        flags = ["--output=diff"]
        if self.target.ignored:
            # Our post-renderer has stored the manifests in another format.
            flags.append("--normalize-manifests")
        if capabilities:
            flags += ["--disable-validation", *capabilities.flags()]
        return replace(self._diff(*flags, without=("HELM_DEBUG",)), shown=True)

    # Helper charts

    def show_helper_crds(self, chart: Path) -> Command:
        return self._helm("show", "crds", str(chart))

    def render_capabilities(self, chart: Path, *, validate: bool) -> Command:
        """Render the helper chart that prints the cluster's ``.Capabilities``."""
        mode = RenderMode(validate=validate, schemas=False)
        flags = [self.target.namespace_flag(), *mode.flags(), "--dry-run=server"]
        return self._helm("template", "served", str(chart), *flags)

    def lookup(self, chart: Path) -> Command:
        """Render a helper chart that reads live objects.

        A dry run of an install gives the chart the served kinds in every version of helm.
        """
        flags = [self.target.namespace_flag(), "--dry-run=server", "--disable-openapi-validation"]
        return self._helm("install", "sluiceway-live", str(chart), *flags, without=("HELM_DEBUG",))

    def create_crds(self, chart: Path, *, is_helm_3: bool) -> Command:
        """Create the ``crds`` of a helper chart, and leave existing ones alone."""
        flags = [self.target.namespace_flag(), "--wait"]
        if not is_helm_3:
            # A server-side apply would overwrite a CRD that exists.
            flags.append("--server-side=false")
        command = self._helm(
            "install", "sluiceway-kinds", str(chart), *flags, without=("HELM_DEBUG",)
        )
        return replace(command, writes=True, answers=frozenset({CRDS_CREATED}))

    def _with_chart(self, subcommand: str, *flags: str) -> Command:
        target = self.target
        return self._helm(subcommand, *target.chart_arguments(), *flags, *target.values_flags())

    def _diff(self, *flags: str, without: tuple[str, ...]) -> Command:
        return self._helm(
            "diff",
            "upgrade",
            *self.target.chart_arguments(),
            "--install",
            "--reset-values",
            "--dry-run=server",
            *flags,
            "--no-color",
            *self.target.values_flags(),
            without=without,
        )

    def _helm(self, *arguments: str, without: tuple[str, ...] = ()) -> Command:
        env = {"TMPDIR": str(self.private)}
        if self.target.context:
            # Unlike the flag, the variable works for every subcommand, and reaches the helm that
            # a plugin starts.
            env[HELM_CONTEXT_VARIABLE] = self.target.context

        return Command(
            ("helm", *arguments),
            self.directory,
            env=env,
            without=without,
            cut=QUOTING_ERROR_PREFIXES,
            sieve=QuotedValues,
            tuning=_GO_TUNING,
            cut_all=_QUOTED_DOCUMENT_PREFIXES,
            originals=self.originals,
            chatter=_SYMLINK_NOTICES if self.originals else (),
        )
