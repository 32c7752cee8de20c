"""Which files count when the whole project does, in real git checkouts."""

import os
import subprocess

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.pulumi.project.project_file import read_project
from sluiceway.adapters.pulumi.seal.source_files import FileCollector
from sluiceway.model.stacks import Stack
from sluiceway.processes import ProcessRunner

STRAY = ("app/report.json", "app/kubeconfig", "app/coverage/prettify.js", "app/venv/pyvenv.cfg", "app/venv/site.py")
OF_OTHERS = (
    *("app/Pulumi.dev.yaml", "app/Pulumi.prod.yaml", "app/nested/Pulumi.yaml", "app/nested/main.py"),
    *("app/chart/values.yaml", "app/state/.pulumi/stacks/dev.json", "api/main.py", "README.md"),
)


def collect(root, runtime, tracked, untracked=(), *, git=True, config=(), inputs=()):  # noqa: PLR0913
    """Write a checkout, and return the files that count. A file is a name, or a name and its content."""

    def write(files):
        for name, content in ((file, "") if isinstance(file, str) else file for file in files):
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(content)

    write([("app/Pulumi.yaml", f"name: app\nruntime: {runtime}"), *OF_OTHERS, *tracked])
    for words in (("init", "--quiet"), ("add", ".")) if git else ():
        subprocess.run(("git", *words), cwd=root, env={"PATH": os.environ["PATH"]}, check=True)  # noqa: S607
    write([*STRAY, *untracked])
    with ProcessRunner(environment={"PATH": os.environ["PATH"]}, relay=print, shown=print) as runner:
        stack, chart = Stack("app:dev", "app", "pulumi", name="dev", inputs=inputs), Stack("c", "app/chart", "helm")
        collector = FileCollector(Workplace(stack, root, runner, root, neighbours=(chart,)), read_project(root / "app"))
        collector.add_project(config)
        return collector.result()


def names(root, files):
    return {os.path.relpath(file, root) for file in files}


def test_tracked_files_are_covered_except_state_other_stacks_and_job_output(tmp_path):
    tracked = {"app/bin/__main__.py", "app/lib/roles.py", "app/vendor/a.txt", "app/README.md"}
    program = ("app/bin/__main__.py", 'item("api")\npulumi.export("kubeconfig", "/bin/sh")\nx = f"{name}.json"')

    result = collect(tmp_path, "python\nmain: bin/", [*tracked, program], ["app/new.py"])

    assert names(tmp_path, result.files) == {*tracked, "app/new.py"}
    assert names(tmp_path, result.untracked) == {"app/new.py"}
    assert names(tmp_path, result.yaml_programs) == {"app/Pulumi.yaml"}


