"""What makes helm fail, by fixed patterns over the cause that it names (:mod:`sluiceway.adapters.helm.stderr`)."""

from sluiceway.adapters.helm.chart_causes import IN_THE_LOG, OF_THE_CHART, OF_THE_REFERENCE
from sluiceway.adapters.helm.errors import TAKE_BACK
from sluiceway.adapters.helm.stderr import FILE, STORED
from sluiceway.adapters.kubernetes.access import ACCESS
from sluiceway.adapters.kubernetes.errors.table import NAME, ODD, Pattern
from sluiceway.adapters.kubernetes.helm_ownership import OF_ANOTHER
from sluiceway.adapters.kubernetes.refusals import REFUSALS, UNMAPPED_KIND

_WAY_OUT = "Preview again: if the release is still so, the reason names the way out."

TOO_LARGE = "the release is larger than the 1 MiB that helm can store: all files of the chart's directory are in it"
MAKE_SMALLER = "List what the templates don't need in .helmignore, or split the chart."

PARTS = {
    "<invalid>": r"(?P<kind>[A-Za-z][A-Za-z0-9]{0,62})(?:\.[a-z0-9.-]{1,200})? "
    rf'"(?:(?P<object><name>)|{ODD})" is invalid',
    "<refuses>": "<server>",
    "<unmapped>": r'\[?(?:unable to recognize "": |'
    r"resource mapping not found for name: <quoted> namespace: <quoted> from <quoted>: )",
    "<unanswered>": "(?:<unusable>|<server>)(?:Get|Put|Post|Patch|Delete) <quoted>: ",
    "<unusable>": "[Kk]ubernetes cluster unreachable: ",
    "<denies>": "",
    "<server>": "(?:<storing>)?",
    "<storing>": "(?:create: failed to create|update: failed to update|query: failed to query with labels): ",
    "<unread>": r"(?:cannot unmarshal yaml document: )?error converting YAML to JSON: |"
    r"cannot unmarshal yaml document: |error unmarshaling JSON: ",
    "<at>": r"(?:(?P<file><a file>)|[^\n()]{1,400}?):(?P<line>\d+)(?::\d+)?",
    "<pulls>": r'(?:failed to resolve [^\s"]{1,400}: |failed to perform "[A-Za-z]{1,40}" on source: )',
    "<url>": r'"https?://(?P<chart>[A-Za-z0-9._-]{1,253}(?::\d+)?)/v2(?P<below>/[a-z0-9._/-]{1,300})/manifests/'
    r'(?P<version>[A-Za-z0-9][A-Za-z0-9.+_-]{0,127})"',
    "<a chart>": r"(?P<chart>[A-Za-z0-9][A-Za-z0-9._-]{0,252}(?::\d{1,5})?(?:/[A-Za-z0-9._/-]{0,300})?)",
    "<a version>": r"(?P<version>[A-Za-z0-9][A-Za-z0-9.+_-]{0,127})",
    "<quoted>": r"\"[^\"\n]{0,400}\"",
    "<a file>": FILE,
    "<name>": NAME,
    "<end>": r"(?=$|: |\]|, | && )",
}
"""The parts of the expressions, outer ones first."""

