"""Start-up of commands that reach no cluster, against a bare typer program and ``python -c pass``.

    python benchmarks/startup.py [--rounds 15] [--stacks 300]

``check`` reads that many stacks. Aim: each in no more than a bare typer program takes for its ``--help``, ``--version``
in half of that. Bytecode is kept for both sides, as for installed packages. Then ``check`` reads one entry that
expands to that many stacks, and to ten times as many. Aim: a ratio of at most 12.
"""

import argparse
import json
import sys
import tempfile
from pathlib import Path

from stage import product
from timing import Run, compare

TYPER = """import typer
app = typer.Typer()
@app.command()
def one(): pass
@app.command()
def two(): pass
app()
"""


def main() -> None:
    """Compare each command with the bare interpreter, and ``--version`` with a bare typer program."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=15)
    parser.add_argument("--stacks", type=int, default=300)
    asked = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        root = Path(scratch)
        environment = product(root)
        _write(root, asked.stacks)

        def run(name: str, *arguments: str) -> Run:
            return Run(name, [sys.executable, *arguments], environment, root)

        nothing, typer = run("python -c pass", "-c", "pass"), run("a typer program --help", "bare.py", "--help")
        for words in ("--version", "--help", "check"):
            ours = run(f"sluiceway {words}", "-m", "sluiceway", words)
            compare(words, ours, typer, asked.rounds)
        compare("--version", run("sluiceway --version", "-m", "sluiceway", "--version"), nothing, asked.rounds)

        check = [sys.executable, "-m", "sluiceway", "check"]
        for layout in ("directories", "targets"):
            small, large = (
                Run(f"{count} stacks", check, environment, root / f"{layout}{count}")
                for count in (asked.stacks, 10 * asked.stacks)
            )
            _write_expanded(small.cwd, asked.stacks, layout)
            _write_expanded(large.cwd, 10 * asked.stacks, layout)
            compare(f"check of one entry with many {layout}", large, small, asked.rounds)


def _write_expanded(root: Path, stacks: int, layout: str) -> None:
    """Write charts on three targets, or one root module on as many targets as there are stacks."""
    entry: dict[str, object]
    if layout == "directories":
        target_count = 3
        files = {f"charts/c{number}/Chart.yaml": "name: c\nversion: 1.0.0\n" for number in range(stacks // 3)}
        options = {"context": "${context}", "release": "${dir}", "namespace": "shop", "chart": "./"}
        entry = {"path": "charts/*", "tool": "helm", "options": options}
    else:
        target_count = stacks
        files = {"infra/main.tf": 'terraform {\n  backend "local" {}\n}\n'}
        entry = {"path": "infra", "tool": "opentofu", "options": {"workspace": "${target}"}}

    targets = {f"t{number}": {"vars": {"context": f"c{number}"}} for number in range(target_count)}
    files["sluiceway.yaml"] = json.dumps({"targets": targets, "stacks": [{**entry, "targets": list(targets)}]})
    for name, content in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content)


def _write(root: Path, stacks: int) -> None:
    (root / "bare.py").write_text(TYPER)
    for number in range(stacks):
        (root / f"s{number}").mkdir()
        (root / f"s{number}" / "a.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    listed = [{"path": f"s{number}", "tool": "kubectl"} for number in range(stacks)]
    (root / "sluiceway.yaml").write_text(json.dumps({"stacks": listed}))


if __name__ == "__main__":
    main()
