"""Collects the values of a stack's own files, which are masked in the job log (decision 0092)."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm.chart.charts import Chart
from sluiceway.adapters.helm.chart.yaml_files import Unread, mapping_in, text_of
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.secrets import go_number_spellings
from sluiceway.job_log.masking import MaybeSecret
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import Float

FILE = "values.yaml"
SHORTEST = 4
FEWEST_DIGITS = 6
"""A number with fewer digits, such as a port, stands in too many places."""

_SEPARATOR = re.compile(r"^---(?=\s|\Z)", re.MULTILINE)


def values_of(place: Workplace, tree: Mapping[str, Chart]) -> list[str]:
    """Return each text and each long number that the stack's files hold, once, in the spellings that helm prints.

    These are its values files, and the ``values.yaml`` of each local chart in its ``tree``. A file that
    can't be read holds nothing. The stack's own names (release, namespace, chart) are left out.
    """
    target = HelmTarget.of(place.stack)
    files = [
        *(place.directory / it for it in target.values_files),
        *(place.root / path / FILE for path in tree),
    ]
    own = {target.release, target.namespace, target.chart, target.chart.rpartition("/")[2]}
    own |= {chart.name for chart in list(tree.values())[-1:]}
    found = dict.fromkeys(
        value for file in files for value in _scalars(documents_of(file, place.root))
    )
    return [MaybeSecret(value) for value in found if value not in own]


def with_cause(reason: Reason, place: Workplace) -> Reason:
    """Add line and cause where helm can't read values that no check reads: the chart's own, or a later document."""
    target, file = HelmTarget.of(place.stack), reason.names.get("file", "")
    places = [file] if file in target.values_files else []
    places += [f"{target.chart}/{FILE}"] if file == FILE and target.is_local else []
    unread = next(
        (unread for path in places for unread in _unread(place.directory / path, place.root)), None
    )
    return replace(reason, next_step=f"Line {unread.line} {unread.problem}.") if unread else reason


def _unread(file: Path, root: Path) -> Iterator[Unread]:
    text, above = text_of(file, root), 0
    for document in () if isinstance(text, Unread) else _SEPARATOR.split(text):
        if isinstance(says := mapping_in(document), Unread):
            yield replace(says, line=above + says.line)
        above += document.count("\n")


def documents(text: str) -> Iterator[Any]:
    """Yield the documents of a file, or why each can't be read: Helm 4 merges them, Helm 3 reads the first."""
    for document in _SEPARATOR.split(text):
        try:
            yield goyaml.load(document)
        except goyaml.UnreadableYAML as error:
            yield Unread("is no YAML", error.line)


def documents_of(file: Path, root: Path) -> list[Any]:
    """Return the :func:`documents` of a file in the repo; none of one that can't be read."""
    text = text_of(file, root)
    return [] if isinstance(text, Unread) else list(documents(text))


def _scalars(node: Any) -> Iterator[str]:
    """Yield the texts, and each long number as it is and as Go prints it once it is a float: ``1.234567e+06``."""
    if isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _scalars(child)
    elif isinstance(node, int | Float):
        if sum(map(str.isdigit, str(node))) >= FEWEST_DIGITS:
            yield from (str(node), *go_number_spellings(node))
    elif isinstance(node, str) and len(node) >= SHORTEST:
        yield node
