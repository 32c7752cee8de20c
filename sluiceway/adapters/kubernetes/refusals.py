"""What an API server answers when it refuses something, whichever tool hands it on.

Each tool says by its parts how such an answer begins in its own words: ``<server>`` before it, ``<denies>`` before what
a webhook says, ``<invalid>`` up to "is invalid" (with the groups kind and object), ``<refuses>`` before what a
policy refuses, ``<unmapped>`` before a kind that is not served, and ``<end>`` behind the whole.
"""

from sluiceway.adapters.kubernetes.errors.table import KEYS, ODD, Pattern
from sluiceway.adapters.kubernetes.wording import (
    EXPORTED,
    FILLED_IN,
    KIND_FIRST,
    NAMESPACE_FIRST,
    NO_SUCH_KIND,
    ODD_KIND,
    ODD_NAME,
    ODD_NAMESPACE,
    WEBHOOK_DOWN,
)

INVALID = Pattern(
    None,
    r"<invalid>",
    "the cluster refuses {kind} {object} as invalid{at}",
    "Why stands in the job log.",
)


def _typed(version: str) -> str:
    """Return how a refusal of a field begins, with the pattern for the object's apiVersion."""
    return (
        r"<server>failed to create typed patch object \((?:(?:<name>)?/(?P<object><name>)|[^;\n]{1,300}); "
        rf"{version}, Kind=(?P<kind><name>)\): "
        rf"(?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_.]|{KEYS}){{1,200}}): "
    )


