"""Which edits of a checkout move the hash of a row that reads the same."""

import os
import subprocess
from dataclasses import replace

import pytest

from sluiceway.adapters.pulumi.output.properties import SIGNATURE, UNKNOWN
from tests.adapters.pulumi.stand_in import create, export, plan_of, state, step

NO_STATE = '{"deployment": {}}'


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def track_all(root):
    for arguments in (("init", "--quiet", "--template="), ("add", ".")):
        subprocess.run(("git", *arguments), cwd=root, env={"PATH": os.environ["PATH"]}, check=True)  # noqa: S607


def moves(pulumi, name, steps, before="a: 1", after="a: 2"):
    hashes = set()
    for text in (before, after):
        write(pulumi.world.root, {name: text})
        hashes.add(pulumi.row(*steps).hash)
    return len(hashes) == 2


UNTRACKED = [
    ("python", "__main__.py", "", "app/lib/roles.py", True),
    ("python", "__main__.py", "", "app/build/roles.py", True),
    ("python", "__main__.py", 'open("role.txt")', "app/role.txt", True),
    ("python", "__main__.py", "Path('../shared/my role').read_text()", "shared/my role", True),
    ("python", "__main__.py", 'sys.path.append("..")\nimport shared.roles', "shared/roles.py", True),
    ("python", "__main__.py", 'open(f"{stack}.json")', "app/dev.json", True),
    ("python", "__main__.py", 'open(f"{stack}.json")', "app/report.json", False),
    ("python", "__main__.py", 'open(f"{HERE}/data/{name}.txt")', "app/data/any.txt", True),
    ("python", "__main__.py", 'os.listdir("policies")', "app/policies/deep/one", True),
    ("python", "__main__.py", 'glob("policies/**/*.json")', "app/policies/a/b.json", True),
    ("yaml", "Main.yaml", "variables: {a: {fn::readFile: './data/${name}.txt'}}", "app/data/any.txt", True),
    ("python", "requirements.txt", "-e ../library", "library/roles.py", True),
    ("nodejs", "index.ts", 'import { role } from "./lib/roles.js";', "app/lib/roles.ts", True),
    ("nodejs", "index.ts", "fs.readFileSync(`role.txt`, 'ascii')", "app/role.txt", True),
    ("go", "main.go", 'os.ReadFile("role.txt")', "app/role.txt", True),
    ("yaml", "Main.yaml", "variables: {a: {fn::readFile: role}}", "app/role", True),
    ("yaml", "Main.yaml", "variables: {a: {fn::readFile: '${b}'}, b: role}", "app/role", True),
    ("yaml", "Main.yaml", "variables: {a: {fn::fileArchive: '${pulumi.cwd}/../site'}}", "site/a", True),
    ("yaml\nplugins: {providers: [{name: own, path: ../plugin}]}", "Main.yaml", "", "plugin/main.go", True),
    ("python", "__main__.py", 'open("report.txt", "w")', "app/report.txt", False),
    ("python", "__main__.py", 'export("kubeconfig", 1)', "app/kubeconfig", False),
    ("python", "venv/pyvenv.cfg", "", "app/venv/site.py", False),
    ("python\nx-virtualenv: ../venv", "../venv/pyvenv.cfg", "", "venv/bin/activate_this.py", False),
    ("nodejs", "index.ts", "", "app/coverage/prettify.js", False),
    ("nodejs", "index.ts", "", "app/bin/index.js", False),
    ("yaml", "Main.yaml", "resources: {a: {type: 'pulumi:providers:k', b: {fn::readFile: key}}}", "app/key", False),
]


@pytest.mark.parametrize("case", UNTRACKED, ids=lambda case: f"{case[3]} beside {case[2]}")
def test_an_untracked_file_counts_if_it_is_code_or_a_file_function_reads_it(pulumi, tmp_path, case):
    runtime, source, code, name, counts = case
    write(tmp_path, {"app/Pulumi.yaml": f"name: app\nruntime: {runtime}", f"app/{source}": code})
    track_all(tmp_path)

    assert moves(pulumi, name, [create(text=UNKNOWN)]) == counts
    assert any(note.endswith(name) for note in pulumi.row().notes) == counts


