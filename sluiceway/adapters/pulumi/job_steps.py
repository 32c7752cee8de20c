"""What a GitHub job needs for Pulumi: the CLI, the programs' languages and packages, and a login."""

import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.pulumi.project.project_file import Project, read_project

_PULUMI = """\
# Without a command, this action only installs Pulumi. Name the version that you use.
- uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
  with: {pulumi-version: 3.274.1}
"""
_LANGUAGES = {
    "nodejs": """\
- uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
  with: {node-version: lts/*}
""",
    "python": """\
- uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
  with: {python-version: "3.13"}
""",
    "go": """\
- uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
  with: {go-version: stable, cache: false}
""",
    "dotnet": """\
- uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
  with: {dotnet-version: 8.0.x}
""",
    "java": """\
- uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
  with: {distribution: temurin, java-version: "21"}
""",
    "bun": "- run: npm install --global bun\n",
    "yaml": "",
}
_MANAGERS = {
    "nodejs": (
        "packagemanager",
        "npm install --global",
        {"pnpm": "pnpm-lock.yaml", "bun": "bun.lock"},
    ),
    "python": ("toolchain", "pipx install", {"uv": "uv.lock", "poetry": "poetry.lock"}),
}
"""By language: the option that names a package manager, what installs one, and the lock files of those that a runner
lacks."""
_LOGIN = """\
# Pulumi Cloud takes the token. A backend of your own takes the URL, unless Pulumi.yaml names it, and the passphrase.
- name: Give Pulumi its backend
  env:
    PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
    PULUMI_BACKEND_URL: "" # here, and not in a variable of the repository, which anyone with write access can set
    PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
  run: |
    for name in PULUMI_ACCESS_TOKEN PULUMI_BACKEND_URL PULUMI_CONFIG_PASSPHRASE; do
      [ -z "${!name}" ] || printf '%s<<END_OF_VALUE\\n%s\\nEND_OF_VALUE\\n' "$name" "${!name}" >> "$GITHUB_ENV"
    done
# Here go the credentials of Pulumi's providers, and of a backend in a cloud's storage.
"""
_TO_DO = (
    "For Pulumi, give that environment the secret PULUMI_ACCESS_TOKEN, or PULUMI_CONFIG_PASSPHRASE and the workflow "
    "your PULUMI_BACKEND_URL, and give the job `dashboard` the providers' credentials."
)
_NO_STACKS = "Once each stack has its Pulumi.NAME.yaml, `sluiceway init --force` adds the steps for the programs' languages."  # noqa: E501
_RUNNERS_WITH_IT = ("ubuntu-22.04", "ubuntu-24.04")


def lacks(runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return why a job with ``steps`` ends up without Pulumi; empty where it may have it."""
    if runner.startswith(_RUNNERS_WITH_IT) or "pulumi" in str(
        [(step.get("uses"), step.get("run")) for step in steps]
    ):
        return ""
    return "has no step that installs Pulumi, so each of its stacks fails: add `pulumi/actions`"


def job_steps(top: Path, paths: Sequence[str]) -> JobSteps:
    """Return the steps for the projects at ``paths``. Packages come before the login: their scripts don't get it."""
    projects = {
        path: project for path in sorted(set(paths)) if (project := read_project(top / path))
    }
    languages = dict.fromkeys(
        step for project in projects.values() for step in _language_steps(project, top)
    )
    install = "".join([_PULUMI, *languages, *map(_install_step, projects)])
    return JobSteps(install, _LOGIN, to_do=_TO_DO if paths else f"{_TO_DO} {_NO_STACKS}")


def _language_steps(project: Project, top: Path) -> Iterator[str]:
    yield _LANGUAGES.get(
        project.runtime,
        "# Here goes the language of a program that is in none of the usual ones.\n",
    )
    option, install, managers = _MANAGERS.get(project.runtime, ("", "", {}))
    named = project.text("runtime", "options", option)
    places = [place for place in project.file.parents if place.is_relative_to(top)]
    for manager, lock in managers.items():
        if named == manager or (not named and any((place / lock).exists() for place in places)):
            yield f"- run: {install} {manager}\n"


def _install_step(path: str) -> str:
    # What a directory is called must not be an expression that GitHub fills in.
    quoted = json.dumps(path, ensure_ascii=not path.isprintable()).replace("${{", "${{ '${{' }}")
    return f"- run: pulumi install\n  working-directory: {quoted}\n"
