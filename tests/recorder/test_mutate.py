"""``sluiceway-recorder mutate``, on the example of another package's adapter with a module of known weaknesses."""

import ast
import json
import os
import shutil
import signal
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest

from recorder.mutation.bugs import find_bugs, find_converters, sample
from recorder.mutation.children import Died, limit_time, run_in_children
from recorder.mutation.sources import Source, Sources
from recorder.mutation.usage import Usage
from sluiceway.adapters.registry import BUILT_IN, find_adapter
from tests.recorder.copies import ROOT, edit
from tests.test_adapter_example import EXAMPLE, METADATA, files, register

RULES = '''\
"""A comment says what becomes of the bugs in its line."""
from functools import cache

IS_ON = True  # caught
UNUSED = True  # missed


@cache
def is_ready():
    return True  # caught


def check(name):
    if name is None:  # both
        return False  # unreached
    return is_ready() if IS_ON else None  # both


def for_init():
    return True
'''


@pytest.fixture(scope="module")
def package(tmp_path_factory):
    home = tmp_path_factory.mktemp("mutate") / "package"
    shutil.copytree(EXAMPLE, home, ignore=shutil.ignore_patterns("__pycache__"))
    register(METADATA["project"], home.parent / "site")
    (home / "filesync_adapter/rules.py").write_text(RULES)
    adapter = home / "filesync_adapter/adapter.py"
    edit(adapter, "\nimport json", "\nfrom filesync_adapter import rules\nimport json")
    propose = "    def propose(self, root):\n        return rules.for_init()\n\n"
    preview = "    def preview(self, place, *, keep=False):\n        assert rules.check(place)\n"
    edit(
        adapter,
        "    def preview(",
        f"{propose}{preview}        return self._checked(place, keep=keep)\n\n    def _checked(",
    )
    return home


