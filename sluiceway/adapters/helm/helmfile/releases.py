"""Converts one release of a helmfile, in one environment, to a proposal."""

import math
import posixpath
import re
from collections.abc import Mapping
from typing import Any

from pydantic import ValidationError

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.helm.chart.charts import CHART_FILE
from sluiceway.adapters.helm.helmfile.files import Helmfile, NotTaken
from sluiceway.adapters.helm.helmfile.values import merge, read_values, read_values_file
from sluiceway.adapters.helm.options import HelmOptions
from sluiceway.adapters.json_trees import as_list, as_mapping

_TAKEN_KEYS = frozenset(
    """
    name namespace chart version values secrets set setString needs kubeContext createNamespace
    wait waitForJobs timeout atomic installed condition missingFileHandler
    """.split()  # noqa: SIM905 - easier to read than one name per line
)
_KEYS_THAT_CHANGE_OBJECTS = frozenset(
    """
    inherit dependencies jsonPatches strategicMergePatches transformers postRenderer forceNamespace
    valuesTemplate setTemplate setStringTemplate installedTemplate env valuesPathPrefix directory
    """.split()  # noqa: SIM905
)
"""Without these, the release would deploy something else than it does with helmfile."""

_URL_CREDENTIALS = re.compile(r"(?<=://)[^/]*@")
_SECONDS_PER_MINUTE = 60


def convert_release(helmfile: Helmfile, release: Mapping[str, Any], environment: str) -> Proposal:
    """Return the release without a name or dependencies. Raise ``NotTaken`` if it would differ."""
    keys = {**as_mapping(helmfile.content.get("helmDefaults")), **release}
    if unsupported := sorted(key for key in _KEYS_THAT_CHANGE_OBJECTS if keys.get(key)):
        raise NotTaken(f"uses `{unsupported[0]}`")
    if keys.get("installed") is False:
        raise NotTaken("has `installed: false`")

    values = read_values(helmfile, release)
    doubts = list(values.doubts)
    namespace = helmfile.content.get("namespace") or keys.get("namespace")
    if not namespace:
        doubts.append("the helmfile names no namespace: write the one that `helm list -A` shows")

    context = (
        helmfile.content.get("kubeContext")
        or release.get("kubeContext")
        or _get_environment(helmfile, environment).get("kubeContext")
        or keys.get("kubeContext")
    )
    if environment and not context:
        doubts.append("the helmfile names no context: give each target its own, or an env file")

    options = {
        "release": keys.get("name"),
        "namespace": namespace or "default",
        **({"context": context} if context else {}),
        **_convert_chart(helmfile, keys, doubts),
        **({"valuesFiles": values.files} if values.files else {}),
        **_convert_deploy_options(keys),
    }
    _validate(options)

    if others := sorted(map(str, keys.keys() - _TAKEN_KEYS)):
        doubts.append(f"not taken from the helmfile: {', '.join(others)}")
    return Proposal(
        helmfile.directory,
        options,
        unsure="\n".join(doubts),
        applications=frozenset({options["release"]}),
        settings=values.settings,
        environment=environment,
        is_declared=True,
    )


def is_enabled(helmfile: Helmfile, release: Mapping[str, Any], environment: str) -> bool:
    """Look up a release's ``condition`` in the environment's values."""
    condition = release.get("condition")
    if not condition:
        return True

    items = as_list(helmfile.content.get("values"))
    items = [*items, *as_list(_get_environment(helmfile, environment).get("values"))]
    node: Any = {}
    for item in items:
        is_inline = isinstance(item, dict)
        node = merge(node, item if is_inline else read_values_file(helmfile, str(item)))
    for key in str(condition).split("."):
        node = as_mapping(node).get(key)
    if isinstance(node, bool):
        return node
    raise NotTaken("has a `condition` that the environment's plain values don't decide")


def find_local_chart(helmfile: Helmfile, release: Mapping[str, Any]) -> str | None:
    """Return the repo path of a release's chart, if that is a directory."""
    chart = str(release.get("chart", ""))
    path = helmfile.resolve(chart)
    is_local = chart.startswith(("./", "../", "/")) or (helmfile.root / path).is_dir()
    return path if chart and is_local else None


def _get_environment(helmfile: Helmfile, name: str) -> Mapping[str, Any]:
    return as_mapping(as_mapping(helmfile.content.get("environments")).get(name or "default"))


def _convert_chart(
    helmfile: Helmfile, keys: Mapping[str, Any], doubts: list[str]
) -> dict[str, Any]:
    if path := find_local_chart(helmfile, keys):
        if not (helmfile.root / path / CHART_FILE).is_file():
            raise NotTaken(f"has no {CHART_FILE} in {path}")
        relative_path = posixpath.normpath(keys["chart"])
        if relative_path.split("/")[0] == "..":
            return {"chart": relative_path}
        return {"chart": "./" if relative_path == "." else f"./{relative_path}"}

    chart = str(keys.get("chart", ""))
    version = {"version": str(keys["version"])} if keys.get("version") else {}
    repository_name, _, chart_name = chart.partition("/")
    for repository in map(as_mapping, as_list(helmfile.content.get("repositories"))):
        if repository.get("name") != repository_name:
            continue
        url, credential_count = _URL_CREDENTIALS.subn("", str(repository.get("url", "")))
        if credential_count or repository.keys() - {"name", "url", "oci"}:
            doubts.append(
                f"the login and settings of the repository {repository_name} are not taken"
            )
        if repository.get("oci") or url.startswith("oci://"):
            registry = url.removeprefix("oci://").rstrip("/")
            return {"chart": f"oci://{registry}/{chart_name}", **version}
        return {"chart": chart_name, "repository": url, **version}
    return {"chart": chart, **version}


def _convert_deploy_options(keys: Mapping[str, Any]) -> dict[str, Any]:
    options: dict[str, Any] = {}
    if keys.get("createNamespace") is not False:
        options["createNamespace"] = True
    if keys.get("wait") is False and not keys.get("atomic"):
        options["wait"] = False
    elif keys.get("waitForJobs"):
        options["waitForJobs"] = True
    if keys.get("atomic") is False:
        options["rollback"] = False
    if type(keys.get("timeout")) is int and keys["timeout"] > 0:
        options["timeout"] = math.ceil(keys["timeout"] / _SECONDS_PER_MINUTE)
    return options


def _validate(options: Mapping[str, Any]) -> None:
    try:
        HelmOptions.model_validate(options)
    except ValidationError as error:
        key = error.errors()[0]["loc"][0]
        if key == "version":
            raise NotTaken("needs one exact `version`, which `helm list -A` shows") from None
        raise NotTaken(f"has a `{key}` that Sluiceway doesn't accept") from None
