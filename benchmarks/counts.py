"""How many kubectl processes a preview, a drift check, a deploy and a scan start, and how many requests they make.

    python benchmarks/counts.py [--objects 3 60] [--stacks 40] [--minor 1.34]

It makes its own cluster. Every Deployment is changed, and with ``prune`` one more is deleted. Requests for the list of
kinds and for OpenAPI documents are not counted: kubectl keeps those answers on disk.
"""

import argparse
import json
import os
import shutil
from collections import Counter
from dataclasses import dataclass, replace
from typing import Any

import stage
from sets import deployments

from tests.live.proxy import Proxy


@dataclass(frozen=True)
class Counting:
    """Runs the product with a kubectl that notes each start, through a proxy that notes each request."""

    made: stage.Stage
    proxy: Proxy

    def run(self, title: str, *arguments: str) -> Any:
        """Run a command, print its counts if it has a ``title``, and return its first row."""
        starts = self.made.root.parent / "starts"
        starts.write_text("")
        self.proxy.begin()
        rows = json.loads(self.made.run(*self.made.preview().argv[:3], *arguments, "--format=json", "--quiet"))
        processes, requests = Counter(starts.read_text().split()), Counter(it.command for it in self.proxy.seen)
        if title:
            print(f"{title}: {_summed(processes, 'processes')}; {_summed(requests, 'requests')}", flush=True)
        return rows["stacks"][0]


def _summed(counts: Counter[str], what: str) -> str:
    return f"{counts.total()} {what} ({', '.join(f'{count} {verb}' for verb, count in sorted(counts.items()))})"


def main() -> None:
    """Make a cluster, and count."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--objects", type=int, nargs="+", default=[3, 60])
    parser.add_argument("--stacks", type=int, default=40)
    parser.add_argument("--minor", default="1.34")
    asked = parser.parse_args()
    with stage.opened(asked.minor) as opened, Proxy(opened.cluster) as proxy:
        counting = Counting(_noting(opened, proxy), proxy)
        for prune in (False, True):
            for objects in asked.objects:
                _one_stack(counting, objects, prune=prune)
        counting.made.configure(asked.stacks)
        for number in range(asked.stacks):
            counting.made.write(deployments(3, "1").replace("web-", f"s{number}-"), number)
        counting.run(f"{asked.stacks} stacks of 3 new objects, preview", "preview")


def _noting(made: stage.Stage, proxy: Proxy) -> stage.Stage:
    scratch, path = made.root.parent, made.environment["PATH"]
    script = f'#!/bin/sh\necho "$1" >> "{scratch}/starts"\nexec "{shutil.which("kubectl", path=path)}" "$@"\n'
    (scratch / "kubectl").write_text(script)
    (scratch / "kubectl").chmod(0o755)
    more = {"PATH": f"{scratch}{os.pathsep}{path}", "KUBECONFIG": str(proxy.kubeconfig(scratch / "proxied"))}
    return replace(made, environment={**made.environment, **more})


def _one_stack(counting: Counting, objects: int, *, prune: bool) -> None:
    made, title = counting.made, f"{objects} objects{' with prune' if prune else ''}"
    made.configure(prune=prune)
    made.write(deployments(objects + prune, "1"))
    counting.run("", "deploy", "s0", f"--hash={counting.run('', 'preview')['hash']}")
    made.write(deployments(objects, "2"))
    row = counting.run(f"{title}, preview", "preview")
    counting.run(f"{title}, drift", "drift")
    counting.run(f"{title}, deploy", "deploy", "s0", f"--hash={row['hash']}")


if __name__ == "__main__":
    main()
