"""Reads a stack's values files. Any value may be a secret, so all are masked in the job log."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm.chart.charts import Chart
from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, parse_mapping, read_text
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.secrets import go_number_spellings
from sluiceway.job_log.masking import MaybeSecret
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import Float

VALUES_FILE = "values.yaml"

# Shorter values, such as a port number, appear in too many places to be masked.
_MIN_STRING_LENGTH = 4
_MIN_DIGITS = 6

_DOCUMENT_SEPARATOR = re.compile(r"^---(?=\s|\Z)", re.MULTILINE)


def find_values_to_mask(
    workplace: Workplace, charts: Mapping[str, Chart], private_documents: Sequence[Any] = ()
) -> list[str]:
    """Return the strings and long numbers in the stack's and the local charts' values files.

    The names of the release, its namespace and its chart are left out. So are unreadable files.
    """
    target = HelmTarget.from_stack(workplace.stack)
    files = [workplace.directory / name for name in target.values_files]
    files += [workplace.root / path / VALUES_FILE for path in charts]

    public_names = {target.release, target.namespace, target.chart, target.chart.rpartition("/")[2]}
    # Dependencies come first, so the stack's own chart is the last one.
    if own_chart := next(reversed(list(charts.values())), None):
        public_names.add(own_chart.name)

    values = list(_list_maskable_values(list(private_documents)))
    for file in files:
        values += _list_maskable_values(read_documents(file, workplace.root))
    return [MaybeSecret(value) for value in dict.fromkeys(values) if value not in public_names]


def _list_maskable_values(node: Any) -> Iterator[str]:
    if isinstance(node, dict | list):
        children = node.values() if isinstance(node, dict) else node
        for child in children:
            yield from _list_maskable_values(child)
    elif isinstance(node, int | Float):
        if sum(map(str.isdigit, str(node))) >= _MIN_DIGITS:
            yield str(node)
            # Helm reads numbers as floats, which Go prints like 1.234567e+06.
            yield from go_number_spellings(node)
    elif isinstance(node, str) and len(node) >= _MIN_STRING_LENGTH:
        yield node


def read_documents(file: Path, root: Path) -> list[Any]:
    text = read_text(file, root)
    return [] if isinstance(text, UnreadableFile) else parse_documents(text)


def parse_documents(text: str) -> list[Any]:
    """Parse each document of a values file. Helm 4 merges them, and Helm 3 reads the first."""
    documents = []
    for document in _DOCUMENT_SEPARATOR.split(text):
        try:
            documents.append(goyaml.load(document))
        except goyaml.UnreadableYAML as error:
            documents.append(UnreadableFile("is not YAML", error.line))
    return documents


def add_yaml_problem(reason: Reason, workplace: Workplace) -> Reason:
    """If helm could not parse a values file, replace the next step with the line and the cause.

    ``sluiceway check`` misses these errors in a later document, and in a chart's own values.
    """
    target = HelmTarget.from_stack(workplace.stack)
    file = reason.names.get("file", "")
    candidates = []
    if file in target.values_files:
        candidates.append(file)
    if file == VALUES_FILE and target.is_local:
        candidates.append(f"{target.chart}/{VALUES_FILE}")

    for candidate in candidates:
        if error := _find_yaml_problem(workplace.directory / candidate, workplace.root):
            return replace(reason, next_step=f"Line {error.line} {error.problem}.")
    return reason


def _find_yaml_problem(file: Path, root: Path) -> UnreadableFile | None:
    text = read_text(file, root)
    if isinstance(text, UnreadableFile):
        return None

    preceding_lines = 0
    for document in _DOCUMENT_SEPARATOR.split(text):
        result = parse_mapping(document)
        if isinstance(result, UnreadableFile):
            return replace(result, line=preceding_lines + result.line)
        preceding_lines += document.count("\n")
    return None
