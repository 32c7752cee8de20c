"""Proposes the releases of a repo's helmfiles, and names everything that it can't take over."""

import posixpath
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.helm.helmfile.files import Helmfile, NotTaken
from sluiceway.adapters.helm.helmfile.releases import convert_release, find_local_chart, is_enabled
from sluiceway.adapters.json_trees import as_list, as_mapping
from sluiceway.adapters.layout import path_and_parents

_TAKEN_KEYS = frozenset(
    """
    releases repositories helmDefaults environments values templates helmfiles namespace kubeContext
    missingFileHandler
    """.split()  # noqa: SIM905 - easier to read than one name per line
)
_NAME = re.compile(r"[A-Za-z0-9._-]+")
_COMPUTED_CHART = re.compile(r"^[ \t-]*+chart:.*\{\{", re.MULTILINE)

_EXPLANATION = (
    "Releases from a helmfile: unless it says otherwise, a deploy waits and rolls back on failure. "
    "Inline values are in `set`."
)
_ADVICE = (
    "Write their entries by hand, with `targets` for environments and `set` for computed values "
    "(Sluiceway's docs/configuration.md)."
)


@dataclass(frozen=True, slots=True)
class _Release:
    """A release in one environment."""

    helmfile: Helmfile
    keys: Mapping[str, Any]
    proposal: Proposal


def propose_from_helmfiles(helmfiles: Sequence[Helmfile]) -> list[Proposal]:
    releases: list[_Release] = []
    left_out: list[Proposal] = []
    for helmfile in helmfiles:
        left_out += _describe_file(helmfile)
        for keys in map(as_mapping, as_list(helmfile.content.get("releases"))):
            try:
                releases += _convert_for_each_environment(helmfile, keys)
            except NotTaken as error:
                reason = f"the release {keys.get('name', 'without a name')} {error}"
                notice = f"Some releases of {helmfile.path} are left out. {_ADVICE}"
                left_out.append(Proposal(helmfile.path, {}, left_out=reason, notices=(notice,)))

    releases = _assign_names(releases)
    return [*left_out, *_resolve_needs(releases)]


def find_helmfile_of_chart(helmfiles: Sequence[Helmfile], chart: str) -> str | None:
    """Return a helmfile that may install the chart at a repo path, and so has its values."""
    for helmfile in helmfiles:
        if helmfile.problem:
            is_below = helmfile.directory in path_and_parents(chart)
            is_named = posixpath.basename(chart) in helmfile.text
            if is_below or is_named or _COMPUTED_CHART.search(helmfile.text):
                return helmfile.path

        for keys in map(as_mapping, as_list(helmfile.content.get("releases"))):
            if find_local_chart(helmfile, keys) == chart or "chart" not in keys:
                return helmfile.path
    return None


def _describe_file(helmfile: Helmfile) -> Iterator[Proposal]:
    if helmfile.problem:
        notice = f"{helmfile.path} {helmfile.problem}, so its releases are left out. {_ADVICE}"
        reason = f"a helmfile that {helmfile.problem}"
        yield Proposal(helmfile.path, {}, left_out=reason, notices=(notice,))

    others = sorted(map(str, helmfile.content.keys() - _TAKEN_KEYS))
    for item in as_list(helmfile.content.get("helmfiles")):
        if not isinstance(item, str) or not helmfile.match_files(item):
            others.append("remote `helmfiles`, and the selectors and values of nested ones")
            break
    if others:
        yield Proposal(helmfile.path, {}, left_out=f"these keys of a helmfile: {', '.join(others)}")


def _convert_for_each_environment(helmfile: Helmfile, keys: Mapping[str, Any]) -> list[_Release]:
    environments = [str(name) for name in as_mapping(helmfile.content.get("environments"))]
    if not all(map(_NAME.fullmatch, environments)):
        raise NotTaken("is in an environment whose name can't be that of a target")
    if environments in ([], ["default"]):
        environments = [""]

    releases = [
        _Release(helmfile, keys, convert_release(helmfile, keys, environment))
        for environment in environments
        if is_enabled(helmfile, keys, environment)
    ]
    if not releases:
        raise NotTaken("has a `condition` that is false in every environment")
    return releases


def _assign_names(releases: list[_Release]) -> list[_Release]:
    """Name each stack after its release, and add the namespace or a number if that is ambiguous."""

    def identify(proposal: Proposal, name: str) -> tuple[str, str, str]:
        return proposal.path, proposal.environment, name

    proposals = [release.proposal for release in releases]
    counts = Counter(identify(proposal, proposal.options["release"]) for proposal in proposals)
    used_names: Counter[tuple[str, str]] = Counter()
    named = []
    for release in releases:
        proposal = release.proposal
        name = proposal.options["release"]
        if counts[identify(proposal, name)] > 1:
            name += f"-{proposal.options['namespace']}"

        suffix = f"-{proposal.environment}" if proposal.environment else ""
        used_names[proposal.path, name + suffix] += 1
        if (number := used_names[proposal.path, name + suffix]) > 1:
            name += f"-{number}"
        named.append(replace(release, proposal=replace(proposal, name=name + suffix)))
    return named


def _resolve_needs(releases: list[_Release]) -> Iterator[Proposal]:
    """Turn ``needs``, whose items are ``[[CONTEXT/]NAMESPACE/]RELEASE``, into dependencies."""
    candidates: dict[tuple[str, str, str], list[Proposal]] = {}
    for release in releases:
        proposal = release.proposal
        key = (release.helmfile.path, proposal.environment, proposal.options["release"])
        candidates.setdefault(key, []).append(proposal)

    for release in releases:
        proposal = release.proposal
        dependencies = []
        doubts = proposal.unsure.splitlines()
        for need in map(str, as_list(release.keys.get("needs"))):
            key = (release.helmfile.path, proposal.environment, need.rpartition("/")[2])
            needed = _choose_needed(need, proposal, candidates.get(key, []))
            if needed is None:
                doubts.append(f"it needs {need}, which is left out")
            elif needed is not proposal:
                dependencies.append(f"{needed.path}:{needed.name}")

        yield replace(
            proposal,
            depends_on=tuple(dependencies),
            unsure="\n".join(doubts),
            explained=(_EXPLANATION,),
        )


def _choose_needed(need: str, dependent: Proposal, candidates: list[Proposal]) -> Proposal | None:
    """Return the best match. What ``need`` omits defaults to that of the dependent release."""
    context, _, namespace = need.rpartition("/")[0].rpartition("/")
    if namespace:
        candidates = [other for other in candidates if other.options["namespace"] == namespace]

    def count_matches(other: Proposal) -> int:
        is_in_namespace = other.options["namespace"] == dependent.options["namespace"]
        is_in_context = other.options.get("context") == (
            context or dependent.options.get("context")
        )
        return int(is_in_namespace) + 2 * int(is_in_context)

    return max(candidates, key=count_matches, default=None)