NAMED = [
    ("python", "__main__.py", 'open("role.txt")', "app/role.txt"),
    ("python", "__main__.py", "# it's\nname = 'don\\'t', '../shared/my role.txt'", "shared/my role.txt"),
    ("python", "__main__.py", 'open(f"{stack}.json")', "app/dev.json"),
    ("python", "__main__.py", 'open(stack + ".json")', "app/dev.json"),
    ("python", "__main__.py", 'open(f"{HERE}/data/{name}.txt")', "app/data/any.txt"),
    ("python", "__main__.py", 'os.listdir("policies")', "app/policies/deep/one"),
    ("python", "__main__.py", 'glob("policies/**/*.json")', "app/policies/a/b/c.json"),
    ("python", "__main__.py", 'Path(__file__).parents[1] / "shared" / "role"', "shared/role"),
    ("python", "__main__.py", 'run("""\nbash scripts/run.sh --now\n""")', "app/scripts/run.sh"),
    ("python", "__main__.py", 'sys.path.append("..")\nimport os, shared.roles', "shared/roles.py"),
    ("python", "__main__.py", "from build import roles", "app/build/roles.py"),
    ("python", "requirements.txt", "-e ../library", "library/roles.py"),
    ("nodejs", "index.ts", 'import { role } from "./lib/roles.js";', "app/lib/roles.ts"),
    ("nodejs", "index.ts", "const roles = require('../shared');", "shared/index.js"),
    ("nodejs", "index.ts", "fs.readFileSync(__dirname + `/data/${name}.txt`)", "app/data/any.txt"),
    ("go", "main.go", 'os.ReadFile(fmt.Sprintf("role-%s.txt", name))', "app/role-any.txt"),
    ("dotnet", "App.csproj", '<ProjectReference Include="..\\Lib\\Lib.csproj" />', "Lib/Roles.cs"),
    ("yaml", "Main.yaml", "variables: {a: {fn::readFile: role}}", "app/role"),
    ("yaml", "Main.yaml", "variables: {a: {fn::readFile: '${b}'}, b: role}", "app/role"),
    ("yaml", "Main.yaml", "variables: {a: {fn::fileArchive: '${pulumi.cwd}/../site'}}", "site/index.html"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("runtime", "source", "code", "named"), NAMED)
@pytest.mark.parametrize("git", [True, False])
def test_file_named_in_the_code_is_covered_even_if_untracked(tmp_path, runtime, source, code, named, git):  # noqa: PLR0913, PLR0917
    untracked = [named, "Lib/obj/Generated.cs"]

    counted = names(tmp_path, collect(tmp_path, runtime, [(f"app/{source}", code)], untracked, git=git).files)

    could_be_read = {"app/report.json"} if ".json" in code and not git else set()
    assert named in counted
    assert counted <= {named, f"app/{source}", *could_be_read}


def test_names_are_followed_through_files_outside_the_project(tmp_path):
    manifest = ("app/package.json", '{"dependencies": {"shared": "file:../shared"}}')
    tracked = [manifest, ("shared/a.ts", 'import "../other/b"'), ("other/b.ts", 'readFile("../data/role.txt")')]

    assert "data/role.txt" in names(tmp_path, collect(tmp_path, "nodejs", tracked, ["data/role.txt"]).files)


@pytest.mark.slow
def test_config_values_inputs_local_plugins_and_linked_directories_are_covered(tmp_path):
    (tmp_path / "app").mkdir()
    (tmp_path / "app/linked").symlink_to("../elsewhere")
    runtime = "yaml\nplugins: {providers: [{name: own, path: ../plugin}]}"
    tracked = ["elsewhere/a.txt", "plugin/main.go", "lib/a.txt", "lib/b.md"]

    result = collect(tmp_path, runtime, tracked, ["app/role"], config=["role", "coverage"], inputs=("lib/*.txt",))

    assert names(tmp_path, result.files) == {"app/linked", "app/role", *tracked[:3]}


def test_file_named_only_by_a_provider_a_test_or_a_write_is_not_covered(tmp_path):
    provider = "{type: 'pulumi:providers:kubernetes', properties: {kubeconfig: {fn::readFile: ./kubeconfig}}}"
    tracked = [("app/jest.config.js", 'out: "./report.json"'), ("app/a.js", 'open("report.json", "w")')]

    result = collect(tmp_path, f"nodejs\nresources: {{cluster: {provider}}}", tracked)

    assert names(tmp_path, result.files) == {"app/jest.config.js", "app/a.js"}


def test_without_git_sources_and_manifests_are_covered(tmp_path):
    files = {"app/__main__.py", "app/build/a.py", "app/vendor/b.py", "app/requirements.txt"}

    result = collect(tmp_path, "python", [*files, "app/README.md"], git=False)

    assert (names(tmp_path, result.files), result.untracked) == (files, set())


def test_odd_names_and_loops_of_links_are_no_error(tmp_path):
    (tmp_path / "app").mkdir()
    (tmp_path / "app/loop").symlink_to("loop")
    (tmp_path / "app/here").symlink_to(".")
    os.mkfifo(tmp_path / "app/pipe.py")
    code = (
        f'open("{"a" * 999}", "/{"b" * 999}", "a\0b/c", "loop/x", "loop", "here/here/", "pipe.py", "/", "{"../" * 99}")'
    )

    assert collect(tmp_path, "python", [("app/__main__.py", code)]).digest()
