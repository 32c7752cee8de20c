"""Guesses from directory names what a part of a repo is for, so that ``init`` can propose stacks.

For example, ``web/overlays/prod`` is an environment, and ``docs/examples`` is not deployed at all.
"""

import re
from pathlib import Path, PurePosixPath

# The reasons that ``init`` gives for leaving a directory out.
SAMPLE_REASON = "tests, docs, examples or tooling"
UNINSTALLER_REASON = "named like something that uninstalls or cleans up"

_UNINSTALLER_NAME = re.compile(
    r"(?:.*[-_.])?(?:uninstall(?:er|ation)?|tear-?down|destroy)(?:[-_.].*)?|[0-9_-]*clean[-_]?up"
)
_SAMPLE_NAME = re.compile(
    r"""
    # Tests
    (?:.*[-_.]|unit|system)?test(?:s|ing)? | test-?data\d* | fixtures | (?:.*-)?e2e | conformance
    | bench(?:marks?)?
    # Docs and examples
    | docs? | documentation | .*(?:ex|s)amples | example | sample | (?:ex|s)ample-manifests | demos
    | tutorials?
    # Tooling
    | hack | scripts | contrib | third[-_]party | dev-?env | (?:.*-)?tilt
    """,
    re.VERBOSE,
)
# A suffix such as the one in ``prod-ha`` names a variant of the same environment.
_VARIANT_SUFFIX = re.compile(r"-(?:ha|with|without)\b.*")

_STAGES = {"prod", "production", "prd", "preprod", "staging", "stage", "stg", "qa", "uat"}
_REGIONS = {"eu", "us"}
_DEVELOPMENT = {"dev", "develop", "development", "test", "testing", "sandbox", "int"}
_ENVIRONMENT_WORDS = _STAGES | _REGIONS | _DEVELOPMENT | {"live"}

# Each subdirectory of these is an environment or an application, whatever its name.
_ENVIRONMENT_PARENTS = {
    "overlays",
    "overlay",
    "envs",
    "env",
    "environments",
    "clusters",
    "regions",
    "tenants",
}
_APPLICATION_PARENTS = {"apps", "applications", "services", "charts", "namespaces"}

_GO_SOURCE_DIRECTORIES = {"pkg", "internal", "apis"}


def path_and_parents(path: str) -> list[str]:
    """Return a path and each directory above it, ending with ``.``."""
    return [path, *map(str, PurePosixPath(path).parents)]


def split_words(name: str) -> list[str]:
    """Return the words of a name or path in lower case."""
    return re.findall(r"[^\W_]+", name.lower())


def guess_environment(path: str) -> str:
    """Return the environment that a path names, such as ``prod``, or an empty string."""
    environment_names = []
    parent_name = ""
    for name in path.split("/"):
        words = re.findall("[a-z]+", name.lower())
        is_named_like_environment = not _ENVIRONMENT_WORDS.isdisjoint(words)
        is_among_environments = parent_name in _ENVIRONMENT_PARENTS and not is_base(name)
        if is_named_like_environment or is_among_environments:
            environment_names.append(_VARIANT_SUFFIX.sub("", name))
        parent_name = name
    return "/".join(environment_names)


def is_base(name: str) -> bool:
    """Check whether a directory is named like one that others build on."""
    return name.strip("_") in {"base", "bases", "common", "shared"}


def is_uninstaller(path: str) -> bool:
    """Check whether a path is named like a cleanup job, whose row would only show creates."""
    return any(_UNINSTALLER_NAME.fullmatch(name) for name in path.lower().split("/"))


def is_go_package(path: str, file_names: list[str]) -> bool:
    """Check whether a directory is a Go package, whose YAML files are embedded in a program."""
    if _GO_SOURCE_DIRECTORIES.isdisjoint(path.split("/")):
        return False
    return any(name.endswith(".go") for name in file_names)


def find_sample_directory(root: Path, path: str) -> str:
    """Return the topmost directory of tests, docs, examples or tooling on ``path``, if any."""
    parent = PurePosixPath()
    for name in path.split("/"):
        if _SAMPLE_NAME.fullmatch(name.lower()) and not _is_deployed_despite_name(
            root, parent, name
        ):
            return str(parent / name)
        parent /= name
    return ""


def _is_deployed_despite_name(root: Path, parent: PurePosixPath, name: str) -> bool:
    """Recognise ``apps/docs``, ``overlays/test``, and a ``test`` that has a sibling ``prod``."""
    if name.lower() in {"samples", "examples"} and parent.name in _ENVIRONMENT_PARENTS:
        return False
    if parent.name in _ENVIRONMENT_PARENTS | _STAGES | _APPLICATION_PARENTS:
        return True

    # At the top of a repo, ``base`` and ``dev`` are too common to prove anything.
    stages = _STAGES | {"base", "dev"} if parent.name else _STAGES
    for stage in stages:
        sibling_name = re.sub("test(?:ing)?$", stage, name)
        if sibling_name != name and (root / parent / sibling_name).is_dir():
            return True
    return False
