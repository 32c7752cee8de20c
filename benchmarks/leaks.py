"""Puts canaries into every kind of value, and searches every output for them and for commands to GitHub Actions.

    python benchmarks/leaks.py [--minor 1.37] [--tool kubectl] [--only values] [--all]

The part ``values`` covers all four tools, with and without ``--values``. The other parts cover what kubectl and Helm
quote when they fail. It starts its own cluster. ``--all`` runs every format with each of ``--verbose``, ``--quiet`` and
neither; without it these take turns. Helm is left out if its diff plugin is missing.

The table says how many canaries were found on each surface, in how many texts. Values that a surface shows by design
(docs/secrets.md) are counted apart. Each finding goes to stderr, and makes the exit code 1.
"""

import argparse
import itertools
import json
import os
import re
import secrets
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from pathlib import Path

from canaries import COMMANDS, Canary, hostile_lines, obeyed
from leak_scenes import Helm, Kubectl, policies
from leak_table import Table
from value_scenes import HelmScene, KubectlScene, OpenTofuScene, PulumiScene
from value_search import FORMATS, search_values

from recorder import tools
from recorder.clusters.local import LocalCluster
from tests.live import helm_repo
from tests.live.helm_repo import HelmRepo
from tests.live.opentofu.repo import NoCluster, TofuRepo
from tests.live.pulumi.repo import PulumiRepo
from tests.live.repo import Repo, documents
from tests.live.server import Server
from tests.recorded import CLIENTS, HELMS

LIMIT = 180
"""Seconds that one command may take."""

IN_PRIVATE = 2
"""How many names lead from the base to what is in a private directory."""

VALUE_SCENES = {scene.tool: scene for scene in (KubectlScene, HelmScene, OpenTofuScene, PulumiScene)}
FAILURE_SCENES = {scene.tool: scene for scene in (Kubectl, Helm)}
TOOLS = tuple(VALUE_SCENES)
PARTS = ("values", "bugs", "core", "commands", "everything")

FLAGS = ((), ("--verbose",), ("--quiet",))
GITHUB = {False: {}, True: {"GITHUB_ACTIONS": "true"}}


class Watch(threading.Thread):
    """Looks at the temporary directory and at the tools' processes, again and again, while a command runs."""

    def __init__(self, repo: Repo) -> None:
        super().__init__(daemon=True)
        self._repo = repo
        self._over = threading.Event()
        self.open: set[str] = set()
        self.files: dict[str, str] = {}
        self.arguments: set[str] = set()
        self.environments: set[str] = set()

    def run(self) -> None:
        """Look until it is over."""
        while not self._over.wait(0.02):
            with suppress(OSError):  # a directory that goes while it is looked through
                for path in self._repo.left():
                    self._look_at(path)
            for process in _list_descendants():
                self._look_into(process)

    def end(self) -> None:
        """Stop looking."""
        self._over.set()
        self.join()

    def _look_at(self, path: Path) -> None:
        try:
            mode = path.lstat().st_mode & 0o777
        except OSError:
            return
        base, *inside = path.relative_to(self._repo.temporary).parts
        name = re.sub(r"\d{2,}", "N", "/".join(inside[1:2]))
        # What a tool writes for itself keeps the tool's own mode: nobody gets to it through a directory of ours.
        closed = path.is_dir() or name.endswith((".yaml", ".yml", "lock"))
        if base != f"sluiceway-{os.geteuid()}" or (mode & 0o077 and closed and not inside[2:]):
            self.open.add(f"{path.name} {mode:o}")
        if len(inside) == IN_PRIVATE:
            self.files[name] = f"{mode:04o}"

    def _look_into(self, process: Path) -> None:
        try:
            environment = (process / "environ").read_bytes()
            if str(self._repo.machine).encode() in environment:
                self.arguments.add((process / "cmdline").read_bytes().decode(errors="replace"))
                self.environments.add(environment.decode(errors="replace"))
        except OSError:
            return


def _list_descendants() -> list[Path]:
    """Return the directory in ``/proc`` of each process that this one has started, directly or not."""
    children = defaultdict(list)
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has ended
            parent = (process / "stat").read_bytes().rpartition(b")")[2].split()[1]
            children[parent.decode()].append(process)

    descendants = children.pop(str(os.getpid()), [])
    for process in descendants:
        descendants += children.pop(process.name, [])
    return descendants


