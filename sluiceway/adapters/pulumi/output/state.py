"""Parses the stack's state from ``pulumi stack export``, and its config from ``pulumi config``."""

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    canonical_string,
    get_child,
    load_object,
)
from sluiceway.adapters.pulumi.output.events import (
    ROOT_TYPE,
    is_provider,
    resource_name,
    resource_type,
)
from sluiceway.adapters.pulumi.output.properties import (
    find_secret_paths,
    is_secret,
    plain_strings,
    walk_leaves,
)
from sluiceway.adapters.pulumi.output.resource_options import TRIGGER, ObjectKey, read_options
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Footprint
from sluiceway.model.text import join_names

_EXPORT_OUTPUT = "stdout of pulumi stack export"
_CONFIG_OUTPUT = "stdout of pulumi config"


@dataclass(frozen=True, slots=True)
class State:
    """The parts of a stack's state that previews and deploys need."""

    objects: frozenset[ObjectKey] = field(repr=False)
    seal_key: str = field(repr=False)
    """A provider's id, which the engine generates at random. It is empty without a provider."""
    pending_creates: tuple[str, ...]
    """The URNs of resources whose create began and did not finish."""
    other_pending_steps: tuple[str, ...]
    options: Mapping[ObjectKey, Tree] = field(repr=False)
    is_deployed: bool

    @classmethod
    def parse(cls, stdout: bytes) -> "State":
        deployment = _parse_deployment(stdout)
        resources = _list_resources(deployment)
        options = {_identify(resource): read_options(resource) for resource in resources}

        pending_creates = []
        other_pending_steps = []
        for operation in as_list(deployment.get("pending_operations")):
            urn = as_string(get_child(get_child(operation, "resource"), "urn"))
            if get_child(operation, "type") == "creating":
                pending_creates.append(urn)
            else:
                other_pending_steps.append(urn)

        return cls(
            objects=frozenset(options),
            seal_key=find_seal_key(resources),
            pending_creates=sorted_unique(pending_creates),
            other_pending_steps=sorted_unique(other_pending_steps),
            options=options,
            is_deployed=is_deployed(resources),
        )

    @property
    def has_secret_trigger(self) -> bool:
        """Whether any resource's replacement trigger contains a secret."""
        return any(find_secret_paths(options.get(TRIGGER)) for options in self.options.values())

    @property
    def has_delete_hooks(self) -> bool:
        hooks = (options.get("hooks", ()) for options in self.options.values())
        return any(kind.endswith("Delete") for kinds in hooks for kind in kinds)

    @property
    def footprint(self) -> Footprint:
        """Identifies this state, which a project shares with a copy that has the same name."""
        if not self.seal_key:
            return Footprint()
        # Shards write the footprint to a file, so it has only a digest of the key.
        digest = hashlib.sha256(f"state {self.seal_key}".encode(errors="replace")).hexdigest()
        root_urns = [key.urn for key in self.objects if resource_type(key.urn) == ROOT_TYPE]
        return Footprint(digest, sorted_unique(root_urns))

    def describe_pending_steps(self, stack_name: str) -> Iterator[str]:
        """Yield notes on unfinished steps, which Pulumi's preview doesn't mention."""
        if self.pending_creates:
            yield (
                f"{join_names(self.pending_creates)}: its create was interrupted or is still "
                "running. The object may exist although the state lacks it, so deploys are refused "
                f"until that is resolved. {pending_create_advice(stack_name)}"
            )
        if self.other_pending_steps:
            yield (
                f"{join_names(self.other_pending_steps)}: a step was interrupted or is still "
                "running, so the object may differ from the state. Check for drift"
            )


