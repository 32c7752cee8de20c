"""A preview of many small stacks against one bare ``kubectl diff`` for each, as many at a time.

    python benchmarks/scan.py [--stacks 300] [--namespaces 1 300] [--rounds 1] [--minor 1.34] [--against DIR]

It makes its own cluster. Each stack is three ConfigMaps, and every tenth stack is changed. With ``--against`` the other
side is the preview of another checkout.
"""

import argparse
import json
import os
from dataclasses import replace
from pathlib import Path

import stage
from timing import compare


def main() -> None:
    """Make a cluster, spread the stacks over namespaces, and compare."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--stacks", type=int, default=300)
    parser.add_argument("--namespaces", type=int, nargs="+", default=[1, 300])
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--minor", default="1.34")
    parser.add_argument("--against", type=Path)
    asked = parser.parse_args()
    with stage.opened(asked.minor) as made:
        made.configure(asked.stacks, namespace=None)
        # xargs exits with 123 where a diff finds differences.
        each = f"ls -d s*/ | xargs -n 1 -P {min(8, len(os.sched_getaffinity(0)))} kubectl diff --server-side -f"
        other = replace(made.diff(), argv=["sh", "-c", each], codes=(0, 123))
        if asked.against:
            environment = {**made.environment, "PYTHONPATH": str(asked.against.resolve())}
            other = replace(made.preview(environment=environment), name="the other checkout")
        for namespaces in asked.namespaces:
            _put_out(made, asked.stacks, namespaces)
            compare(f"{asked.stacks} stacks in {namespaces} namespaces", made.preview(), other, asked.rounds)


def _put_out(made: stage.Stage, stacks: int, namespaces: int) -> None:
    def stack(number: int, value: str) -> str:
        where = {"namespace": f"n{namespaces}-{number % namespaces}"}
        shape = {"apiVersion": "v1", "kind": "ConfigMap", "data": {"k": value}}
        return "".join(
            f"---\n{json.dumps({**shape, 'metadata': {'name': f's{number}-{it}', **where}})}\n" for it in "abc"
        )

    for number in range(namespaces):
        made.cluster.api.post("/api/v1/namespaces", {"metadata": {"name": f"n{namespaces}-{number}"}})
    (made.root / "all.yaml").write_text("".join(stack(number, "1") for number in range(stacks)))
    made.run("kubectl", "apply", "--server-side", "-f", "all.yaml")
    for number in range(stacks):
        made.write(stack(number, "1" if number % 10 else "2"), number)


if __name__ == "__main__":
    main()