@dataclass
class Search:
    """One scene, and the table that it fills."""

    scene: Kubectl
    table: Table
    kept: dict[str, str] = field(default_factory=dict)
    """The mode of each file that was seen in a private directory."""

    def look(self, name: str, text: str, *, design: str = "") -> None:
        """Search a text. ``design`` is ``values`` if those outside Secrets may be in it, and ``all`` if all may."""

        def is_allowed(canary: Canary) -> bool:
            return design == "all" or (design == "values" and self.scene.rule(canary) == "not in reports")

        self.table.look(name, text, self.scene.flock, is_allowed)

    def run(self, *arguments: str, surface: str, design: str = "", github: bool = False) -> tuple[str, str, int]:
        """Run a command of the product, and look at all that it leaves."""
        repo, tool = self.scene.repo, self.scene.tool
        watch = Watch(repo)
        watch.start()
        summary = repo.machine / "summary.md"
        summary.write_text("")
        job = {**GITHUB[github], **({"GITHUB_STEP_SUMMARY": str(summary)} if github else {})}
        try:
            with repo.start(*arguments, **job) as process:
                out, err = process.communicate(timeout=LIMIT)
        finally:
            watch.end()
        if written := summary.read_text():
            self.look(f"{tool}: a GitHub job's summary", written)
        self.look(f"{tool}: `{surface}`, stdout", out, design=design)
        self.look(f"{tool}: `{surface}`, the job log", err, design="values")
        self._look_at(watch)
        left = [str(path) for path in repo.left()]
        self.look(f"{tool}: temporary directory, after", "\n".join(left))
        if left or watch.open:
            print(f"LEFT {left} OPEN {sorted(watch.open)}", file=sys.stderr)
        if "Traceback" in err or "internal error" in (out + err).lower():
            print(f"BROKEN {arguments}: {err[-2000:]}", file=sys.stderr)
        return out, err, process.returncode

    def _look_at(self, watch: Watch) -> None:
        tool = self.scene.tool
        self.look(f"{tool}: arguments of every process, while it runs", "\n".join(watch.arguments))
        environments = "\n".join(watch.environments)
        self.look(f"{tool}: environment of the tools (`envFile`)", environments, design="all")
        self.table.count(f"{tool}: temporary directory, others may enter or it is not ours", sorted(watch.open))
        self.kept |= watch.files

    def begin(self) -> None:
        """Put out what is good, for the first time."""
        self.scene.write(0)
        self._deploy((), github=False)

    def everything(self, *, thorough: bool) -> None:
        """Run every command in every way."""
        for number, (format_, github) in enumerate(itertools.product(FORMATS, (False, True))):
            for flags in FLAGS if thorough else FLAGS[number % 3 : number % 3 + 1]:
                started = time.monotonic()
                self._round((f"--format={format_}", *flags), github=github)
                print(
                    f"{self.scene.tool} {format_} {flags} {github} {time.monotonic() - started:.0f} s", file=sys.stderr
                )

    def _round(self, options: tuple[str, ...], *, github: bool) -> None:
        self.scene.write(1 - self.scene.side)
        self.scene.drift()
        # JUnit XML has no form for the list of stacks.
        for command in ("check", *(["stacks"] if options[0] != "--format=junit" else []), "preview", "drift"):
            self.run(command, *options, surface=command, github=github)
        for stack in ("app", "late", self.scene.bad[0], self.scene.bad[-1]):
            self.run("diff", stack, *options[1:], surface="diff", design="values", github=github)
        self._deploy(options, github=github)
        if self.scene.tool == "kubectl":
            self._without_a_tool(options, github=github)

    def _without_a_tool(self, options: tuple[str, ...], *, github: bool) -> None:
        for arguments in (("schema",), ("schema", "output")):
            self.run(*arguments, surface="schema", github=github)
        for act in ("preview", "drift", "diff", "deploy"):
            self.run("demo", act, *options[1:], surface="demo", github=github)

    def _deploy(self, options: tuple[str, ...], *, github: bool) -> None:
        out, err, _ = self.run("drift", "--format=json", surface="drift")
        rows = {row["stack"]: row.get("hash", "0" * 16) for row in json.loads(out)["stacks"]}
        failed = [row["stack"] for row in json.loads(out)["stacks"] if row["state"] == "preview-failed"]
        if set(failed) & set(self.scene.good):
            print(f"FAILED {failed}\n{err}", file=sys.stderr)
        hashes = [f"--hash={stack}={digest}" for stack, digest in rows.items()]
        self.run("deploy", *rows, *hashes, "--repair-drift", *options, surface="deploy", github=github)

    def home(self) -> None:
        """Look at what the tools keep in the home directory."""
        text = "\n".join(
            path.read_bytes().decode(errors="replace") for path in self.scene.repo.home.rglob("*") if path.is_file()
        )
        self.look(f"{self.scene.tool}: caches in the home directory, after", text)

    def bugs(self) -> None:
        """Let each place in the adapter fail with every canary in the text of its exception."""
        self.scene.write(1 - self.scene.side)
        held = self.scene.repo.root / "app"
        canaries = "\n".join(path.read_text() for path in held.rglob("*") if path.is_file())
        (self.scene.repo.machine / "held").write_text(canaries)
        for command, places in BUGS[self.scene.tool].items():
            for place in places:
                self._bug(command, place)

    def _bug(self, command: str, place: str) -> None:
        repo = self.scene.repo
        file = str(repo.machine / "held")
        more = ("--hash=" + "0" * 16,) if command == "deploy" else ()
        with repo.start(file, place, command, "app", *more, "--verbose", python=("-c", BROKEN)) as process:
            out, err = process.communicate(timeout=LIMIT)
        if "RuntimeError" not in err + out or process.returncode != 1:
            print(f"NO BUG {command} {place}: {process.returncode} {err[-500:]}", file=sys.stderr)
        surface = f"{self.scene.tool}: a bug in our code, its traceback with `--verbose`"
        self.look(surface, out + err)

    def commands(self) -> None:
        """Let the tool print every workflow command there is, and name objects so."""
        repo = self.scene.repo
        self.scene.name_as_commands()
        hostile = repo.write("hostile.txt", "\n".join(hostile_lines()) + "\n")
        repo.hook(f'cat "{hostile}" >&2')
        try:
            for format_, flags in zip(FORMATS, itertools.cycle(FLAGS)):
                hashes = [f"--hash={stack}={'0' * 16}" for stack in self.scene.good]
                for command in (["check"], ["stacks"], ["drift"], ["deploy", *self.scene.good, *hashes]):
                    if (command, format_) == (["stacks"], "junit"):
                        continue
                    self._commanded((*command, f"--format={format_}", *flags))
                if format_ == "text":
                    self._commanded(("diff", "app", *flags))
        finally:
            repo.hook("")
            self.scene.arrange()
            self.scene.write(self.scene.side)

    def _commanded(self, arguments: Sequence[str]) -> None:
        with self.scene.repo.start(*arguments, **GITHUB[True]) as process:
            out, err = process.communicate(timeout=LIMIT)
        if process.returncode not in (0, 1):
            print(f"NOT RUN {arguments}: {err}", file=sys.stderr)
        for stream, text in (("stdout", out), ("the job log", err)):
            lines = [line for line in obeyed(text) if not _is_ours(line)]
            tried = sum(text.lower().count(name) for name in COMMANDS)
            self.table.count(f"{self.scene.tool}: workflow commands in {stream} of a GitHub job", lines, tried)


