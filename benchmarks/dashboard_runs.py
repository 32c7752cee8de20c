"""Random runs of the dashboard over the stand-in of GitHub: people, pushes, races, faults, jobs that die.

    python benchmarks/dashboard_runs.py --runs 1000
    python benchmarks/dashboard_runs.py --seed 4711        # one again, telling what happens

No stack may be deployed without a tick of an allowed person on exactly that hash, none twice for one tick; no tick may
be lost; every deployment record must get a result; and in the end each row must show what is. Exits with 1 and the
seeds of the runs in which that did not hold.
"""

import argparse
import sys
import time
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from tests.dashboard.random_runs import RandomRun  # noqa: E402 - the root has to be known first


def played(seed: int, steps: int) -> tuple[list[str], RandomRun]:
    """Play one run and return what must not be."""
    with TemporaryDirectory() as directory:
        run = RandomRun(seed, Path(directory))
        return run.play(steps), run


def main() -> int:
    """Play them all."""
    asked = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    asked.add_argument("--runs", type=int, default=1000)
    asked.add_argument("--first", type=int, default=1, help="the first seed")
    asked.add_argument("--steps", type=int, default=40, help="what happens in one run")
    asked.add_argument("--seed", type=int, help="only this one, telling what happens")
    given = asked.parse_args()
    if given.seed is not None:
        found, run = played(given.seed, given.steps)
        print("\n".join([*run.told, "", *(found or ["Nothing is wrong."])]))
        return bool(found)
    return _many(range(given.first, given.first + given.runs), given.steps)


def _many(seeds: range, steps: int) -> int:
    failed, totals, faults, started = [], Counter[str](), Counter[str](), time.monotonic()
    for done, seed in enumerate(seeds, 1):
        found, run = played(seed, steps)
        totals.update(ticks=len(run.ticks), deploys=len(run.world.cluster.deploys))
        totals.update(records=len(run.server.state.deployments), requests=len(run.server.exchanges))
        faults.update(fault for _, fault in run.server.faults.happened)
        if found:
            failed.append(seed)
            print(f"seed {seed}: {'; '.join(found)}", flush=True)
        if done % 50 == 0:
            print(f"{done} runs, {len(failed)} failed, {time.monotonic() - started:.0f} s", flush=True)
    print(", ".join(f"{count} {what}" for what, count in totals.items()), f"and {faults.total()} faults:")
    print("\n".join(f"  {count:5} {fault}" for fault, count in faults.most_common()))
    print(f"{len(seeds)} runs, seeds {seeds[0]} to {seeds[-1]}, failed: {failed or 'none'}")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main())