REFUSALS = (
    Pattern(
        "needs-earlier-object",
        r'<server>pods "<name>" is forbidden: error looking up service account <name>/<name>: '
        r'serviceaccount "(?P<object><name>)" not found<end>',
        "it needs the ServiceAccount {object}, which is not there yet, and a dry run can't see what isn't there",
        "Put the ServiceAccount into a stack of its own that is deployed before, and name it in dependsOn.",
    ),
    Pattern(
        # The server looks the role up to see what the binding grants, and calls it a binding when it finds none.
        "needs-earlier-object",
        r'<server>(?:cluster)?rolebindings\.rbac\.authorization\.k8s\.io "(?P<object><name>)" not found<end>',
        "a binding needs the Role or ClusterRole {object}, which is not there yet, and the kubeconfig's user may bind "
        "only roles that are",
        "Put the role into a stack of its own that is deployed before, and name it in dependsOn; or grant the user the "
        "verb bind on it.",
    ),
    Pattern(
        "needs-earlier-object",
        r'<server>pods "<name>" is forbidden: (?:no|pod rejected:) (?P<kind>PriorityClass|RuntimeClass) '
        r'(?:with name |")(?P<object><name>)(?: was|" not) found<end>',
        "a Pod needs the {kind} {object}, which is not there yet",
        "Put it into a stack of its own that is deployed before, and name it in dependsOn.",
    ),
    Pattern(
        "namespace-missing",
        r'<server>namespaces "(?P<namespace><name>)" not found<end>',
        "the namespace {namespace} is not there",
        NAMESPACE_FIRST,
    ),
    Pattern(
        None,
        r'<server><name> "<name>" is forbidden: unable to create new content in namespace (?P<namespace><name>) '
        r"because it is being terminated<end>",
        "the namespace {namespace} is being deleted",
        "Wait until it is gone and made anew.",
    ),
    Pattern(
        None,
        r"<server>metadata\.managedFields must be nil<end>",
        "a manifest states metadata.managedFields",
        EXPORTED,
    ),
    Pattern(
        None,
        r"<invalid>: metadata\.uid: Invalid value: ",
        "the manifest of {kind} {object} states the metadata.uid of another object",
        EXPORTED,
    ),
    Pattern(
        None,
        r'<denies>Operation cannot be fulfilled on (?P<resource><name>) "(?P<object><name>)": uid mismatch: ',
        "the manifest of {it} states the metadata.uid of an object that is not in this cluster",
        EXPORTED,
    ),
    Pattern(
        "immutable-field",
        r"<invalid>:(?: spec: Forbidden: (?:updates to statefulset spec for|pod updates may not change) fields other|"
        r" [A-Za-z.]{1,80}: Forbidden: (?:[A-Za-z.]{1,80} is immutable after creation|updates to [A-Za-z]{1,80} are |"
        r"may not be changed in an update|pod updates may not add )|"
        r'(?:[^"\n]|"(?:[^"\\\n]|\\.)*+"?+|\n\* )*?'  # not within a value
        r": (?:field is immutable(?: when `immutable` is set)?|may not change once set|"
        r"cannot change roleRef)<end>)",
        "{kind} {object} would change a field that can't be changed in place",
        "Keep the field as it is: <tool> never replaces an object.",
    ),
    Pattern(
        "denied",
        r'<server>(?P<resource><name>)(?: "(?P<object><name>)")? is forbidden: '
        r'User "[^"\n]{1,300}" cannot (?P<verb>[a-z]{1,20}) resource',
        "the kubeconfig's user may not {verb} {resource}{which}",
        "Grant it (docs: rights).",
    ),
    Pattern(
        "denied",
        r'<denies>admission webhook "(?P<webhook><name>)" denied the request',
        "the admission webhook {webhook} denied {it}",
        "The webhook's own words are in the job log.",
    ),
    Pattern(
        "denied",
        rf'<refuses>(?P<resource><name>) "(?:(?P<object><name>)|{ODD})" is (?:invalid: |forbidden): '
        r"ValidatingAdmissionPolicy '(?P<policy><name>)' with binding '(?P<binding><name>)' denied request",
        "the admission policy {policy} denied {it}",
        "The policy's own words are in the job log.",
    ),
    Pattern(
        "denied",
        r'<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: exceeded quota: (?P<quota><name>), ',
        "the quota {quota} has no room for {it}",
        "Raise the ResourceQuota, or make room in it; what is used and allowed stands in the job log.",
    ),
    Pattern(
        "denied",
        r'<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: user [^\n]{1,9000} is attempting to grant ',
        "{it} grants rights that the kubeconfig's user does not have",
        "Grant them to the user (`kubectl auth can-i --list` shows what it has), or the verbs escalate and bind.",
    ),
    Pattern(
        "denied",
        r'<server>(?P<resource><name>) "(?P<object><name>)" is forbidden',
        "the cluster forbids {object} ({resource})",
        "Why stands in the job log: a quota or an admission rule, for example.",
    ),
    Pattern(
        None,
        r'<server>Internal error occurred: failed calling webhook "(?P<webhook><name>)": ',
        "the admission webhook {webhook} can't be asked",
        WEBHOOK_DOWN,
    ),
    Pattern(
        None,
        r'<server>(?:[^"\n]{1,1000}?: )?conversion webhook for (?P<group><name>)/<name>, Kind=(?P<kind><name>) failed',
        "the conversion webhook of {kind} ({group}) can't be asked",
        WEBHOOK_DOWN,
    ),
    Pattern(
        None,
        r"<invalid>: (?P<field>spec\.(?:strategy|updateStrategy)\.rollingUpdate): "
        r"(?:Forbidden: may not be specified when |Invalid value: [^\n]{1,400}: only allowed for )",
        "the cluster refuses {kind} {object} as invalid: {field} does not go with the type of its strategy",
        FILLED_IN,
    ),
    INVALID,
    Pattern(
        "kind-unknown",
        r"""<unmapped>no matches for kind "|<denies>unable to decode "[^"\n]*": Object 'Kind' is missing in """,
        "an object has a kind or apiVersion that no cluster serves",
        ODD_KIND,
    ),
    Pattern(None, r'<denies>invalid resource name "', "an object has a name that no cluster takes", ODD_NAME),
    Pattern(
        None,
        rf'<server>namespaces "{ODD}" not found<end>|<denies>invalid namespace "',
        "an object names a namespace that no cluster can have",
        ODD_NAMESPACE,
    ),
    Pattern(
        None,
        _typed("(?P<version>[A-Za-z0-9./-]{1,200})") + "field not declared in schema<end>",
        "{kind} has no field {field} in the cluster's schema",
        "Take the field out, or correct its name.",
    ),
    Pattern(
        None,
        _typed(r"[^,\n]{1,200}") + r"duplicate entries for key \[",
        "two items of {field} in one {kind} have the same key",
        "Take one of them out: a server-side apply refuses what a client-side one let pass.",
    ),
)  # fmt: skip

UNMAPPED_KIND = Pattern(
    "kind-unknown",
    r'<unmapped>no matches for kind "(?P<kind><name>)" in version '
    r'"(?P<version>[A-Za-z0-9.-]{1,200}/?[A-Za-z0-9.-]{0,60})"',
    NO_SUCH_KIND,
    KIND_FIRST,
)
"""Each tool says in its own ``<unmapped>`` what stands before it."""
