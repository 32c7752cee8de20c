"""The workflow steps that give a GitHub job Pulumi, the programs' packages, and a login."""

import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.pulumi.project.project_file import Project, read_project

_INSTALL_PULUMI = """\
# Without a command, this action only installs Pulumi. Name the version that you use.
- uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
  with: {pulumi-version: 3.274.1}
"""
_SETUP_BY_RUNTIME = {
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
_UNKNOWN_RUNTIME_STEP = "# Install the program's language here.\n"


class _PackageManagers(NamedTuple):
    """A runtime's package managers that GitHub's runners lack."""

    option: str
    """The runtime option that selects a package manager."""
    install_command: str
    lock_files: Mapping[str, str]


_PACKAGE_MANAGERS_BY_RUNTIME = {
    "nodejs": _PackageManagers(
        "packagemanager", "npm install --global", {"pnpm": "pnpm-lock.yaml", "bun": "bun.lock"}
    ),
    "python": _PackageManagers(
        "toolchain", "pipx install", {"uv": "uv.lock", "poetry": "poetry.lock"}
    ),
}
_LOGIN_STEP = """\
# Pulumi Cloud needs the token. A self-managed backend needs the passphrase, and the URL unless
# Pulumi.yaml has it.
- name: Give Pulumi its backend
  env:
    PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
    # Set the URL here. Anyone with write access could change a repository variable.
    PULUMI_BACKEND_URL: ""
    PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
  run: |
    for name in PULUMI_ACCESS_TOKEN PULUMI_BACKEND_URL PULUMI_CONFIG_PASSPHRASE; do
      [ -z "${!name}" ] || printf '%s<<END_OF_VALUE\\n%s\\nEND_OF_VALUE\\n' "$name" "${!name}" >> "$GITHUB_ENV"
    done
# Add the credentials for Pulumi's providers here, and for a backend in cloud storage.
"""
_TO_DO = (
    "For Pulumi Cloud, add the secret PULUMI_ACCESS_TOKEN to that environment. For another "
    "backend, add PULUMI_CONFIG_PASSPHRASE, and set PULUMI_BACKEND_URL in the workflow. "
    "Then give the job `dashboard` the providers' credentials."
)
_NO_STACKS_HINT = (
    "Once each stack has its Pulumi.NAME.yaml, "
    "`sluiceway init --force` adds the steps for the programs' languages."
)
_RUNNERS_WITH_PULUMI = ("ubuntu-22.04", "ubuntu-24.04")


def build_job_steps(checkout: Path, paths: Sequence[str]) -> JobSteps:
    """Return the steps for the projects at ``paths``.

    Packages are installed before the login, so that their install scripts don't get credentials.
    """
    setup_steps: list[str] = []
    package_steps = []
    for path in sorted(set(paths)):
        if project := read_project(checkout / path):
            setup_steps += _runtime_steps(project, checkout)
            package_steps.append(_package_step(path))

    install = "".join([_INSTALL_PULUMI, *dict.fromkeys(setup_steps), *package_steps])
    to_do = _TO_DO if paths else f"{_TO_DO} {_NO_STACKS_HINT}"
    return JobSteps(install, _LOGIN_STEP, to_do=to_do)


def check_job(runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return a warning if the job surely lacks Pulumi, or else an empty string."""
    actions_and_scripts = str([(step.get("uses"), step.get("run")) for step in steps])
    if runner.startswith(_RUNNERS_WITH_PULUMI) or "pulumi" in actions_and_scripts:
        return ""
    return "has no step that installs Pulumi, so each of its stacks fails: add `pulumi/actions`"


def _runtime_steps(project: Project, checkout: Path) -> Iterator[str]:
    yield _SETUP_BY_RUNTIME.get(project.runtime, _UNKNOWN_RUNTIME_STEP)

    managers = _PACKAGE_MANAGERS_BY_RUNTIME.get(project.runtime)
    if managers is None:
        return
    selected_manager = project.setting("runtime", "options", managers.option)
    directories = [parent for parent in project.file.parents if parent.is_relative_to(checkout)]
    for manager, lock_file in managers.lock_files.items():
        if selected_manager:
            is_used = manager == selected_manager
        else:
            is_used = any((directory / lock_file).exists() for directory in directories)
        if is_used:
            yield f"- run: {managers.install_command} {manager}\n"


def _package_step(path: str) -> str:
    quoted_path = json.dumps(path, ensure_ascii=not path.isprintable())
    # GitHub must not evaluate a directory's name as an expression.
    quoted_path = quoted_path.replace("${{", "${{ '${{' }}")
    return f"- run: pulumi install\n  working-directory: {quoted_path}\n"
