"""Finds SOPS ciphertext in a release: in its charts' files and in its render.

Only the stack's values files are decrypted. Helm reads a chart's own files by itself, so it would
deploy their ciphertext in place of the secret. A parameter named ``chart_paths`` has the paths of
the stack's local charts.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from sluiceway.adapters.decryption import is_encrypted
from sluiceway.adapters.encrypted_files import display_path, read_if_encrypted
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.chart.charts import CHART_FILE, find_stack_charts
from sluiceway.adapters.helm.chart.values import VALUES_FILE
from sluiceway.adapters.helm.chart.yaml_files import read_text
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import relative_to_root

_FILE_ACCESS = re.compile(
    r'\.Files\.(?P<function>Get|GetBytes|Lines|Glob)\s++"(?P<argument>[^"\n]++)"'
    r'|"(?P<piped>[^"\n]++)"\s*+\|\s*+\$?\w*+\.Files\.Get\b'
)
"""A template reading a file by a fixed name: ``.Files.Get "a"`` or ``"a" | .Files.Get``."""


def find_encrypted_inputs(stack: Stack, root: Path) -> list[Reason]:
    """Return a reason for each encrypted file of the stack's charts, without running helm."""
    chart_paths = find_stack_charts(stack, root)
    return [*_find_in_values(root, chart_paths), *_find_in_chart_files(root, chart_paths)]


def check_values(root: Path, chart_paths: Iterable[str]) -> None:
    """Refuse a chart whose own values are encrypted.

    Checking the render is not enough. A template can turn ciphertext into a number, a hash or a
    condition that is always true.
    """
    if reason := next(_find_in_values(root, chart_paths), None):
        raise StepFailed(reason)


def check_chart_files(root: Path, chart_paths: Iterable[str]) -> None:
    if reason := next(_find_in_chart_files(root, chart_paths), None):
        raise StepFailed(reason)


def check_render(
    manifests: Sequence[ChartManifest], render: str, root: Path, chart_paths: Iterable[str]
) -> None:
    """Refuse an object that a deploy would apply with ciphertext in it."""
    search_strings = ciphertext.may_contain_ciphertext(render)
    for manifest in manifests:
        if manifest.is_test_hook:
            continue
        if ciphertext.is_refused(manifest.tree, search_strings=search_strings):
            # The name of the encrypted file is more helpful, if it can be found.
            check_chart_files(root, chart_paths)
            source = manifest.source or "the render"
            raise StepFailed(ciphertext.refusal_reason(manifest.tree, source))


def _find_in_values(root: Path, chart_paths: Iterable[str]) -> Iterator[Reason]:
    for chart in _with_subcharts(root, chart_paths):
        if is_encrypted(chart / VALUES_FILE, root):
            yield _chart_file_reason(chart / VALUES_FILE, root)


def _find_in_chart_files(root: Path, chart_paths: Iterable[str]) -> Iterator[Reason]:
    """Yield a reason for each encrypted template, and each encrypted file that one reads."""
    for chart in _with_subcharts(root, chart_paths):
        templates = sorted(chart.glob("templates/**/*"))
        files = list(templates)
        for template in templates:
            files += _find_files_read_by(template, chart, root)

        for file in dict.fromkeys(files):
            content = read_if_encrypted(file, root)
            is_refused = sops.is_encrypted_file(content) and ciphertext.is_refused_file(content)
            if is_refused and not _has_sops_kind(content):
                yield _chart_file_reason(file, root)


def _chart_file_reason(file: Path, root: Path) -> Reason:
    name = display_path(file, root)
    return Reason(
        "preparation-failed",
        f"{name} {sops.ENCRYPTED}, and helm reads the files of a chart as they are",
        "Move its secrets into an encrypted file of options.valuesFiles, which is decrypted.",
        names={"file": name},
    )


def _with_subcharts(root: Path, chart_paths: Iterable[str]) -> Iterator[Path]:
    """Yield the directories of the charts, and of their unpacked subcharts inside the repo."""
    pending = [root / path for path in chart_paths]
    seen = set()
    while pending:
        chart = pending.pop()
        real_path = relative_to_root(chart, root)
        if real_path is None or real_path in seen:
            continue
        seen.add(real_path)
        yield chart
        pending += [file.parent for file in chart.glob(f"charts/*/{CHART_FILE}")]


def _find_files_read_by(template: Path, chart: Path, root: Path) -> Iterator[Path]:
    content = read_text(template, root)
    if not isinstance(content, str):
        return
    # Such a template passes ciphertext on to something in the cluster that decrypts it.
    if ciphertext.ALLOW_ANNOTATION in content or _has_sops_kind(content):
        return

    for access in _FILE_ACCESS.finditer(content):
        name = access["argument"] or access["piped"]
        if access["function"] != "Glob":
            yield chart / name
            continue
        # Go accepts some patterns that Python doesn't.
        with suppress(ValueError, NotImplementedError, OSError):
            yield from sorted(chart.glob(re.sub(r"\*\*(?!/)", "**/*", name)))


def _has_sops_kind(template: str) -> bool:
    """Check a template, which may not be valid YAML, for a kind like ``SopsSecret``."""
    return re.search(r"^kind: *\w*Sops", template, re.MULTILINE) is not None