@dataclass(frozen=True, slots=True)
class Config:
    """The stack's decrypted config, including project defaults and ESC environments."""

    values: Mapping[str, str] = field(repr=False)
    secret_keys: frozenset[str]
    secrets: tuple[str, ...] = field(repr=False)
    """The strings to mask. Pulumi doesn't say which part of a map or list is secret, so all are."""

    @classmethod
    def parse(cls, stdout: bytes) -> "Config":
        entries = load_object(stdout, _CONFIG_OUTPUT)
        if not all(isinstance(get_child(entry, "value"), str) for entry in entries.values()):
            raise UnreadableOutput(_CONFIG_OUTPUT, "a value for each key")

        secret_keys = [key for key, entry in entries.items() if entry.get("secret")]
        secrets = []
        for key in secret_keys:
            secrets.append(entries[key]["value"])
            secrets.extend(plain_strings(entries[key].get("objectValue")))
        values = {key: entry["value"] for key, entry in entries.items()}
        return cls(values, frozenset(secret_keys), tuple(secrets))


def pending_create_advice(stack_name: str) -> str:
    return (
        f"If no other deploy is running, run `pulumi cancel {stack_name}` and check whether the "
        f"object exists. Then run `pulumi refresh --stack {stack_name}`, with "
        "`--import-pending-creates` if it does and `--clear-pending-creates` if not"
    )


def parse_resources(stdout: bytes) -> list[Tree]:
    """Return the resources in an export."""
    return _list_resources(_parse_deployment(stdout))


def is_deployed(resources: Sequence[Tree]) -> bool:
    """Check for outputs or a resource. Even a deploy that fails at once leaves Pulumi's own."""
    urns = (as_string(resource.get("urn")) for resource in resources)
    has_resource = any(resource_type(urn) != ROOT_TYPE and not is_provider(urn) for urn in urns)
    return has_resource or bool(find_stack_outputs(resources))


def digest_resources(resources: Sequence[Tree]) -> str:
    """Return a digest that tells two states apart. It is unkeyed, so it must stay in memory."""
    return hashlib.sha256(canonical_string(resources).encode()).hexdigest()


def find_stack_outputs(resources: Sequence[Tree]) -> Tree:
    for resource in resources:
        urn = as_string(get_child(resource, "urn"))
        if resource_type(urn) == ROOT_TYPE and not get_child(resource, "parent"):
            return as_mapping(get_child(resource, "outputs"))
    return {}


def parse_state_secrets(stdout: bytes) -> Iterator[str]:
    """Yield the secrets in a decrypted export."""
    pending = [_parse_deployment(stdout)]
    while pending:
        for _, node in walk_leaves(pending.pop()):
            if is_secret(node):
                # The plaintext is JSON, and may contain more secrets.
                plaintext = as_string(node.get("plaintext"))
                wrapped = load_object(f'{{"":{plaintext}}}', _EXPORT_OUTPUT)
                pending.append(wrapped)
                yield from plain_strings(wrapped)


def _list_resources(deployment: Tree) -> list[Tree]:
    return [as_mapping(resource) for resource in as_list(deployment.get("resources"))]


def _parse_deployment(stdout: bytes) -> Tree:
    export = load_object(stdout, _EXPORT_OUTPUT)
    # A stack that was never deployed has a null here.
    if "deployment" not in export or not isinstance(export["deployment"], dict | None):
        raise UnreadableOutput(_EXPORT_OUTPUT, "a deployment")

    deployment = as_mapping(export["deployment"])
    for name in ("resources", "pending_operations"):
        if not isinstance(deployment.get(name) or [], list):
            raise UnreadableOutput(f"{name} in {_EXPORT_OUTPUT}", "a list")
    return deployment


def _identify(resource: Tree) -> ObjectKey:
    return ObjectKey(as_string(get_child(resource, "urn")), as_string(get_child(resource, "id")))


def find_seal_key(resources: Iterable[Tree]) -> str:
    """Return the id of the first provider by URN, preferring a default provider."""
    providers = [key for key in map(_identify, resources) if is_provider(key.urn) and key.id]
    defaults = [key for key in providers if resource_name(key.urn).startswith("default")]
    return min(defaults or providers).id if providers else ""