_OF_THE_RELEASE = (
    Pattern(
        "release-pending",
        r"another operation \(install/upgrade/rollback\) is in progress",
        "a deploy is at work on {the_release}, or was killed half-way, and helm refuses the next one",
        _WAY_OUT,
    ),
    Pattern(
        "release-pending",
        r'"<name>" has no deployed releases',
        "{the_release} has no revision that is deployed",
        _WAY_OUT,
    ),
    Pattern(
        "release-pending",
        r"release: already exists",
        "the next revision of {the_release} is there already: another deploy made it, or helm can't read it",
        "Preview again. If `helm history <release> --namespace=<namespace>` lacks the revision of the last Secret "
        "sh.helm.release.v1.<release>.v…, delete that Secret: every object stays as it is.",
    ),
    Pattern(
        None,
        r'no revision for release "<name>"',
        "helm can't read any revision that it stored of {the_release}",
        "`kubectl delete secret --selector=owner=helm,name=<release> --namespace=<namespace>` makes helm forget them, "
        "and leaves every object as it is: the next deploy takes them over.",
    ),
    Pattern(
        None,
        r"(?:release name check failed: )?cannot re-?use a name that is still in use",
        "helm set out to install {the_release}, which is there: a deploy was faster, or an old revision misled it",
        "Preview again. If it stays so, `kubectl delete secret --selector=owner=helm,name=<release>,status=uninstalled "
        "--namespace=<namespace>` makes helm forget that revision, and leaves every object as it is.",
    ),
    Pattern(
        "conflict",
        r'(?=conflict occurred while applying object [^\s"]{1,600} [A-Za-z0-9./-]+, Kind=<name>: Apply failed with )',
        "another field manager ({managers}) holds {fields}{in_object}which the chart sets",
        TAKE_BACK,
    ),
    Pattern(
        None,
        r'(?P<kind><name>) "(?P<object><name>)" in namespace "(?P<namespace><name>)?" exists and cannot be imported '
        r"into the current release: invalid ownership metadata; "
        r'(?:label validation error: [^;"\n]{0,80}"[^";\n]{1,80}"[^;"\n]{0,40}"[^";\n]{0,80}"'
        r'(?:: current value is "[^";\n]{0,80}")?; )?'
        r'(?:annotation validation error: key "meta\.helm\.sh/release-name" must equal "<name>": '
        r'current value is "(?P<owner><name>)"(?:$|; ))?'
        r'(?:annotation validation error: key "meta\.helm\.sh/release-namespace" must equal "<name>": '
        r'current value is "(?P<owner_namespace><name>)"(?=$|; ))?',
        "{kind} {object} is there already, and is not this release's: {owned}",
        OF_ANOTHER,
    ),
    Pattern(
        None,
        r'(?P<resource><name>) "(?P<object><name>)" already exists',
        "{resource} {object} is there already",
        "See whose it is, and what it holds. Only a Job or Pod that an earlier run of a hook left is safe to delete: "
        "with before-hook-creation in its annotation helm.sh/hook-delete-policy, helm does so in each deploy.",
    ),
    Pattern(
        "kind-unknown",
        rf'{STORED}<unmapped>no matches for kind "(?P<kind><name>)" in version "(?P<version>[A-Za-z0-9./-]{{1,260}})"',
        "the release that helm stored has a {kind} in {version}, which the cluster no longer serves",
        "No change of the chart helps. Helm's plugin mapkubeapis rewrites what is stored: a preview has the command.",
    ),
    Pattern(
        None,
        r'<server>(?:Secret|ConfigMap) "sh\.helm\.release\.v1\.<name>" is invalid: (?:data|\[\]): Too long: |'
        r"<storing>Request entity too large: ",
        TOO_LARGE,
        MAKE_SMALLER,
    ),
    Pattern(None, r"release: not found", "{the_release} is not there", "Deploy it."),
)

