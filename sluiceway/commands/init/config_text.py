"""Composes the ``sluiceway.yaml`` that ``init`` writes.

The file is assembled as text, because PyYAML can't write comments.
"""

import json
import re
import sys
import textwrap
from collections import defaultdict
from collections.abc import Iterable, Mapping
from pathlib import Path, PurePosixPath
from typing import Any

import yaml

from sluiceway.adapters.base import FindsStacks, SuggestsValues
from sluiceway.adapters.capabilities import SuggestsProtection
from sluiceway.adapters.layout import SAMPLE_REASON
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.init.entries import Entry, build_entries
from sluiceway.commands.init.proposals import (
    DEFAULT_TOOL,
    Proposals,
    has_pruning_stack,
    list_stacks,
    list_tools_in_use,
)
from sluiceway.model.text import join_names, make_visible

_COMMENT_WIDTH = 118
_MAX_LISTED_PATHS = 6

_HEADER = (
    "# What Sluiceway previews and deploys. Sluiceway's docs/configuration.md lists all keys.\n"
)
_REPOSITORY_COMMENT = (
    "# prune uses this name to recognise this repo's objects. Spell it as GitHub does.\n"
)
_NO_STACKS = """\
# Nothing here looks like a stack. Declare one like this, in place of the line below:
# stacks:
#   - path: app # a directory of manifests, a kustomization, or one file
#     tool: kubectl
#     options: {namespace: shop, prune: true}
stacks: []
"""
_NO_STACKS_OF_TOOL = """\
# Nothing here is ready to be a stack. Declare one like this, in place of the line below:
# stacks:
#   - path: infra
{name}#     tool: {tool}
stacks: []
"""
_TARGETS = """\
# An entry with `targets` is one stack for each. A target can have `vars`, `envFile` and `tickers`.
targets:
"""
_PROTECT = """\
# No deploy deletes or replaces these, until a stack's `unprotect` names the object.
protect:
"""
_SETTINGS = """\
# Scans also check for changes made outside the code.
drift:
  enabled: true

# A push that changes only these files previews nothing.
scan:
  unrelated: ["**/*.md", "**/.github/**"]

# Everyone with write access may deploy by ticking a box on the dashboard. To restrict that:
# tickers: maintain
"""
_SHOW_VALUES = """\
dashboard:
  # Rows show these values as `old → new`; all others stay hidden.
  showValues:
"""


def config_text(proposals: Proposals, repository: str, root: Path) -> str:
    """Return the file's text. ``repository`` is empty if the repo's name is unknown."""
    sections = [
        _HEADER,
        _repository_section(proposals, repository),
        _stacks_section(proposals),
        _left_out_section(proposals),
        _ignore_section(proposals),
        _protect_section(proposals, root),
        _SETTINGS,
        _show_values_section(proposals),
    ]
    return "\n".join(section for section in sections if section)


def _repository_section(proposals: Proposals, repository: str) -> str:
    """Only ``prune`` needs the key. The example stack of the default tool prunes too."""
    if list_stacks(proposals):
        is_needed = has_pruning_stack(proposals)
    else:
        is_needed = list_tools_in_use(proposals)[0] == DEFAULT_TOOL

    if not is_needed:
        return ""
    if not repository:
        return _REPOSITORY_COMMENT + "# repository: OWNER/NAME\n"
    return _REPOSITORY_COMMENT + f"repository: {repository}\n"


def _stacks_section(proposals: Proposals) -> str:
    stacks = list_stacks(proposals)
    if not stacks:
        return _format_example(list_tools_in_use(proposals)[0])

    explanations = [line for _tool, proposal in stacks for line in proposal.explained]
    entries = build_entries(stacks)
    heading = _format_comment(dict.fromkeys(explanations)) + "stacks:\n"
    items = "\n".join(map(_format_entry, entries.stacks))
    return _format_targets(entries.variables) + heading + items


def _format_example(tool: str) -> str:
    """Return an empty list of stacks, with an example for ``tool`` in a comment."""
    if tool == DEFAULT_TOOL:
        return _NO_STACKS
    name = "#     name: prod\n" if isinstance(find_adapter(tool), FindsStacks) else ""
    return _NO_STACKS_OF_TOOL.format(name=name, tool=make_visible(tool))