def _is_ours(line: str) -> bool:
    return line.startswith(
        ("::error::", "::warning::", "::notice::", "::error file=", "::warning file=", "::stop-commands::")
    )


BROKEN = """
import importlib, pathlib, runpy, sys
text, place = pathlib.Path(sys.argv.pop(1)).read_text(), sys.argv.pop(1)
def broken(*given, **named):
    try:
        raise ValueError(text, given, named)
    except ValueError as error:
        raise RuntimeError(text) from error
module, _, name = place.partition(':')
owner = importlib.import_module(module)
*path, name = name.split('.')
for part in path:
    owner = getattr(owner, part)
setattr(owner, name, broken)
runpy.run_module('sluiceway', run_name='__main__', alter_sys=True)
"""

_SHARED = (
    "sluiceway.job_log.masking:Masker.add",
    "sluiceway.processes.streams:StdoutBuffer.feed",
    "sluiceway.runs.preview:diff_hash",
    "sluiceway.processes.temp_dirs:_remove",
    "sluiceway.commands.reporting:report",
)
_K, _H = "sluiceway.adapters.kubectl", "sluiceway.adapters.helm"
BUGS = {
    "kubectl": {
        "preview": (
            *_SHARED, f"{_K}.manifests.rendering:secret_values", f"{_K}.cluster.diffing:parse_diff",
            f"{_K}.cluster.live_objects:parse_objects", f"{_K}.preview.preview:pair_manifests",
            f"{_K}.preview.changes:_build_change",
            f"{_K}.cluster.client:Kubectl.mask_secrets",
        ),
        "drift": (f"{_K}.ownership.drift:find_claims", f"{_K}.ownership.drift:find_edited_drift"),
        "deploy": (f"{_K}.preview.preview:_save_plan", f"{_K}.private_files:PrivateFiles.write"),
        "diff": (f"{_K}.tool_diff:_show_set", f"{_K}.tool_diff:read_and_mask"),
    },
    "helm": {
        "preview": (
            *_SHARED, f"{_H}.preview.readings:_with_render", f"{_H}.preview.readings:compare",
            f"{_H}.preview.row:merge_changes",
            f"{_H}.client:find_secret_values", f"{_H}.client:find_values_to_mask", f"{_H}.client:parse_manifests",
        ),
        "drift": (f"{_H}.drift:_read_diffs", f"{_H}.drift:find_drift", f"{_H}.diff_plugin.three_way:_index_by_address"),
        "deploy": (f"{_H}.preview.row:HelmPlan",),
        "diff": (f"{_H}.tool_diff:_mask_both_sides",),
    },
}  # fmt: skip


