"""Random runs of the dashboard over the stand-in of GitHub: people, pushes, races, faults, jobs that die, an attacker.

    python benchmarks/dashboard_runs.py --runs 1000
    python benchmarks/dashboard_runs.py --seed 4711        # one again, telling what happens
    python benchmarks/dashboard_runs.py --ticks 20         # no random run: the requests that so many ticks take

No stack may be deployed without a tick on exactly that hash and on a true text, by a person whom the default branch
allows at that moment; none twice for one tick, and none from older code than the branch had at the tick. Without a
tick, only the first attempt of a push's run may deploy, from the newest code, what the default branch's rule allows.
No tick may be lost; every deployment record must get a result; and in the end each row must show what is. Exits with
1 and the seeds of the runs in which that did not hold.
"""

import argparse
import sys
import time
from collections import Counter
from http import HTTPStatus
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from tests.dashboard.github.standin import GitHubServer, InProcess  # noqa: E402 - the root has to be known first
from tests.dashboard.random_runs import RandomRun  # noqa: E402
from tests.dashboard.world import Cluster, Outcome, World  # noqa: E402

KINDS = {"no tick", "no rule", "replay", "false row", "old rules", "old code"}
"""How the invariants name a deploy that must not have been."""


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
    asked.add_argument("--ticks", type=int, help="count the requests of so many ticks, deployed by a matrix")
    given = asked.parse_args()
    if given.ticks:
        with TemporaryDirectory() as directory:
            return _requests(given.ticks, Path(directory))
    if given.seed is not None:
        found, run = played(given.seed, given.steps)
        print("\n".join([*run.log, "", *(found or ["Nothing is wrong."])]))
        return bool(found)
    return _many(range(given.first, given.first + given.runs), given.steps)


def _requests(ticks: int, directory: Path) -> int:
    """Tick all stacks at once, with the limit of a job's own token, and say what came of it."""
    server, names = GitHubServer(), [f"stack-{number}" for number in range(ticks)]
    world = World(directory / "repo", server, Cluster(names))
    world.first_scan(*names)
    server.person("ada").edit(1, world.dashboard.body.replace("- [ ] **", "- [x] **"))
    server.limit = server.remaining = 1000

    def job(command: str, **options: int) -> Outcome:
        world.github = InProcess(server).client()
        return world.command(command, "issues", world.edited(), **options)

    with world.workflow("issues"):
        resolved = job("resolve")
        applied = [job("apply", deployment=go["deployment"]) for go in resolved.result["matrix"]]
        red = sum(one.code != 0 for one in (resolved, *applied, job("settle")))
    paid = [one.operation for one in server.exchanges if one.status != HTTPStatus.NOT_MODIFIED]
    graphql = sum(name.startswith("graphql") for name in paid)
    print(f"{len(applied)} deploys, {red} red jobs, {len(paid) - graphql} REST and {graphql} GraphQL requests")
    return bool(red)


def _many(seeds: range, steps: int) -> int:
    failed, totals, faults, started = [], Counter[str](), Counter[str](), time.monotonic()
    kinds = Counter[str]()
    for done, seed in enumerate(seeds, 1):
        found, run = played(seed, steps)
        totals.update(ticks=len(run.people.ticks), deploys=len(run.world.cluster.deploys))
        totals.update(records=len(run.server.state.deployments), requests=len(run.server.exchanges))
        faults.update(fault for _, fault in run.server.faults.happened)
        totals.update(attacks=run.attacker.moves)
        totals["deploys by rule"] += sum(
            bool(record.payload.get("rule")) and record.own[-1].state == "success"
            for record in run.server.state.deployments
            if record.own
        )
        kinds.update({problem.partition(":")[0] for problem in found} & KINDS)
        if found:
            failed.append(seed)
            print(f"seed {seed}: {'; '.join(found)}", flush=True)
        if done % 50 == 0:
            print(f"{done} runs, {len(failed)} failed, {time.monotonic() - started:.0f} s", flush=True)
    print(", ".join(f"{count} {what}" for what, count in totals.items()), f"and {faults.total()} faults:")
    print("\n".join(f"  {count:5} {fault}" for fault, count in faults.most_common()))
    print("Runs with a forbidden deploy:", ", ".join(f"{kinds[kind]} {kind}" for kind in sorted(KINDS)))
    print(f"{len(seeds)} runs, seeds {seeds[0]} to {seeds[-1]}, failed: {failed or 'none'}")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main())
