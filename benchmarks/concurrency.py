"""A preview with no option set against bare ``kubectl diff``, on API servers that are near and far.

    python benchmarks/concurrency.py [--objects 60] [--rounds 3] [--milliseconds 0 30 100] [--minor 1.34]

It makes its own cluster, and puts a proxy before it that holds back each byte for half a round trip. Every object is
changed. The Deployments are in one namespace, where they are read as a list, and then spread over ten, where they are
read by name. Aim: at most 0.5 of bare kubectl at 30 ms, and 0.3 at 100 ms.
"""

import argparse
import statistics
from dataclasses import replace

import stage
from latency import farther
from sets import DEPLOYMENT
from timing import in_turn

NAMESPACES = 10


def main() -> None:
    """Make a cluster, move it away, and compare."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--objects", type=int, default=60)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--milliseconds", type=float, nargs="+", default=[0, 30, 100])
    parser.add_argument("--minor", default="1.34")
    asked = parser.parse_args()
    with stage.opened(asked.minor) as made:
        for number in range(NAMESPACES):
            made.cluster.api.post("/api/v1/namespaces", {"metadata": {"name": f"n{number}"}})
        made.configure(namespace=None)
        for title, namespaces in (("one namespace", 1), (f"{NAMESPACES} namespaces", NAMESPACES)):
            made.write(_spread(asked.objects, "1", namespaces))
            made.run("kubectl", "apply", "--server-side", "-f", "s0/all.yaml")
            made.write(_spread(asked.objects, "2", namespaces))
            for milliseconds in asked.milliseconds:
                _compare(f"{asked.objects} objects in {title}, {milliseconds:g} ms", made, milliseconds, asked.rounds)


def _spread(objects: int, tag: str, namespaces: int) -> str:
    texts = (DEPLOYMENT.format(number=number, tag=tag) for number in range(objects))
    return "---\n".join(
        text.replace("metadata:\n", f"metadata:\n  namespace: n{number % namespaces}\n", 1)
        for number, text in enumerate(texts)
    )


def _compare(title: str, made: stage.Stage, milliseconds: float, rounds: int) -> None:
    with farther(made.cluster.kubeconfig, milliseconds, made.root.parent / "farther") as kubeconfig:
        environment = {**made.environment, "KUBECONFIG": str(kubeconfig)} if milliseconds else made.environment
        bare = made.diff(environment=environment)
        bare = replace(bare, argv=[word for word in bare.argv if not word.startswith("--namespace")])
        pairs = in_turn(made.preview(environment=environment), bare, rounds)
    mine, other = (statistics.median(taken.wall for taken in side) for side in zip(*pairs, strict=True))
    ratio = statistics.median(ours.wall / theirs.wall for ours, theirs in pairs)
    print(f"{title}: preview {mine:.2f} s, kubectl diff {other:.2f} s, ratio {ratio:.2f}", flush=True)


if __name__ == "__main__":
    main()
