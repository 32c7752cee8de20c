"""Composes the ``sluiceway.yaml`` that ``init`` writes."""

import re
import sys
import textwrap
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import PurePosixPath
from typing import Any

import yaml

from sluiceway.adapters.base import FindsStacks, Proposal
from sluiceway.adapters.layout import SAMPLE_REASON
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.init.proposals import (
    USUAL_TOOL,
    Proposed,
    ignored,
    tools_in_use,
    usual_values,
)
from sluiceway.model.text import make_visible

_WIDTH = 118
_MOST_NAMED = 6
_HEAD = "# What Sluiceway previews and deploys. All keys: docs/configuration.md of Sluiceway.\n"
_REPOSITORY = "# prune tells this repo's objects from those of other repos by this name. Spell it as GitHub does.\n"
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
_SETTINGS = """\
# Scans also look for what was changed by hand.
drift:
  enabled: true

# A push that changes only these files previews nothing.
scan:
  unrelated: ["**/*.md", "**/.github/**"]

# Everyone with write access may deploy by a tick on the dashboard. To narrow that:
# tickers: maintain
"""
_SHOWN = """\
dashboard:
  # Rows show these values as `old → new`; all others stay hidden.
  showValues:
"""


class _Dumper(yaml.SafeDumper):
    """Also quotes what is a number only for YAML 1.2, which the file is read as: ``09``, ``1e3``."""


_Dumper.add_implicit_resolver(
    "tag:yaml.org,2002:float", re.compile(r"[-+.0-9eEo]*[0-9.]$"), list("-+0123456789")
)


def config_text(proposals: Proposed, repository: str) -> str:
    """Return the file: the stacks with their options explained once, what is left out and why, and the settings."""
    kept = [(tool, one) for tool, one in proposals if not one.left_out]
    explained = _comment(dict.fromkeys(line for _tool, one in kept for line in one.explained))
    stacks = f"{explained}stacks:\n" + "\n".join(_entry(tool, one) for tool, one in kept)
    tools = tools_in_use(proposals)
    left_out = _comment(_left_out([one for _tool, one in proposals if one.left_out]))
    globs = [{"glob": glob, "reason": SAMPLE_REASON} for glob in ignored(proposals)]
    ignore = "ignore:\n" + textwrap.indent(_dumped(globs), "  ") if globs else ""
    values = usual_values(proposals)
    shown = _SHOWN + textwrap.indent(yaml.safe_dump(values), "    ") if values else ""
    name = f"repository: {repository}\n" if repository else "# repository: OWNER/NAME\n"
    prunes = (
        any(one.options.get("prune") for _tool, one in kept) if kept else tools[0] == USUAL_TOOL
    )
    parts = [
        _HEAD,
        _REPOSITORY + name if prunes else "",
        stacks if kept else _no_stacks(tools[0]),
        left_out,
        ignore,
    ]
    return "\n".join(filter(None, [*parts, _SETTINGS, shown]))


def _no_stacks(tool: str) -> str:
    """Return an empty list of stacks, with an example for ``tool``."""
    if tool == USUAL_TOOL:
        return _NO_STACKS
    name = "#     name: prod\n" if isinstance(find_adapter(tool), FindsStacks) else ""
    return _NO_STACKS_OF_TOOL.format(name=name, tool=make_visible(tool))


def _dumped(items: list[dict[str, Any]]) -> str:
    plain = all(str(value).isprintable() for item in items for value in item.values())
    return yaml.dump(
        items,
        Dumper=_Dumper,
        sort_keys=False,
        allow_unicode=plain,
        default_flow_style=None,
        width=sys.maxsize,
    )


def _entry(tool: str, proposal: Proposal) -> str:
    keys = {
        "path": proposal.path,
        "name": proposal.name,
        "tool": tool,
        "dependsOn": list(proposal.depends_on),
        "options": dict(proposal.options),
    }
    given = [{key: value for key, value in keys.items() if value}]
    doubts = _comment(f"{line[:1].upper()}{line[1:]}." for line in proposal.unsure.splitlines())
    return textwrap.indent(doubts + _dumped(given), "  ")


def _left_out(proposals: list[Proposal]) -> Iterator[str]:
    by_reason = defaultdict[str, set[PurePosixPath]](set)
    for one in proposals:
        by_reason[one.left_out].add(PurePosixPath(one.path))
    if by_reason:
        yield "Left out. If you deploy one of these, add it above."
    for why, paths in by_reason.items():
        names = [str(path) for path in sorted(paths) if paths.isdisjoint(path.parents[:-1])]
        more = f" and {len(names) - _MOST_NAMED} more" if len(names) > _MOST_NAMED else ""
        yield f"- {', '.join(names[:_MOST_NAMED])}{more}: {why}"


def _comment(lines: Iterable[str]) -> str:
    wrapper = textwrap.TextWrapper(
        _WIDTH, "# ", "#   ", break_long_words=False, break_on_hyphens=False
    )
    return "".join(f"{wrapper.fill(make_visible(line))}\n" for line in lines)
