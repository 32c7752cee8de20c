"""Which scenarios a command of the recorder means, by their names and by versions of their tools."""

from collections.abc import Sequence
from pathlib import Path

from recorder.scenarios.check import check
from recorder.scenarios.model import Scenario
from recorder.versions import all_versions, versions
from recorder.yaml_lines import ScenarioError


def choose(
    home: Path, names: Sequence[str], wanted: Sequence[str], *, unlisted: bool = False
) -> tuple[list[Scenario], list[ScenarioError]]:
    """Return the scenarios of these ``names`` (all without) whose tool has every ``wanted`` version.

    Beside them come the mistakes of the files that can't be played. Raises ``ScenarioError`` if nothing fits.
    With ``unlisted``, a version counts too that has recordings but is not in ``versions.yaml``.
    """
    scenarios, mistakes = [], []
    for file in _with_versions(home, named_files(home.resolve(), names), wanted, unlisted=unlisted):
        try:
            scenario = Scenario.load(file)
            check(scenario, versions(home / "scenarios", scenario.tool))
            scenarios.append(scenario)
        except ScenarioError as error:
            mistakes.append(error)
    return scenarios, mistakes


def named_files(home: Path, names: Sequence[str]) -> list[Path]:
    """Return the files of the scenarios of these ``names``, or of all."""
    found = sorted(
        file for file in home.glob("scenarios/*/[!.]*") if file.suffix in (".yaml", ".yml")
    )
    if not found:
        raise ScenarioError(f"there are no scenarios in {home}")
    chosen: list[Path] = []
    for name in names:
        matching = [
            file for file in found if name in (file.stem, f"{file.parent.name}/{file.stem}")
        ]
        if not matching:
            raise ScenarioError(f"there is no scenario {name}")
        chosen += matching
    return list(dict.fromkeys(chosen)) or found


def _with_versions(
    home: Path, files: list[Path], wanted: Sequence[str], *, unlisted: bool
) -> list[Path]:
    listed = all_versions(home / "scenarios")
    has = {file.parent.name: listed.get(file.parent.name, ()) for file in files}
    there = {(tool, version) for tool in has for version in has[tool]}
    there |= {(path.parent.name, path.name) for path in home.glob("recordings/*/*") if unlisted}
    fitting = [
        file for file in files if all((file.parent.name, version) in there for version in wanted)
    ]
    if not fitting:
        known = "; ".join(f"{tool} {', '.join(each) or 'not at all'}" for tool, each in has.items())
        raise ScenarioError(
            f"no tool of these scenarios has {' and '.join(wanted)}: scenarios/versions.yaml lists {known}"
        )
    return fitting
