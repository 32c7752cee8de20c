"""What came of each story, as lines of JSON in a file, and the table that sums them up."""

import json
from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

_COLUMNS = ("stories", "stacks", "deployed", "moved", "without need", "other", "violations", "errors", "CPU s/story")


@dataclass(frozen=True)
class Violation:
    """A broken promise. Violations are counted by ``kind``."""

    kind: str
    detail: str


@dataclass
class StackResult:
    """How the deploy of one stack ended. ``is_affected`` says that something happened that matters to it."""

    name: str
    traits: str
    outcome: str
    is_affected: bool
    moved_without_need: bool = False
    reason: str = ""
    violations: list[Violation] = field(default_factory=list)


@dataclass
class StoryResult:
    """One story. ``history`` happened before the approval, and ``events`` after it."""

    tool: str
    seed: int
    history: list[str] = field(default_factory=list)
    events: list[str] = field(default_factory=list)
    stacks: list[StackResult] = field(default_factory=list)
    error: str = ""
    cpu_seconds: float = 0.0

    @property
    def violations(self) -> list[Violation]:
        return [violation for stack in self.stacks for violation in stack.violations]

    @property
    def is_sound(self) -> bool:
        return not self.error and not self.violations

    def describe(self) -> str:
        lines = [f"{self.tool} {self.seed}: {', '.join([*self.history, 'approval', *self.events])}"]
        for stack in self.stacks:
            outcome = "moved without need" if stack.moved_without_need else stack.reason or stack.outcome
            lines.append(f"  {stack.name} ({stack.traits}): {outcome}")
            lines += [f"    VIOLATION, {violation.kind}: {violation.detail}" for violation in stack.violations]
        if self.error:
            lines.append(f"  ERROR: {self.error}")
        return "\n".join(lines)


def append(file: Path, story: StoryResult) -> None:
    with file.open("a", encoding="utf-8") as stream:
        stream.write(json.dumps(asdict(story)) + "\n")


def load(file: Path) -> list[StoryResult]:
    stories = []
    for line in file.read_text("utf-8").splitlines() if file.exists() else ():
        story = StoryResult(**json.loads(line))
        story.stacks = [StackResult(**stack) for stack in story.stacks]
        for stack in story.stacks:
            stack.violations = [Violation(**violation) for violation in stack.violations]
        stories.append(story)
    return stories


def summarize(stories: Sequence[StoryResult]) -> str:
    """Return a table with a line for each tool, and below it the seeds of all that went wrong."""
    table = [f"{'':10}" + "".join(f"  {column}" for column in _COLUMNS)]
    remarks = []
    for tool in dict.fromkeys(story.tool for story in stories):
        own_stories = sorted((story for story in stories if story.tool == tool), key=lambda story: story.seed)
        cells = zip(_count(own_stories), _COLUMNS, strict=True)
        table.append(f"{tool:10}" + "".join(f"  {cell:>{len(column)}}" for cell, column in cells))
        remarks += [f"{tool}, {remark}" for remark in _list_seeds(own_stories)]
    return "\n".join([*table, *remarks])


def _count(stories: Sequence[StoryResult]) -> tuple[int | str, ...]:
    stacks = [stack for story in stories for stack in story.stacks]
    outcomes = Counter(stack.outcome for stack in stacks)
    return (
        len(stories),
        len(stacks),
        outcomes["deployed"],
        outcomes["moved"],
        sum(stack.moved_without_need for stack in stacks),
        len(stacks) - outcomes["deployed"] - outcomes["moved"],
        sum(bool(story.violations) for story in stories),
        sum(bool(story.error) for story in stories),
        f"{sum(story.cpu_seconds for story in stories) / len(stories):.2f}",
    )


def _list_seeds(stories: Sequence[StoryResult]) -> list[str]:
    seeds_by_subject = defaultdict(list)
    for story in stories:
        subjects = {f"VIOLATION, {violation.kind}" for violation in story.violations}
        if story.error:
            subjects.add("ERROR")
        if any(stack.moved_without_need for stack in story.stacks):
            subjects.add("moved without need")
        for subject in subjects:
            seeds_by_subject[subject].append(str(story.seed))
    return [f"{subject} ({len(seeds)}): {','.join(seeds)}" for subject, seeds in sorted(seeds_by_subject.items())]