_OF_THE_CLUSTER = (
    Pattern(
        "denied",
        r'<storing>(?P<resource><name>)(?: "<name>")? is forbidden: '
        r'User "[^"\n]{1,300}" cannot (?P<verb>[a-z]{1,20}) resource',
        "the kubeconfig's user may not {verb} {resource}, in which helm keeps the release",
        "Grant it in the namespace of the release (docs: rights).",
    ),
    Pattern(
        "namespace-missing",
        r'create: failed to create: namespaces "(?P<namespace><name>)" not found<end>',
        "the namespace {namespace} is not there",
        "Set createNamespace: true in the stack's options, or make it in a stack of its own that is deployed before "
        "(dependsOn).",
    ),
    Pattern(
        "namespace-missing",
        r'<server>namespaces "(?P<namespace><name>)" not found<end>',
        "the namespace {namespace}, which an object of the chart names, is not there",
        "Make it in a stack of its own that is deployed before (dependsOn): createNamespace makes only the release's.",
    ),
    UNMAPPED_KIND,
    Pattern(
        "denied",
        r"[Kk]ubernetes cluster unreachable: the server has asked for the client to provide credentials",
        "the cluster does not know the kubeconfig's user",
        "Log in again, or renew the credentials of the job.",
    ),
    Pattern(
        None,
        r'[Kk]ubernetes cluster unreachable: context "(?P<context>[\w.:/@-]{1,300})" does not exist',
        "the kubeconfig has no context {context}",
        "Name one of `kubectl config get-contexts` in HELM_KUBECONTEXT, or make the kubeconfig that has it.",
    ),
    *ACCESS,
    Pattern(
        None,
        r"[Kk]ubernetes cluster unreachable",
        "the cluster can't be reached",
        "Check the kubeconfig, its context and the network of the job.",
    ),
    Pattern(
        None,
        r'error validating "": error validating data: ',
        "the chart renders an object that is not as the cluster's schema wants it",
        f"Mend the chart or the values. {IN_THE_LOG}",
    ),
    Pattern(
        None,
        r'unable to decode "": |error parsing : ',
        "the chart holds an object that helm can't read",
        f"Mend the chart or the values. {IN_THE_LOG}",
    ),
    Pattern(
        None,
        r"failed to (?:create typed patch|convert new) object \([^;\n]{1,300}; [^,\n]{1,200}, Kind=(?P<kind><name>)\)"
        r"(?:: (?:errors:\n)?[^\n]{1,400}: expected | to proper version: )",
        "the cluster can't read the {kind}{named}: a value is not of the type that its field has",
        "Which field and why stands in the job log.",
    ),
    Pattern(
        None,
        r'(?P<kind><name>) in version "[^"\n]{1,200}" cannot be handled as a ',
        "the cluster can't read the {kind}{named}: a value is not of the type that its field has",
        "Which field and why stands in the job log.",
    ),
)

_IN_TIME = (
    "Look at it in the cluster; helm waits five minutes for each step. With wait: false in the stack's options it "
    "waits for hooks only."
)

_WHILE_WAITING = (
    Pattern(
        None,
        r"resource (?P<kind><name>)/(?:<name>)?/(?P<object><name>) not ready\. status: Failed,",
        "{kind} {object} failed",
        "Look at it in the cluster: its events and logs say why.",
    ),
    Pattern(
        None,
        r"resource (?P<kind><name>)/(?:<name>)?/(?P<object><name>) not ready\. status: ",
        "{kind} {object} was not ready in time",
        _IN_TIME,
    ),
    Pattern(
        None,
        r"(?P<kind>job|pod) (?P<object><name>) failed",
        "the {kind} {object} failed",
        "Look at it in the cluster: its events and logs say why.",
    ),
    Pattern(
        None,
        r"(?:client rate limiter Wait returned an error: )?context deadline exceeded|"
        r"timed out waiting for the condition",
        "something was not ready in time",
        _IN_TIME,
    ),
    Pattern(None, r"context canceled", "helm was asked to end", "Run it again."),
)

_OF_THE_PLUGIN = (
    Pattern(
        None,
        r"Error reading input: bufio\.Scanner: token too long",
        "an object of more than 10 MiB is more than helm's diff plugin reads",
        "Make it smaller, or take it out of the chart.",
    ),
)

CAUSES = (
    *_OF_THE_RELEASE,
    *_OF_THE_CLUSTER,
    *REFUSALS,
    *_WHILE_WAITING,
    *OF_THE_CHART,
    *OF_THE_REFERENCE,
    *_OF_THE_PLUGIN,
)