@pytest.mark.parametrize(
    ("name", "counts"),
    [
        ("app/notes.txt", True),
        ("tools/migrate.sh", True),
        ("app/Pulumi.prod.yaml", False),
        ("app/state/.pulumi/stacks/app/dev.json", False),
    ],
)
def test_tracked_files_count_except_stack_files_and_states(pulumi, tmp_path, name, counts):
    write(tmp_path, {name: ""})
    track_all(tmp_path)

    assert moves(pulumi, name, [create(text=UNKNOWN)]) == counts
    assert not moves(pulumi, name, [create(text="known")])


@pytest.mark.parametrize("value", ["lambda", {SIGNATURE: "archive", "path": "."}])
def test_a_source_file_counts_in_a_directory_that_is_uploaded(pulumi, tmp_path, value):
    track_all(tmp_path)
    pulumi.plan = plan_of(db={"code": value})

    assert moves(pulumi, "app/lambda/handler.py", [create(code=value)])
    assert pulumi.row().effects == ()


def test_inputs_count_although_the_plan_states_all(pulumi):
    pulumi.stack = replace(pulumi.stack, inputs=("lib/**",))

    assert moves(pulumi, "lib/roles.txt", [create(text="known")])


@pytest.mark.parametrize("op", ["create", "delete"])
def test_the_words_of_a_command_count_from_its_directory(pulumi, tmp_path, op):
    track_all(tmp_path)
    inputs = {"dir": "../tools", op: f"sh run.sh {tmp_path}/by-this-checkout"}
    command = state(inputs=inputs, urn="urn:pulumi:dev::app::command:local:Command::run")
    steps = [step(op, command) if op == "delete" else step(op, None, command)]

    assert moves(pulumi, "tools/run.sh", steps)
    assert moves(pulumi, "by-this-checkout", steps) == (op == "create")


@pytest.mark.parametrize("has_git", [True, False])
@pytest.mark.parametrize(
    ("name", "before", "after", "counts"),
    [
        ("app/__main__.py", "size = 10", "size = 2000", True),
        ("app/__main__.py", "size = 10\n", "size = 10\r\n", False),
        ("app/Pulumi.yaml", "{name: app, runtime: python}", "{name: app, runtime: python, main: a}", True),
        ("app/Pulumi.yaml", "{name: app, runtime: python}", "runtime: python # a comment\nname: app", False),
        ("app/Pulumi.dev.yaml", "{encryptionsalt: x, config: {a: 1}}", "{encryptionsalt: x, config: {a: 2}}", True),
        ("app/Pulumi.dev.yaml", "{encryptionsalt: x, config: {a: 1}}", "config: {a: 1}\nencryptionsalt: y", False),
    ],
)
def test_a_first_deploy_covers_its_code(pulumi, tmp_path, has_git, name, before, after, counts):  # noqa: PLR0913, PLR0917
    pulumi.answers["stack"] = NO_STATE
    write(tmp_path, {name: before})
    if has_git:
        track_all(tmp_path)

    assert moves(pulumi, name, [create(text=UNKNOWN)], before, after) == counts
    assert pulumi.row().notes == ("shelf:index:Item db: some values are known only when deployed",)


def test_an_approval_without_a_key_holds_once_there_is_one(pulumi, tmp_path):
    write(tmp_path, {"app/__main__.py": "os.environ['SIZE']"})
    pulumi.answers["stack"] = NO_STATE
    row = pulumi.row(create(text=UNKNOWN))
    pulumi.answers |= {"stack": export(), "up": pulumi.answers["preview"]}

    assert "does not cover values from environment variables" in row.notes[-1]
    assert pulumi.deploy(row.hash).outcome == "deployed"


def test_odd_names_and_loops_of_links_are_no_error(pulumi, tmp_path):
    (tmp_path / "app/loop").symlink_to("loop")
    (tmp_path / "app/here").symlink_to(".")
    os.mkfifo(tmp_path / "app/pipe.py")
    names = ["a" * 255, "/" + "b" * 999, "a\0b/c", "loop/x", "loop", "here/here/", "pipe.py", "/", "../" * 80]
    write(tmp_path, {"app/__main__.py": "\n".join(f'open("{name}")' for name in names)})

    assert pulumi.row(create(text=UNKNOWN, tags=names)).hash
