"""Words that several reasons and notes share: a failure that a preview foresees reads like one that a tool reports."""

from collections.abc import Sequence

UNUSUAL = "with an unusual name"
NO_SUCH_KIND = "the cluster serves no kind {kind} in {version}"
KIND_FIRST = (
    "Correct its apiVersion, or put its CustomResourceDefinition into a stack of its own that is deployed before, and "
    "name it in dependsOn."
)
NAMESPACE_FIRST = (
    "Add the Namespace to the manifests, or put it into a stack of its own that is deployed before (dependsOn)."
)
EXPORTED = (
    "Take uid, resourceVersion and managedFields out of it: of an object that was read from a cluster they are its own."
)
FILLED_IN = (
    "Where the manifest does not state that field, the server filled it in and keeps it. Take the change back, state "
    "the field with all its present values (`kubectl get -o yaml`) and deploy once; then make the change and take the "
    "field out."
)
WEBHOOK_DOWN = "See that what answers for it runs; why the call failed stands in the job log."
ODD_KIND = "Look for a space, a slash too many or a character that can't be seen in its kind and apiVersion."
ODD_NAME = "Correct metadata.name: most kinds take lower-case letters, digits, `-` and `.`."
ODD_NAMESPACE = "Correct metadata.namespace: it takes lower-case letters, digits and `-`."


def listed(names: Sequence[str], most: int = 5) -> str:
    """Write names one after the other: at most ``most``, and how many more there are."""
    more = f" and {len(names) - most} more" if len(names) > most else ""
    return ", ".join(names[:most]) + more
