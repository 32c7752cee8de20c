"""``sluiceway drift`` against ``sluiceway preview`` of the same stack, in turn, on a local API server.

    python benchmarks/drift.py --tool kubectl|helm [--objects 10 100] [--rounds 5] [--minor 1.34]

It makes its own cluster; ``--minor`` also chooses the helm (1.34: Helm 3, 1.37: Helm 4). What is compared is the whole
command, start-up included; the processor time counts the API server's too. Aim for kubectl: a ratio of at most 1.1.
Helm's check adds the three-way diff, since its preview compares with the stored release.
"""

import argparse
import json
from dataclasses import replace

import stage
from helm import HELMS, environment_of, write_chart
from sets import deployments
from timing import compare

_NAMESPACE = f"--namespace={stage.NAMESPACE}"


def main() -> None:
    """Deploy each set, and compare: in sync, with every object changed in the code, and with one deleted by hand."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", choices=("kubectl", "helm"), required=True)
    parser.add_argument("--objects", type=int, nargs="+", default=[10, 100])
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--minor", choices=HELMS, default="1.34")
    asked = parser.parse_args()
    with stage.opened(asked.minor) as opened:
        made = opened
        if asked.tool == "helm":
            made = replace(opened, environment=environment_of(opened.environment, asked.minor))
        for objects in sorted(asked.objects):
            _deploy(made, asked.tool, objects)
            for state, tag in (("in sync", "1"), ("changed", "2"), ("one deleted", "1")):
                _write(made, asked.tool, objects, tag)
                if state == "one deleted":
                    first = made.run("kubectl", "get", "deployments", _NAMESPACE, "--output=name").split()[0]
                    made.run("kubectl", "delete", first, _NAMESPACE)
                preview = made.preview()
                argv = ["drift" if word == "preview" else word for word in preview.argv]
                drift = replace(preview, name="sluiceway drift", argv=argv)
                (row,) = json.loads(made.run(*drift.argv))["stacks"]
                compare(f"{asked.tool}, {objects} objects, {state} (row: {row['state']})", drift, preview, asked.rounds)


def _deploy(made: stage.Stage, tool: str, objects: int) -> None:
    if tool == "kubectl":
        made.put_out(objects)
        return
    options = {"release": "bench", "namespace": stage.NAMESPACE, "chart": "./chart"}
    stacks = [{"path": "s0", "tool": "helm", "options": options}]
    (made.root / "sluiceway.yaml").write_text(json.dumps({"stacks": stacks}))
    _write(made, tool, objects, "1")
    made.run("helm", "upgrade", "--install", "bench", "s0/chart", _NAMESPACE)


def _write(made: stage.Stage, tool: str, objects: int, tag: str) -> None:
    if tool == "kubectl":
        made.write(deployments(objects, tag))
    else:
        write_chart(made.root / "s0", objects, tag)


if __name__ == "__main__":
    main()
