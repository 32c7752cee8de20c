"""Makes stacks of what a search found and no entry names, and sorts out what is wrong with it (decision 0140)."""

from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.config.document import Finding, printable, to_problems
from sluiceway.config.model import Entry
from sluiceway.config.reading import Find, PartialEntry, Reading
from sluiceway.config.search import MOST, Found
from sluiceway.model.stacks import Origin, Problem, Stack


@dataclass
class Harvest:
    """The stacks that have no entry, and the ``ids`` of all that was found, what ``ignore`` leaves out too.

    ``problems`` stop every command, ``warnings`` none, and ``remarks`` are for ``check`` alone.
    """

    stacks: list[Stack] = field(default_factory=list)
    ids: list[str] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    warnings: list[Problem] = field(default_factory=list)
    remarks: list[Problem] = field(default_factory=list)


def harvest(reading: Reading, root: Path, find: Find) -> Harvest:
    """Return what the repo holds besides the entries of ``reading``."""
    config, result = reading.config, Harvest()
    entries: list[Entry | PartialEntry] = [*config.entries, *reading.partial]
    named = {(it.stack.tool, it.stack.path, it.stack.name) for it in entries}
    by_id = {it.stack.id: it.index for it in entries}
    needed = {wanted for it in entries for wanted in it.stack.depends_on}
    everything = reading.search.everywhere
    asked_for = {it.stack.tool for it in entries} | {
        it.tool for it in everything if it.id in needed - by_id.keys()
    }
    for found in everything:
        seen = found.seen
        if found.is_stack and (found.tool, found.path, seen.name) in named:
            continue
        result.ids.append(found.id)
        if config.ignores(found.id):
            continue
        is_asked_for = found.tool in asked_for or not reading.lists_stacks
        wrong = result.problems if is_asked_for else result.warnings
        if not found.is_stack:
            (result.remarks if seen.harmless else wrong).append(
                Problem(seen.file, seen.line, "", seen.problem)
            )
        elif found.id in by_id:
            result.warnings += _hidden(reading, found, by_id[found.id])
        else:
            origin: Origin = (
                "entry" if found.id in needed else "found" if is_asked_for else "unasked"
            )
            stack = Stack(
                found.id,
                found.path,
                found.tool,
                name=seen.name,
                drift_enabled=config.drift,
                origin=origin,
            )
            result.stacks.append(stack)
            adapter = find(found.tool)
            for it in adapter.check_files(stack, root) if adapter else ():
                wrong.append(Problem(it.file or seen.file, it.line, "", it.problem))
    if reading.search.gave_up:
        said = f"holds more than {MOST:,} directories, and the others were not searched: give their stacks an entry"
        result.warnings.append(Problem(".", 0, "", said))
    return result


def _hidden(reading: Reading, found: Found, index: int) -> tuple[Problem, ...]:
    at = ("stacks", index)
    said = (
        f"has the id `{printable(found.id)}` of the {found.tool} stack in {printable(found.seen.file)}, which gets "
        "no row: to have both, give this entry another `name` or `id`"
    )
    return to_problems([Finding(reading.position(at), at, said)], reading.file)
