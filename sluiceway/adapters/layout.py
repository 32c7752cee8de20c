"""Tells from the names of a repo's directories which are environments and which are samples, for ``init``."""

import re
from pathlib import Path, PurePosixPath

SAMPLES = "tests, docs, examples or tooling"
"""Why a sample is left out."""

UNINSTALLERS = "named like something that uninstalls or cleans up"

_UNINSTALLER = re.compile(
    r"(?:.*[-_.])?(?:uninstall(?:er|ation)?|tear-?down|destroy)(?:[-_.].*)?|[0-9_-]*clean[-_]?up"
)
_SAMPLE = re.compile(
    r"(?:.*[-_.]|unit|system)?test(?:s|ing)?|test-?data\d*|fixtures|(?:.*-)?e2e|conformance|bench(?:marks?)?"
    r"|docs?|documentation|.*(?:ex|s)amples|example|sample|(?:ex|s)ample-manifests|demos|tutorials?"
    r"|hack|scripts|contrib|third[-_]party|dev-?env|(?:.*-)?tilt"
)
_STAGES = frozenset(
    {"prod", "production", "prd", "preprod", "staging", "stage", "stg", "qa", "uat"}
)
_REGIONS = frozenset({"eu", "us"})
_ENVIRONMENTS = (
    _STAGES
    | _REGIONS
    | {"dev", "develop", "development", "test", "testing", "sandbox", "int", "live"}
)
_HOLD_ENVIRONMENTS = frozenset(
    {"overlays", "overlay", "envs", "env", "environments", "clusters", "regions", "tenants"}
)
_HOLD_APPLICATIONS = frozenset({"apps", "applications", "services", "charts", "namespaces"})
_VARIANT = re.compile(r"-(?:ha|with|without)\b.*")


def and_above(path: str) -> list[str]:
    """Return a path and each directory above it, ``.`` last."""
    return [path, *map(str, PurePosixPath(path).parents)]


def words_of(name: str) -> list[str]:
    """Return the words of a name or a path, in lower case."""
    return re.findall(r"[^\W_]+", name.lower())


def environment_of(path: str) -> str:
    """Return the environment that a path is for (``prod`` of ``web/overlays/prod``); empty where it names none."""
    names = path.split("/")
    return "/".join(
        _VARIANT.sub("", name)
        for above, name in zip(["", *names], names, strict=False)
        if _ENVIRONMENTS.intersection(re.findall("[a-z]+", name.lower()))
        or (above in _HOLD_ENVIRONMENTS and not is_base(name))
    )


def is_base(name: str) -> bool:
    """Tell whether a directory is named as one that others build on."""
    return name.strip("_") in {"base", "bases", "common", "shared"}


def is_uninstaller(path: str) -> bool:
    """Tell whether a path is named as one that removes things. Its row would show only harmless creates."""
    return any(_UNINSTALLER.fullmatch(name) for name in path.lower().split("/"))


def is_go_source(path: str, names: list[str]) -> bool:
    """Tell whether a directory with these files is a Go package, whose YAML is built into a program."""
    return bool({"pkg", "internal", "apis"}.intersection(path.split("/"))) and any(
        it.endswith(".go") for it in names
    )


def samples_above(root: Path, path: str) -> str:
    """Return the topmost directory of tests, docs, examples or tooling that ``path`` is or lies in; else nothing."""
    here = PurePosixPath()
    for name in path.split("/"):
        if _SAMPLE.fullmatch(name.lower()) and not _is_deployed(root, here, name):
            return str(here / name)
        here /= name
    return ""


def _is_deployed(root: Path, above: PurePosixPath, name: str) -> bool:
    """Tell whether a name only sounds like a sample's: ``apps/docs``, ``overlays/test``, ``test`` beside ``prod``."""
    if name.lower() in {"samples", "examples"} and above.name in _HOLD_ENVIRONMENTS:
        return False
    if (
        above.name in _HOLD_ENVIRONMENTS
        or above.name in _STAGES
        or above.name in _HOLD_APPLICATIONS
    ):
        return True
    stages = (*_STAGES, "base", "dev") if above.name else _STAGES
    siblings = (re.sub("test(?:ing)?$", stage, name) for stage in stages)
    return any(sibling != name and (root / above / sibling).is_dir() for sibling in siblings)
