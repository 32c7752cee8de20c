"""Holds approvals against what deploys really write, in stories where the code and the world move in between.

    python -m benchmarks.oracle [TOOL ...] [--seeds 1-500] [--results FILE] [--source DIR] [--keep DIR]

A story deploys one or two random stacks, changes their code, and previews in one clone. Then something happens, and
the report is deployed in another clone. The world is read before and after, without Sluiceway. A violation is:

- a write that the approved row lacks, or with other old or new values than were approved;
- a script that ran in another version, or with other words, than the approved ones;
- a stack that was not deployed although nothing happened that matters to it.

After a stack has moved, its code is deployed without an approval. If that does just what the approved row showed, the
stack moved without need.

A seed always gives the same story. Seeds that the file of --results has are not played again, and without a TOOL that
file is only summed up. The exit code is 1 if there is a violation. It needs git and the tools
(``sluiceway-recorder tools --install``), and makes its own cluster.
"""

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

from benchmarks.oracle import results
from benchmarks.oracle.product import Product
from benchmarks.oracle.story import play
from benchmarks.oracle.toolboxes import STACK_CLASSES, open_toolbox

ROOT = Path(__file__).resolve().parents[2]


def main() -> int:
    arguments = parse_arguments()
    stories = results.load(arguments.results) if arguments.results else []
    for tool in arguments.tools:
        played_seeds = {story.seed for story in stories if story.tool == tool}
        seeds = [seed for seed in arguments.seeds if seed not in played_seeds]
        if seeds:
            stories += play_seeds(tool, seeds, arguments)

    if arguments.tools:
        stories = [story for story in stories if story.tool in arguments.tools and story.seed in arguments.seeds]
    print(results.summarize(stories))
    return 0 if all(story.is_sound for story in stories) else 1


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tools", nargs="*", metavar="TOOL", help=", ".join(STACK_CLASSES))
    parser.add_argument("--seeds", type=parse_seeds, default="1-10", help="such as 7, 1-500 or 3,8,20-25")
    parser.add_argument("--results", type=Path, metavar="FILE", help="gets a line of JSON for each story")
    parser.add_argument("--source", type=Path, default=ROOT, metavar="DIR", help="the source tree of Sluiceway to run")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="gets the clones, reports and log of each story")
    arguments = parser.parse_args()
    if unknown_tools := set(arguments.tools) - STACK_CLASSES.keys():
        parser.error(f"no such tool: {', '.join(sorted(unknown_tools))}")
    if not arguments.tools and not arguments.results:
        parser.error("name a tool to play, or --results to sum up")
    return arguments


def parse_seeds(text: str) -> list[int]:
    seeds: list[int] = []
    for part in text.split(","):
        first, _, last = part.partition("-")
        seeds += range(int(first), int(last or first) + 1)
    return seeds


def play_seeds(tool: str, seeds: list[int], arguments: argparse.Namespace) -> list[results.StoryResult]:
    stories = []
    with (
        tempfile.TemporaryDirectory(prefix="oracle-") as scratch,
        Product(arguments.source.resolve()) as product,
        open_toolbox(tool, Path(scratch), product) as toolbox,
    ):
        for seed in seeds:
            directory = Path(scratch, f"{tool}-{seed}")
            story = play(toolbox, STACK_CLASSES[tool], seed, directory)
            stories.append(story)
            print(story.describe(), file=sys.stderr, flush=True)
            if arguments.results:
                results.append(arguments.results, story)
            if arguments.keep:
                shutil.rmtree(arguments.keep / directory.name, ignore_errors=True)
                shutil.copytree(directory, arguments.keep / directory.name, symlinks=True)
            shutil.rmtree(directory)
    return stories


if __name__ == "__main__":
    sys.exit(main())