def core(search: Search) -> None:
    """Let it crash in the middle of a preview where the shell allows core files, and look at what that leaves."""
    scene, repo = search.scene, search.scene.repo
    scene.write(1 - scene.side)
    repo.hook('case "$1" in diff|template) kill -ABRT $PPID; sleep 1;; esac')
    shell = ["/bin/sh", "-c", f'ulimit -c unlimited; exec "{sys.executable}" -m sluiceway preview app']
    ended = subprocess.run(shell, cwd=repo.root, env=repo.environment, capture_output=True, check=False, timeout=LIMIT)
    repo.hook("")
    if ended.returncode != -signal.SIGABRT:
        print(f"NO CRASH {ended.returncode}", file=sys.stderr)
    name = f"{scene.tool}: core file of a crash, where the shell allows one"
    search.table.count(name, [])
    for file in (path for path in repo.root.rglob("core*") if path.is_file()):
        search.look(name, file.read_bytes().decode(errors="replace"))
        file.unlink()
    left = "\n".join(path.read_text(errors="replace") for path in repo.left() if path.is_file())
    search.look(f"{scene.tool}: private directory after a SIGABRT or SIGKILL", left, design="all")
    with repo.start("preview", "app", "--format=json") as process:
        process.communicate(timeout=LIMIT)
    search.table.count(f"{scene.tool}: private directory after the next run", list(map(str, repo.left())))


def main() -> int:
    """Search, and print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minor", choices=CLIENTS, default="1.37")
    parser.add_argument("--tool", choices=TOOLS, nargs="+", default=TOOLS)
    parser.add_argument("--only", choices=PARTS, nargs="+", default=PARTS)
    parser.add_argument("--all", action="store_true")
    options = parser.parse_args()

    table = Table()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    try:
        with ExitStack() as resources:
            scratch = Path(resources.enter_context(tempfile.TemporaryDirectory()))
            cluster = None
            if set(options.tool) & set(FAILURE_SCENES):
                cluster = resources.enter_context(LocalCluster(options.minor, nodes=1))
            for tool in options.tool:
                _search_tool(tool, cluster, scratch / tool, table, options)
    finally:  # an interrupted run prints what it has
        print("\n".join(table.rows()))
    return int(table.findings > 0)


def _search_tool(
    tool: str, cluster: LocalCluster | None, scratch: Path, table: Table, options: argparse.Namespace
) -> None:
    if tool == "helm" and (missing := helm_repo.missing()):
        print(f"The rows of Helm are left out: {missing}")
        return
    if "values" in options.only:
        search_values(VALUE_SCENES[tool](_make_repo(tool, cluster, scratch / "values")), table)
    if tool in FAILURE_SCENES and set(options.only) != {"values"}:
        repo = _make_repo(tool, cluster, scratch / "failures")
        repo.by_hand("apply", "--server-side", "-f-", content=documents(*policies()))
        time.sleep(2)  # until the API server enforces the policies
        _search_failures(Search(FAILURE_SCENES[tool](repo), table), options)


def _make_repo(tool: str, cluster: LocalCluster | None, scratch: Path) -> Repo:
    root, home = scratch / "repo", scratch / "home"
    home.mkdir(parents=True)
    if cluster is None or tool not in FAILURE_SCENES:
        repo_type = TofuRepo if tool == "opentofu" else PulumiRepo
        return repo_type(NoCluster(), None, Path(), root, "", home)

    server = Server(cluster)
    namespace = f"leaks-{tool}-{secrets.token_hex(2)}"
    server.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    machine = (cluster, server, tools.need("kubectl", CLIENTS[cluster.minor]).path, root, namespace, home)
    if tool == "kubectl":
        return Repo(*machine)
    helm = tools.need("helm", HELMS[cluster.minor]).path
    return HelmRepo(*machine, helm=helm, plugins=helm_repo.plugin_directory())


def _search_failures(search: Search, options: argparse.Namespace) -> None:
    parts: dict[str, Callable[[], None]] = {
        "bugs": search.bugs,
        "core": lambda: core(search),
        "commands": search.commands,
        "everything": lambda: search.everything(thorough=options.all),
    }
    search.begin()
    for name, part in parts.items():
        if name in options.only:
            part()
    search.home()
    print(f"{search.scene.tool}, in a private directory while it runs: {search.kept}", file=sys.stderr)


if __name__ == "__main__":
    sys.exit(main())