def _format_entry(entry: Entry) -> str:
    doubts = [f"{line[:1].upper()}{line[1:]}." for line in entry.doubts]
    return textwrap.indent(_format_comment(doubts) + _dump([entry.keys]), "  ")


def _format_targets(variables: Mapping[str, dict[str, str]]) -> str:
    if not variables:
        return ""
    targets = {name: {"vars": values} if values else {} for name, values in variables.items()}
    return _TARGETS + textwrap.indent(_dump(targets), "  ") + "\n"


def _protect_section(proposals: Proposals, root: Path) -> str:
    paths_by_tool = defaultdict[str, list[str]](list)
    for tool, proposal in list_stacks(proposals):
        paths_by_tool[tool].append(proposal.path)

    globs: list[str] = []
    for tool, paths in sorted(paths_by_tool.items()):
        adapter: object = find_adapter(tool)
        if isinstance(adapter, SuggestsProtection):
            globs += adapter.usual_protections(root, tuple(dict.fromkeys(paths)))
    if not globs:
        return ""
    return _PROTECT + textwrap.indent(yaml.safe_dump(list(dict.fromkeys(globs))), "  ")


def _left_out_section(proposals: Proposals) -> str:
    paths_by_reason = defaultdict[str, set[PurePosixPath]](set)
    for _tool, proposal in proposals:
        if proposal.left_out:
            paths_by_reason[proposal.left_out].add(PurePosixPath(proposal.path))
    if not paths_by_reason:
        return ""

    lines = ["Left out. If you deploy one of these, add it above."]
    lines += [f"- {_join_paths(paths)}: {reason}" for reason, paths in paths_by_reason.items()]
    return _format_comment(lines)


def _join_paths(paths: set[PurePosixPath]) -> str:
    # Omit a path if one of its parents is listed. The last parent is `.`, which doesn't count.
    outermost = [str(path) for path in sorted(paths) if paths.isdisjoint(path.parents[:-1])]
    return join_names(outermost, _MAX_LISTED_PATHS)


def _ignore_section(proposals: Proposals) -> str:
    """Ignore the samples that the search would find even without an entry."""
    globs = dict.fromkeys(proposal.ignore for _tool, proposal in proposals if proposal.ignore)
    if not globs:
        return ""
    items = [{"glob": glob, "reason": SAMPLE_REASON} for glob in globs]
    return "ignore:\n" + textwrap.indent(_dump(items), "  ")


def _show_values_section(proposals: Proposals) -> str:
    globs: list[str] = []
    for tool in list_tools_in_use(proposals):
        adapter: object = find_adapter(tool)
        if isinstance(adapter, SuggestsValues):
            globs += adapter.usual_values()
    if not globs:
        return ""
    return _SHOW_VALUES + textwrap.indent(yaml.safe_dump(list(dict.fromkeys(globs))), "    ")


def _format_comment(lines: Iterable[str]) -> str:
    wrapper = textwrap.TextWrapper(
        width=_COMMENT_WIDTH,
        initial_indent="# ",
        subsequent_indent="#   ",
        break_long_words=False,
        break_on_hyphens=False,
    )
    return "".join(f"{wrapper.fill(make_visible(line))}\n" for line in lines)


def _dump(data: Any) -> str:
    is_printable = json.dumps(data, ensure_ascii=False).isprintable()
    return yaml.dump(
        data,
        Dumper=_Dumper,
        sort_keys=False,
        allow_unicode=is_printable,
        default_flow_style=None,
        width=sys.maxsize,
    )


class _Dumper(yaml.SafeDumper):
    """Also quotes strings like ``09`` and ``1e3``, which are numbers in YAML 1.2 but not in 1.1."""

    def ignore_aliases(self, _data: Any) -> bool:
        return True


_Dumper.add_implicit_resolver(
    "tag:yaml.org,2002:float", re.compile(r"[-+.0-9eEo]*[0-9.]$"), list("-+0123456789")
)