def mutate(home, *words):
    path = os.pathsep.join(map(str, [ROOT, home, home.parent / "site"]))
    return subprocess.run(
        [sys.executable, "-B", "-m", "recorder", "mutate", *words],
        cwd=home,
        env={"PATH": "", "PYTHONPATH": path},
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def test_every_bug_has_its_file_line_and_outcome_and_no_file_changes(package):
    before = files(package)
    done = mutate(package, "filesync_adapter/rules.py", "--all", "--format=json", "--fail-under=75")

    assert done.returncode == 1, done.stderr
    bugs = json.loads(done.stdout)["bugs"]
    assert {bug["file"] for bug in bugs} == {"filesync_adapter/rules.py"}
    assert [(bug["line"], bug["new"], bug["outcome"]) for bug in bugs] == [
        (4, "False", "caught"),
        (5, "False", "missed"),
        (10, "False", "caught"),
        (14, "False", "missed"),
        (14, "name is not None", "caught"),
        (15, "True", "unreached"),
        (16, "None", "caught"),
        (16, "is_ready()", "missed"),
    ]
    assert files(package) == before


@pytest.mark.slow
def test_the_text_reports(package):
    done = mutate(package, "filesync_adapter/rules.py:14-15", "--all")
    assert done.stdout.splitlines()[:2] == [
        "filesync_adapter/rules.py:14: missed: name is None  →  False",
        "filesync_adapter/rules.py:15: unreached: False  →  True",
    ]
    assert done.stdout.splitlines()[-1].split() == ["3", "1", "1", "1", "33.3", "total"]
    assert "     1  filesync_adapter/rules.py: 15\n" in mutate(package, "--unreached").stdout


@pytest.mark.slow
def test_replays_that_fail_already_give_no_figure(package):
    broken = shutil.copytree(package, package.with_name("broken"))
    edit(broken / "scenarios/filesync/snapshots/update/v1.0.0.txt", "PENDING", "WAITING")
    done = mutate(broken)

    assert (done.returncode, done.stdout) == (2, "")
    assert "filesync/update v1.0.0, step" in done.stderr


def spin():
    limit_time(0.05)
    while True:
        pass


def deadlock():
    limit_time(0.02)
    signal.pause()


def test_a_child_that_hangs_or_crashes_is_told_apart():
    results = dict(run_in_children([spin, deadlock, partial(os._exit, 3), lambda: "done"], jobs=2))
    assert results == {0: Died(is_timeout=True), 1: Died(is_timeout=True), 2: Died(is_timeout=False), 3: "done"}


def test_a_child_changes_only_its_own_files(tmp_path):
    file = tmp_path / "kept"
    file.write_text("kept")

    def is_refused(action):
        try:
            action()
        except PermissionError:
            return True
        return False

    actions = [
        partial(file.write_text, "lost"),
        file.unlink,
        partial(file.rename, "mine"),
        partial(shutil.rmtree, tmp_path),
        partial(subprocess.run, [sys.executable, "-V"]),
        partial(Path("own").write_text, "fine"),
    ]
    [(_, refused)] = run_in_children([lambda: list(map(is_refused, actions))], jobs=1)

    assert refused == [True] * 5 + [False]
    assert file.read_text() == "kept"


def source_of(tmp_path, text):
    (tmp_path / "module.py").write_text(text)
    return Source(tmp_path / "module.py")


@pytest.mark.parametrize(
    ("line", "changes"),
    [
        ("x = a < b", {"a <= b"}),
        ("x = a and not b", {"a or not b", "a", "not b", "b"}),
        ("x = [a for a in b if a]", {"True"}),
        ("x = any(sorted(a, key=b))", {"all(sorted(a, key=b))", "list(a)"}),
        ("x = mask(a).strip()", {"mask(a)", "a"}),
        ("x = ('a', 'b')", {"('a',)", "('b',)"}),
        ("conceal(a)", {"pass"}),
        ("x: Literal[1] = field(repr=False)", set()),
    ],
)
def test_the_bugs_of_a_line(tmp_path, line, changes):
    source = source_of(tmp_path, f"def mask(text: str) -> str: ...\n{line}\n")
    assert {bug.new_code for bug in find_bugs(source, find_converters([source]))} == changes


def test_a_gate_names_the_truth_that_makes_a_bug_matter(tmp_path):
    source = source_of(tmp_path, "if a or b:\n    x = c and d\n    y = e if f else g\n")
    gates = {
        (bug.old_code, bug.new_code): bug.gate and (ast.unparse(bug.gate.condition), bug.gate.truth)
        for bug in find_bugs(source, ())
    }

    assert gates == {
        ("a or b", "a and b"): ("a or b", None),
        ("a or b", "not (a or b)"): ("a or b", None),
        ("a or b", "False"): ("a or b", True),
        ("a or b", "a"): ("b", True),
        ("a or b", "b"): ("a", True),
        ("c and d", "c or d"): None,
        ("c and d", "c"): ("d", None),
        ("c and d", "d"): ("c", False),
        ("e if f else g", "e"): ("f", False),
        ("e if f else g", "g"): ("f", True),
    }


def test_a_sample_depends_on_its_seed_and_not_on_line_numbers(tmp_path):
    text = "".join(f"x = a{number} < b\n" for number in range(50))

    def drawn(text, seed):
        return [(bug.old_code, bug.new_code) for bug in sample(find_bugs(source_of(tmp_path, text), ()), 5, seed)]

    assert drawn(text, 1) == drawn(f"\n\n{text}", 1) != drawn(text, 2)


@pytest.mark.slow
def test_our_own_proposals_are_left_out_and_pruning_is_not():
    adapters = {tool: find_adapter(tool) for tool in BUILT_IN}
    sources = Sources(adapters)
    usage = Usage(sources.adapter_sources, adapters)
    modules = {definition.source.module.removeprefix("sluiceway.adapters.") for definition in usage.setup_only()}
    by_module = {source.module.removeprefix("sluiceway.adapters."): source for source in sources.adapter_sources}

    assert {"kubectl.proposals.overlays", "helm.chart.proposals", "opentofu.job_steps"} <= modules
    assert not [module for module in modules if ".pruning" in module or ".seal" in module]
    assert usage.tools_that_use(by_module["kubernetes.secrets"]) == {"helm", "kubectl"}
