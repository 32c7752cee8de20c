"""Every command line of helm that the adapter runs."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.kubeconfig import (
    HELM_CONTEXT_VARIABLE,
)
from sluiceway.adapters.kubernetes.secrets import QUOTING_ERROR_PREFIXES
from sluiceway.adapters.versions import format_version
from sluiceway.processes import Command

OLDEST_HELM = (3, 18, 0)
OLDEST_PLUGIN = (3, 15, 11)
"""The oldest versions that know these command lines."""

PLUGIN_NAME = "helm diff plugin"

SOUND_HELM = (3, 18, 5)
"""An older helm is served with a warning."""

INSTALL = f"helm plugin install https://github.com/databus23/helm-diff --version v{format_version(OLDEST_PLUGIN)}"
UNSIGNED = "--verify=false"
"""Helm 4 asks for a plugin's signature, and a git repository has none. Helm 3 doesn't know the flag."""

PLUGIN_VARIABLES = ("HELM_DIFF_*", "HELM_DEBUG")
"""A person's own settings: some turn the plugin's diff into another one, one adds words to it."""

NOT_INSTALLED = "Error: release: not found"
"""What helm answers about a release that is not there."""

OTHER_KUBERNETES = "Error: chart requires kubeVersion: "
"""How helm begins to say that a chart wants another Kubernetes."""

CRDS_MADE = "Error: INSTALLATION FAILED: execution error at (kinds/templates/end.yaml:1:3): made"
"""How the install of our chart ends once it has created its ``crds``: it fails on purpose, so no release is stored."""

_OF_CRDS = 'level=WARN msg="This chart or one of its subcharts contains CRDs.*'
"""What Helm 4 says in each render of such a chart."""

_RENDER_FAILED = ("", "Use --debug flag to render out invalid YAML")
"""What helm adds to whatever makes a render fail."""

_WHOLE_DOCUMENT = ("Can't unmarshal ",)
"""How the diff plugin begins to quote a whole document that it can't read."""

_FOLLOWS_A_LINK = ("found symbolic link in path",)
"""What helm says of each link in a chart, and a private copy is made of them."""

_STATE = "{{with .Release}}{{.Info.Status}} {{.Version}}"
_OBJECTS = "\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n"
_KEYS = (
    ' {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf "%+q" $key}}: '
    '{{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}'
)
RELEASE_TEMPLATE = _STATE + _KEYS + _OBJECTS
"""Makes helm print a line with a release's status, revision and the keys of its values, then manifest and hooks."""

_LESS_COLLECTING = {"GOGC": "400"}
"""Helm and its plugin live for a moment, and spend a good part of it collecting garbage."""


@dataclass(frozen=True, slots=True)
class Capabilities:
    """What a chart is told of a cluster: its version, and each ``group/version`` and ``group/version/Kind``."""

    version: str = ""
    served: tuple[str, ...] = ()

    @property
    def kinds(self) -> set[tuple[str, str]]:
        """Group and kind of what is served in any version."""
        return {(name.partition("/")[0], name.rpartition("/")[2]) for name in self.served}

    def flags(self) -> tuple[str, ...]:
        """Return the flags for a render without a cluster; in pieces, since the length of one argument is limited."""
        lists = (",".join(self.served[at : at + 200]) for at in range(0, len(self.served), 200))
        return (f"--kube-version={self.version}", *(f"--api-versions={it}" for it in lists))


@dataclass(frozen=True, slots=True)
class RenderMode:
    """How a chart is rendered. ``upgrade``: as for a release that is there already.

    ``validate`` makes Helm 3 tell the chart the ``.Capabilities`` of the cluster and not its own; Helm 4 refuses it
    next to ``--dry-run=server``, which tells them by itself. Without ``schemas`` the objects are not held against those
    of the cluster, which takes longer than all the rest: the first render of a preview does that.
    """

    upgrade: bool = False
    validate: bool = False
    schemas: bool = True
    new_kinds: tuple[Capabilities, Capabilities] | None = None
    """Where a first install creates CRDs: what the cluster serves before and after that."""
    cluster_kinds: frozenset[tuple[str, str]] = frozenset()
    """The kinds of the chart's ``crds`` whose objects have no namespace."""
    knows_revision: bool = False
    """Whether the render is a dry run of the upgrade, since objects of the chart depend on ``.Release.Revision``."""

    def flags(self) -> tuple[str, ...]:
        """Return the flags of ``helm template`` that say so."""
        asked = {
            "--is-upgrade": self.upgrade,
            "--validate": self.validate,
            "--disable-openapi-validation": not self.schemas,
        }
        return tuple(flag for flag, given in asked.items() if given)


