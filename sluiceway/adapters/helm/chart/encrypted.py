"""Finds SOPS ciphertext in a release: in its values, in the files of its local charts, and in what it renders."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from sluiceway.adapters.encrypted_files import display_path, find_encrypted_files, read_if_encrypted
from sluiceway.adapters.helm.chart import charts, values, yaml_files
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import relative_to_root

_READS_FILE = re.compile(
    r'\.Files\.(Get|GetBytes|Lines|Glob)\s++"([^"\n]++)"|"([^"\n]++)"\s*+\|\s*+\$?\w*+\.Files\.Get\b'
)


def in_stack(stack: Stack, root: Path) -> list[Reason]:
    """Return a refusal for each encrypted file that the stack reads, as far as that can be told without helm."""
    local_charts = charts.tree_of(stack, root)
    return [*in_values(stack, root, local_charts), *in_chart_files(root, local_charts)]


def in_values(stack: Stack, root: Path, local_charts: Iterable[str]) -> Iterator[Reason]:
    """Yield a refusal for each encrypted values file, the charts' own included.

    The render is not enough: a template may turn ciphertext into a number, a hash or a condition that is always true.
    """
    named = (root / stack.path / name for name in stack.options.get("valuesFiles", ()))
    return find_encrypted_files(
        [*named, *(chart / values.FILE for chart in _with_subcharts(root, local_charts))], root
    )


def in_chart_files(root: Path, local_charts: Iterable[str]) -> Iterator[Reason]:
    """Yield a refusal for each encrypted template, and each encrypted file that a template reads by a fixed name."""
    for chart in _with_subcharts(root, local_charts):
        templates = sorted(chart.glob("templates/**/*"))
        for file in dict.fromkeys(
            [*templates, *(read for path in templates for read in _read_by(path, chart, root))]
        ):
            content = read_if_encrypted(file, root)
            if (
                sops.is_encrypted_file(content)
                and ciphertext.is_refused_file(content)
                and not _is_sops_kind(content)
            ):
                yield sops.encrypted_file_reason(display_path(file, root))


def in_render(
    items: Sequence[ChartManifest], printed: str, root: Path, local_charts: Iterable[str]
) -> Reason | None:
    """Return the refusal of the first object that a deploy would apply with ciphertext, or None."""
    search_strings = ciphertext.may_contain_ciphertext(printed)
    for item in items:
        if not item.only_a_test and ciphertext.is_refused(item.tree, search_strings=search_strings):
            return next(
                in_chart_files(root, local_charts),
                ciphertext.refusal_reason(item.tree, item.source or "the render"),
            )
    return None


def _with_subcharts(root: Path, local_charts: Iterable[str]) -> Iterator[Path]:
    pending, seen = [root / path for path in local_charts], set[str | None]([None])
    while pending:
        chart = pending.pop()
        if (path := relative_to_root(chart, root)) not in seen:
            seen.add(path)
            yield chart
            pending += (file.parent for file in chart.glob(f"charts/*/{charts.FILE}"))


def _read_by(template: Path, chart: Path, root: Path) -> Iterator[Path]:
    content = yaml_files.text_of(template, root)
    if (
        not isinstance(content, str)
        or ciphertext.ALLOW_ANNOTATION in content
        or _is_sops_kind(content)
    ):
        return
    for function, name, piped in _READS_FILE.findall(content):
        if function != "Glob":
            yield chart / (name or piped)
            continue
        with suppress(ValueError, NotImplementedError, OSError):  # a pattern that only Go takes
            yield from sorted(chart.glob(re.sub(r"\*\*(?!/)", "**/*", name)))


def _is_sops_kind(template: str) -> bool:
    """Tell whether a template, which need not be YAML, is of a kind like ``SopsSecret``."""
    return re.search(r"^kind: *\w*Sops", template, re.MULTILINE) is not None
