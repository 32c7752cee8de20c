"""Every workflow that comes from us: our own, the examples, and the forms that ``init`` writes."""

import re
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from sluiceway.adapters.registry import BUILT_IN
from sluiceway.commands.init.workflow_text import job_steps, workflow_text
from tests.github_actions.action import ROOT

_RUNTIMES = ("bun", "dotnet", "go", "java", "nodejs", "python", "yaml")
"""Of Pulumi's programs, each of which has steps of its own."""
_JOB = re.compile(r"^  # [\w-]+:\n(?:  #.*\n)+", re.MULTILINE)
_STEP = re.compile(r"^( +)# - (?:uses|name|run): .*\n(?:\1#   .*\n)*", re.MULTILINE)


def commented_in(text: str, *, steps: bool = False) -> str:
    """Return a workflow with the jobs that are commented out put in, and with ``steps`` such steps too."""
    for block in (_JOB, _STEP) if steps else (_JOB,):
        text = block.sub(lambda found: re.sub(r"^( *)# ?", r"\1", found[0], flags=re.MULTILINE), text)
    return text


@cache
def workflows() -> dict[str, str]:
    """Return each by a name; one with something commented out also with that put in."""
    files = [
        *ROOT.glob(".github/workflows/*"),
        *ROOT.glob("examples/*/.github/workflows/*"),
        *ROOT.glob("examples/*/*github*.yml"),
    ]
    found = {path.relative_to(ROOT).as_posix(): path.read_text(encoding="utf-8") for path in sorted(files)}
    with TemporaryDirectory() as top:
        for runtime in _RUNTIMES:
            Path(top, runtime).mkdir()
            Path(top, runtime, "Pulumi.yaml").write_text(f"name: app\nruntime: {runtime}\n", encoding="utf-8")
        for name, tools in {**{tool: [tool] for tool in BUILT_IN}, "all tools": BUILT_IN, "another": ["a"]}.items():
            found[f"init with {name}"] = workflow_text(steps=job_steps(Path(top), dict.fromkeys(tools, _RUNTIMES)))
    found["init with sops"] = workflow_text(with_sops=True)
    found["init with odd names"] = workflow_text("a_b/c.d@e/f", "größe+1.0", 'a "b"/${{ c }}: #d\u2028')
    whole = {f"{name}, commented in": commented_in(text, steps=True) for name, text in found.items()}
    return found | {name: text for name, text in whole.items() if text not in found.values()}