PLAIN = RenderMode()


def helm_version(root: Path) -> Command:
    """Ask for helm's version; reaches no cluster."""
    return Command(("helm", "version", "--template={{.Version}}"), root)


def plugin_version(root: Path) -> Command:
    """Ask for the diff plugin's version; reaches no cluster."""
    return Command(("helm", "diff", "version"), root, without=PLUGIN_VARIABLES)


def build_dependencies(copy: Path, originals: Mapping[str, str]) -> Command:
    """Package what the private ``copy`` of a chart lists into its ``charts`` directory."""
    argv = ("helm", "dependency", "build", ".")
    return Command(
        argv,
        copy,
        cut=QUOTING_ERROR_PREFIXES,
        sieve=QuotedValues,
        originals=originals,
        chatter=_FOLLOWS_A_LINK,
    )


@dataclass(frozen=True, slots=True)
class Commands:
    """The commands of one stack, each run in its directory. ``private`` is where helm's temporary files go."""

    target: HelmTarget
    directory: Path
    private: Path
    originals: Mapping[str, str] = field(default_factory=dict)
    """The chart as the stack names it, by the private copy that ``target`` names in its place."""

    def diff(self) -> Command:
        """Ask what a deploy would change of what helm stored for the release."""
        return self._run(self._diff_argv("--output=structured"), without=PLUGIN_VARIABLES)

    def three_way(self, output: str = "structured") -> Command:
        """Ask what a deploy would change of the live objects: the code's changes and the drift."""
        return self._run(
            self._diff_argv("--three-way-merge", "--no-hooks", f"--output={output}"),
            PLUGIN_VARIABLES,
        )

    def diff_for_a_person(self, told: Capabilities | None = None) -> Command:
        """Show the same diff as text, with the person's own settings of the plugin."""
        # our post-renderer writes in another form
        anew = ("--normalize-manifests",) if self.target.ignored else ()
        argv = self._diff_argv(
            "--output=diff", *anew, *(("--disable-validation", *told.flags()) if told else ())
        )
        return replace(self._run(argv, without=("HELM_DEBUG",)), shown=True)

    def render(self, mode: RenderMode = PLAIN) -> Command:
        """Render the chart."""
        flags = (
            *self.target.chart_flags(),
            *mode.flags(),
            "--dry-run=server",
            *self.target.values_flags(),
        )
        return replace(self._command("template", *flags), answers=frozenset({_OF_CRDS}))

    def checked_render(self, mode: RenderMode) -> Command:
        """Render the chart, and hold its objects against the schemas of the cluster as a deploy does."""
        return self.render(replace(mode, schemas=True))

    def second_render(self, mode: RenderMode) -> Command:
        """Render the chart once more, to see what it draws. The first render has held the values against its schema."""
        command = self.render(mode)
        return replace(command, argv=(*command.argv, "--skip-schema-validation"))

    def dry_upgrade(self) -> Command:
        """Print the release that an upgrade would make: no other render knows its revision."""
        flags = (
            "--dry-run=server",
            "--reset-values",
            "--disable-openapi-validation",
            "--output=json",
        )
        return self._command(
            "upgrade", *self.target.chart_flags(), *flags, *self.target.values_flags()
        )

    def first_render(self) -> Command:
        """Render the chart plainly. A ``kubeVersion`` that does not fit is no error yet: see ``render.template``."""
        return replace(
            self.render(), answers=frozenset({f"{OTHER_KUBERNETES}*", _OF_CRDS, *_RENDER_FAILED})
        )

    def chart(self) -> Command:
        """Read the ``Chart.yaml`` of the chart that helm takes for a reference."""
        return self._show("chart")

    def crds(self) -> Command:
        """Read the files in the ``crds`` directories of the chart and its subcharts."""
        return self._show("crds")

    def trial_render(
        self, mode: RenderMode, *flags: str, told: Capabilities | None = None
    ) -> Command:
        """Try to render the chart, against the cluster or the capabilities ``told``. The caller has a fallback."""
        how = (*replace(mode, validate=False).flags(), *told.flags()) if told else mode.flags()
        asks = ("--dry-run=server",) if told is None else ()
        command = self._command(
            "template", *self.target.chart_flags(), *how, *asks, *flags, *self.target.values_flags()
        )
        return replace(command, tried=True)

    def crds_of(self, chart: Path) -> Command:
        """Print the ``crds`` of a chart of ours."""
        return self._command("show", "crds", str(chart))

    def served(self, chart: Path, *, validate: bool) -> Command:
        """Render the chart of ours that prints what the cluster serves."""
        flags = (
            self.target.namespace_flag(),
            *RenderMode(validate=validate, schemas=False).flags(),
            "--dry-run=server",
        )
        return self._command("template", "served", str(chart), *flags)

    def make_crds(self, chart: Path, *, helm_3: bool) -> Command:
        """Create the ``crds`` of a chart of ours. A server-side apply would change one that is there."""
        flags = (
            self.target.namespace_flag(),
            "--wait",
            *(() if helm_3 else ("--server-side=false",)),
        )
        command = self._run(
            ("helm", "install", "sluiceway-kinds", str(chart), *flags), without=("HELM_DEBUG",)
        )
        return replace(command, writes=True, answers=frozenset({CRDS_MADE}))

    def unless_sql(self) -> Command:
        """Ask something that fails where ``HELM_DRIVER`` keeps releases in a database: no command names the driver."""
        command = self._command(
            "list", self.target.namespace_flag(), "--filter=^$", "--output=json"
        )
        return replace(
            command,
            env={**command.env, "HELM_DRIVER_SQL_CONNECTION_STRING": "none"},
            tried=True,
        )

    def lookup(self, chart: Path) -> Command:
        """Render our chart that reads live objects. A dry run of an install tells it the served kinds in every helm."""
        flags = (self.target.namespace_flag(), "--dry-run=server", "--disable-openapi-validation")
        argv = ("helm", "install", "sluiceway-live", str(chart), *flags)
        return self._run(argv, without=("HELM_DEBUG",))

    def plugins(self) -> Command:
        """Ask where helm looks for plugins."""
        return self._command("env", "HELM_PLUGINS")

    def which_helm(self) -> Command:
        """Ask for helm's version before a render, which decides its flags."""
        return self._command("version", "--short")

    def which_helm_lists(self) -> Command:
        """Ask the same for a list of the chart's objects. A replay must not take it for the stack's own preview."""
        return self._command("version", "--short=true")

    def release(self, revision: int | None = None) -> Command:
        """Read what helm stored for the release: for its last revision, or for the one named."""
        flags = () if revision is None else (f"--revision={revision}",)
        argv = ("helm", "get", "all", self.target.release, self.target.namespace_flag(), *flags)
        return replace(
            self._run((*argv, f"--template={RELEASE_TEMPLATE}")), answers=frozenset({NOT_INSTALLED})
        )

    def history(self) -> Command:
        """Read the revisions of the release and the status of each."""
        command = self._command(
            "history", self.target.release, self.target.namespace_flag(), "--output=json"
        )
        return replace(command, answers=frozenset({NOT_INSTALLED}))

    def metadata(self) -> Command:
        """Read the release's metadata, which says how helm applies it; it holds no value."""
        return self._command(
            "get", "metadata", self.target.release, self.target.namespace_flag(), "--output=json"
        )

    def version(self) -> Command:
        """Ask for helm's version right before a deploy, which decides its flags."""
        return self._command("version", "--template={{.Version}}")

    def upgrade(self, *flags: str) -> Command:
        """Deploy the release, with the flags that this helm and this deploy want."""
        chart = self.target.chart_flags()
        arguments = (
            "upgrade",
            *chart,
            "--install",
            "--reset-values",
            *flags,
            "--hide-notes",
            *self.target.values_flags(),
        )
        skip = "--skip-crds"  # they are made before, as far as they are on the row
        return replace(self._command(*arguments, skip), writes=True)

    def _show(self, what: str) -> Command:
        version = (f"--version={self.target.version}",) if self.target.version else ()
        return self._command("show", what, self.target.chart, *version)

    def _diff_argv(self, *flags: str) -> tuple[str, ...]:
        upgrade = (
            "upgrade",
            *self.target.chart_flags(),
            "--install",
            "--reset-values",
            "--dry-run=server",
        )
        return ("helm", "diff", *upgrade, *flags, "--no-color", *self.target.values_flags())

    def _command(self, *arguments: str) -> Command:
        return self._run(("helm", *arguments))

    def _run(self, argv: tuple[str, ...], without: tuple[str, ...] = ()) -> Command:
        # Unlike the flag, the variable is understood by every subcommand and reaches the helm that a plugin starts.
        context = {HELM_CONTEXT_VARIABLE: self.target.context} if self.target.context else {}
        return Command(
            argv,
            self.directory,
            env={"TMPDIR": str(self.private), **context},
            without=without,
            cut=QUOTING_ERROR_PREFIXES,
            sieve=QuotedValues,
            tuning=_LESS_COLLECTING,
            cut_all=_WHOLE_DOCUMENT,
            originals=self.originals,
            chatter=_FOLLOWS_A_LINK if self.originals else (),
        )
