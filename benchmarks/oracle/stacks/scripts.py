"""Scripts outside of a stack's directory, and the ways in which a provisioner or hook starts them."""

from typing import NamedTuple

from benchmarks.oracle.stacks.base import BYSTANDER, Code, Stack
from benchmarks.oracle.world import Run

CALLS = ("by path", "in its directory", "as a module", "through a script", "in another stack")


class Command(NamedTuple):
    """Words to run in a directory. A path that starts with ``TOP`` leads from the top of the repo."""

    directory: str
    words: tuple[str, ...]


class Script:
    """A script that notes each of its runs, with its version and the word that it was given."""

    def __init__(self, stack: Stack, name: str) -> None:
        self._stack, self._name = stack, name
        self._call = stack.stage.chance.choice(CALLS)
        stack.traits.append(f"script {self._call}")
        stack.code |= {"script": stack.stage.marker(), "word": stack.stage.marker()}
        self._directory = "tools"
        if self._call == "in another stack":
            # The documented limit: only a script names this one, so it needs `inputs`.
            self._directory = f"stacks/{BYSTANDER}/scripts"
            stack.inputs.append(f"{self._directory}/**")
        elif stack.has_trait("inputs", 0.3):
            stack.inputs.append("tools/**")

    def command(self) -> Command:
        stack = self._stack
        if self._call == "by path":
            return Command("", ("sh", f"TOP/tools/migrate_{stack.name}.sh"))
        if self._call == "in its directory":
            return Command("TOP/tools", ("sh", f"migrate_{stack.name}.sh"))
        if self._call == "as a module":
            return Command("TOP", ("python3", "-m", f"tools.migrate_{stack.name}"))
        return Command(f"TOP/{stack.path}", ("sh", "run.sh"))

    def files(self, code: Code) -> dict[str, str]:
        stack = self._stack
        line = f"{stack.name} {self._name} {code['script']}"
        if self._call == "as a module":
            program = f'import os, sys\nprint("{line}", sys.argv[1], file=open(os.environ["RUNS"], "a"), flush=True)\n'
            return {f"tools/migrate_{stack.name}.py": program}
        files = {f"{self._directory}/migrate_{stack.name}.sh": f'echo "{line} $1" >> "$RUNS"\n'}
        if self._call in ("through a script", "in another stack"):
            files[f"{stack.path}/run.sh"] = (
                f'step=migrate\ncd ../..\ncd {self._directory}\nsh "${{step}}_{stack.name}.sh" "$1"\n'
            )
        return files


def read_runs(stack: Stack) -> tuple[Run, ...]:
    file = stack.stage.runs_file
    lines = [line.split() for line in file.read_text("utf-8").splitlines()] if file.exists() else []
    return tuple(Run(name, tuple(words)) for stack_name, name, *words in lines if stack_name == stack.name)
