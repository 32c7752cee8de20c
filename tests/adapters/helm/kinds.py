"""Definitions of custom kinds, and objects of them."""

from tests.adapters.helm.builders import Tree, kube_object


def definition(*fields: str, kind: str = "Widget", group: str = "example.com", scope: str = "Namespaced") -> Tree:
    """Return the definition of a kind whose ``spec`` has these numbers."""
    spec = {"type": "object", "properties": {name: {"type": "integer"} for name in fields}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    names = {"kind": kind, "plural": f"{kind.lower()}s"}
    versions = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    about = {"group": group, "scope": scope, "names": names, "versions": versions}
    return kube_object("CustomResourceDefinition", f"{names['plural']}.{group}", "apiextensions.k8s.io/v1", spec=about)


def custom(*fields: str, kind: str = "Widget", group: str = "example.com") -> Tree:
    """Return an object whose ``spec`` has a 1 in these fields."""
    return kube_object(kind, "gear", f"{group}/v1", spec=dict.fromkeys(fields, 1))
