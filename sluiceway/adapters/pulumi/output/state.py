"""What the commands beside a preview tell: the stack's state, and its config."""

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    get_child,
    load_object,
)
from sluiceway.adapters.pulumi.output.events import ROOT_TYPE, is_provider, type_and_name
from sluiceway.adapters.pulumi.output.properties import is_marked, marks, nodes, texts
from sluiceway.adapters.pulumi.output.resource_options import TRIGGER, options_of
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Footprint
from sluiceway.model.text import join_names

_EXPORT = "stdout of pulumi stack export"
_CONFIG = "stdout of pulumi config"


@dataclass(frozen=True, slots=True)
class State:
    """What we need of ``stack export``."""

    objects: frozenset[tuple[str, str]] = field(repr=False)
    """The URN and the id of each resource."""
    key: str = field(repr=False)
    """The id of a provider, which the engine makes by chance and prints nowhere else; empty where there is none."""
    creating: tuple[str, ...]
    """The resources whose create began and did not end."""
    unfinished: tuple[str, ...]
    """Those for which that is true of another step."""
    options: Mapping[tuple[str, str], Tree] = field(repr=False)
    """The options of each resource, by its URN and id."""

    @classmethod
    def of(cls, stdout: bytes) -> "State":
        """Read an export. Raises :class:`UnreadableOutput`."""
        deployment = _deployment(stdout)
        resources = as_list(deployment.get("resources"))
        objects = {
            (as_string(get_child(entry, "urn")), as_string(get_child(entry, "id"))): options_of(
                entry
            )
            for entry in resources
        }
        providers = [(urn, id_) for urn, id_ in objects if is_provider(urn) and id_]
        _, key = min(
            providers,
            key=lambda it: (not type_and_name(it[0])[1].startswith("default"), it),
            default=("", ""),
        )
        pending = [
            (
                as_string(get_child(get_child(it, "resource"), "urn")),
                get_child(it, "type") == "creating",
            )
            for it in as_list(deployment.get("pending_operations"))
        ]
        return cls(
            frozenset(objects),
            key,
            sorted_unique(urn for urn, is_create in pending if is_create),
            sorted_unique(urn for urn, is_create in pending if not is_create),
            objects,
        )

    @property
    def has_secret_trigger(self) -> bool:
        """Whether a resource has a replacement trigger with a secret in it."""
        return any(marks(options.get(TRIGGER)) for options in self.options.values())

    @property
    def footprint(self) -> Footprint:
        """What tells that two stacks have this one state, as a project and its copy of the same name do."""
        if not self.key:
            return Footprint()
        # Shards write it to a file, and the key can't be had from its digest.
        where = hashlib.sha256(f"state {self.key}".encode(errors="replace")).hexdigest()
        return Footprint(
            where,
            sorted_unique(urn for urn, _ in self.objects if type_and_name(urn)[0] == ROOT_TYPE),
        )

    def notes(self, stack: str) -> Iterator[str]:
        """Yield what a row says of steps that did not end. A preview is silent about them."""
        if self.creating:
            yield (
                f"{join_names(self.creating)}: its create was interrupted, or is under way. The object may be there "
                f"although the state lacks it, so a deploy waits until that is settled. {how_to_settle(stack)}"
            )
        if self.unfinished:
            yield (
                f"{join_names(self.unfinished)}: a step was interrupted, or is under way, so the object may not be as the "  # noqa: E501
                "state has it. A drift check tells"
            )


def how_to_settle(stack: str) -> str:
    """Return what to do about interrupted creates."""
    return (
        f"If no other run is at work: `pulumi cancel {stack}`, look whether the object exists, and run "
        f"`pulumi refresh --stack {stack}` with `--import-pending-creates` if it does, else `--clear-pending-creates`"
    )


def _deployment(stdout: bytes) -> Tree:
    export = load_object(stdout, _EXPORT)
    deployment = export.get("deployment", [])
    if deployment is not None and not isinstance(deployment, dict):
        raise UnreadableOutput(_EXPORT, "a deployment")
    for name in ("resources", "pending_operations"):
        if not isinstance(as_mapping(deployment).get(name) or [], list):
            raise UnreadableOutput(f"{name} in {_EXPORT}", "a list")
    return as_mapping(deployment)


def outputs_of_state(stdout: bytes) -> Tree:
    """Return the stack's outputs in an export. Raises :class:`UnreadableOutput`."""
    for resource in as_list(_deployment(stdout).get("resources")):
        if type_and_name(as_string(get_child(resource, "urn")))[0] == ROOT_TYPE and not get_child(
            resource, "parent"
        ):
            return as_mapping(get_child(resource, "outputs"))
    return {}


def secrets_of_state(stdout: bytes) -> Iterator[str]:
    """Yield the secrets of a decrypted export. Raises :class:`UnreadableOutput`."""
    trees = [_deployment(stdout)]
    while trees:
        for _, node in nodes(trees.pop()):
            if is_marked(node):
                # The value is JSON in a text, and may hold further secrets.
                value = load_object(f'{{"":{as_string(node.get("plaintext"))}}}', _EXPORT)
                trees.append(value)
                yield from texts(value)


@dataclass(frozen=True, slots=True)
class Config:
    """The stack's config, decrypted: with the defaults of the project, and what its environments give."""

    values: Mapping[str, str] = field(repr=False)
    secret_keys: frozenset[str]
    secrets: tuple[str, ...] = field(repr=False)
    """The texts to conceal. Of a map or list with a secret in it, all: Pulumi does not say which one it is."""

    @classmethod
    def of(cls, stdout: bytes) -> "Config":
        """Read what ``pulumi config`` printed. Raises :class:`UnreadableOutput`."""
        entries = load_object(stdout, _CONFIG)
        if not all(isinstance(get_child(entry, "value"), str) for entry in entries.values()):
            raise UnreadableOutput(_CONFIG, "a value for each key")
        secret = {key: entry for key, entry in entries.items() if entry.get("secret")}
        return cls(
            {key: entry["value"] for key, entry in entries.items()},
            frozenset(secret),
            tuple(
                found
                for entry in secret.values()
                for found in (entry["value"], *texts(entry.get("objectValue")))
            ),
        )
