"""Selects the scenarios for a command, by name and by the versions of their tools."""

from collections.abc import Sequence
from pathlib import Path

from recorder.scenarios.check import check_scenario
from recorder.scenarios.model import Scenario
from recorder.versions import all_versions, versions
from recorder.yaml_lines import ScenarioError


def load_scenarios(
    home: Path, names: Sequence[str], required_versions: Sequence[str], *, unlisted: bool = False
) -> tuple[list[Scenario], list[ScenarioError]]:
    """Return the named scenarios whose tool has the required versions, and the errors of others.

    With ``unlisted``, a version that has recordings counts even if ``versions.yaml`` lacks it.
    Raise ``ScenarioError`` if no scenario matches.
    """
    files = find_scenario_files(home.resolve(), names)
    scenarios = []
    errors = []
    for file in _filter_by_versions(home, files, required_versions, unlisted=unlisted):
        try:
            scenario = Scenario.load(file)
            check_scenario(scenario, versions(home / "scenarios", scenario.tool))
            scenarios.append(scenario)
        except ScenarioError as error:
            errors.append(error)
    return scenarios, errors


def find_scenario_files(home: Path, names: Sequence[str]) -> list[Path]:
    """Return the files of the named scenarios, or of all if there are no names."""
    candidates = home.glob("scenarios/*/[!.]*")
    files = sorted(file for file in candidates if file.suffix in (".yaml", ".yml"))
    if not files:
        raise ScenarioError(f"there are no scenarios in {home}")
    if not names:
        return files

    named_files = []
    for name in names:
        matches = [file for file in files if name in (file.stem, f"{file.parent.name}/{file.stem}")]
        if not matches:
            raise ScenarioError(f"there is no scenario {name}")
        named_files += matches
    return list(dict.fromkeys(named_files))


def _filter_by_versions(
    home: Path, files: list[Path], required_versions: Sequence[str], *, unlisted: bool
) -> list[Path]:
    listed_versions = all_versions(home / "scenarios")
    tools = list(dict.fromkeys(file.parent.name for file in files))
    matching_tools = set()
    for tool in tools:
        available_versions = set(listed_versions.get(tool, ()))
        if unlisted:
            available_versions.update(path.name for path in (home / "recordings" / tool).glob("*"))
        if available_versions.issuperset(required_versions):
            matching_tools.add(tool)

    if not matching_tools:
        listing = "; ".join(
            f"{tool} {', '.join(listed_versions.get(tool, ())) or 'not at all'}" for tool in tools
        )
        raise ScenarioError(
            f"no tool of these scenarios has {' and '.join(required_versions)}: "
            f"scenarios/versions.yaml lists {listing}"
        )
    return [file for file in files if file.parent.name in matching_tools]
