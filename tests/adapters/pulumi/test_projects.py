import os
from random import Random

import pytest

from sluiceway.adapters.pulumi.project import discovery, external_paths, project_file
from sluiceway.model.stacks import Stack
from tests.fakes import pulumi_project, write_files
from tests.strategies import HOSTILE


def seen(root, path="."):
    return [(it.file, it.problem) if it.problem else it.name for it in discovery.find_stacks(path, root)]


def told(root, name="dev"):
    return [(it.file, it.line, it.problem) for it in discovery.check_stack(Stack("id", ".", "pulumi", name=name), root)]


def test_each_stack_file_is_a_stack_and_nothing_else_is(tmp_path):
    others = ("Pulumi.dev.yaml.example", "pulumi.low.yaml", "PulumiPolicy.yaml", "Pulumi..yaml", "Pulumi.dir.yaml/x")
    write_files(tmp_path, pulumi_project(".", "dev", "eu.prod", "-x_1", "a" * 100) | dict.fromkeys(others, ""))
    os.mkfifo(tmp_path / "Pulumi.pipe.yaml")
    assert seen(tmp_path) == ["-x_1", "a" * 100, "dev", "eu.prod"]


def test_the_settings_of_pulumi_deployments_are_no_stack(tmp_path):
    write_files(tmp_path, pulumi_project(".", "dev", "to.deploy") | {"Pulumi.dev.deploy.yaml": "settings: {}\n"})
    assert seen(tmp_path) == ["dev", "to.deploy"]


@pytest.mark.parametrize("name", ["a" * 101, "my stack", "é", "a\nb", "${STACK}"])
def test_a_name_that_pulumi_refuses_is_no_stack(tmp_path, name):
    write_files(tmp_path, pulumi_project(".", name))
    ((file, problem),) = seen(tmp_path)
    assert (file, "1 to 100 letters" in problem) == (f"Pulumi.{name}.yaml", True)


def test_first_project_file_decides_the_extension(tmp_path):
    write_files(
        tmp_path, pulumi_project(".", "dev", "prod") | {"Pulumi.json": '{"name": "a"}', "Pulumi.dev.json": "{}"}
    )
    said = "is not read by Pulumi, which uses the extension of Pulumi.json and reads"
    assert seen(tmp_path) == [
        "dev",
        ("Pulumi.dev.yaml", f"{said} Pulumi.dev.json: remove it"),
        ("Pulumi.prod.yaml", f"{said} Pulumi.prod.json: rename it"),
    ]


@pytest.mark.parametrize(
    "more",
    [
        "stackConfigDir: cfg",
        "stackConfigDir: ./x/../cfg/",
        "stackConfigDir: /cfg",
        "config: cfg",
        "x: &x {stackConfigDir: cfg}\n<<: *x",
    ],
)
def test_stack_files_are_read_from_stack_config_dir(tmp_path, more):
    write_files(tmp_path, pulumi_project(".", "beside", more=more) | {"cfg/Pulumi.dev.yaml": ""})
    assert (seen(tmp_path), told(tmp_path)) == (["dev"], [])


def test_nothing_outside_of_the_checkout_is_a_stack(tmp_path):
    write_files(tmp_path, pulumi_project("other", "dev") | pulumi_project("repo/a", more="stackConfigDir: ../../other"))
    write_files(tmp_path, pulumi_project("repo/b") | {"repo/c/Pulumi.dev.yaml": ""})
    (tmp_path / "repo/b/Pulumi.dev.yaml").symlink_to(tmp_path / "other/Pulumi.dev.yaml")
    (tmp_path / "repo/c/Pulumi.yaml").symlink_to(tmp_path / "other/Pulumi.yaml")
    files = [file for path in "abc" for file, _ in seen(tmp_path / "repo", path)]
    assert files == ["a/Pulumi.yaml", "b/Pulumi.dev.yaml", "c/Pulumi.yaml"]
    (tmp_path / ".git").mkdir()
    assert [seen(tmp_path / "repo", path) for path in "abc"] == [["dev"]] * 3


@pytest.mark.parametrize(
    ("file", "content"),
    [
        ("Pulumi.yaml", b"\xef\xbb\xbfname: a\r\nruntime: {name: go}\r\n"),
        ("Pulumi.yaml", "name: a\nruntime: go\n".encode("utf-16")),
        ("Pulumi.yml", b"name: 12\nruntime: go\nat: 2020-13-45\nx: !Ref y\n---\n[never read"),
        ("Pulumi.json", b'\xef\xbb\xbf{\r\n\t"name": "a", "runtime": "go"}'),
    ],
)
def test_project_file_is_read_in_any_encoding(tmp_path, file, content):
    write_files(tmp_path, {file: content})
    project = project_file.read_project(tmp_path)
    assert (project.error, project.runtime) == (None, "go")


@pytest.mark.parametrize(
    ("file", "content", "line", "problem"),
    [
        ("yaml", "", 0, "expected a mapping with a `name`"),
        ("yaml", "runtime: go\nname:\n", 0, "has no `name`: give it one"),
        ("yaml", "name: a\nx: [CANARY\n", 2, "is not YAML: a `[` without its `]`, or a missing comma"),
        ("yaml", "\nname: {{ CANARY }}\n", 2, "is not YAML: a template placeholder: fill it in first, or put it"),
        ("yaml", "name: a\nx: " + "[" * 101, 2, "is nested more than 100 levels deep: flatten it"),
        ("yaml", "#" * (project_file.MAX_FILE_BYTES + 1), 0, "is larger than 4 MiB, and is not read: split it"),
        ("json", '{\n"name": CANARY}', 2, "is not valid JSON: fix it"),
        ("json", "[" * 100_000, 0, "is not JSON in UTF-8, or is nested too deeply: fix it"),
    ],
    ids=range(8),
)
def test_a_broken_project_file_is_named_and_never_quoted(tmp_path, file, content, line, problem):
    write_files(tmp_path, {f"Pulumi.{file}": content, f"Pulumi.dev.{file}": ""})
    ((named, at, said),) = told(tmp_path)
    assert (named, at, said[: len(problem)], "CANARY" in said) == (f"Pulumi.{file}", line, problem, False)


def test_unknown_stack_name_lists_the_existing_stacks(tmp_path):
    assert told(tmp_path) == [(None, 0, ". has no Pulumi.yaml: name the directory of a project")]
    write_files(tmp_path, pulumi_project(".", "dev", "prod"))
    assert [told(tmp_path, name)[0][2] for name in (None, "qa")] == [
        "is required: the name of Pulumi's stack. The project has: dev, prod",
        "there is no Pulumi.qa.yaml: correct the name, or commit that file. The project has: dev, prod",
    ]


def test_external_paths_in_the_project_file_are_inputs(tmp_path):
    more = """\
main: ../src/main.py
stackConfigDir: ../config
plugins:
  providers: [{name: a, path: ../provider}, {name: b, path: ./bin}, {name: c, path: /opt/c}, odd]
  analyzers: [{name: d, path: ../../above}]
packages: {aws: aws@7.0.0, own: ../own, other: {source: ../other}}
"""
    write_files(tmp_path, pulumi_project("infra", more=more) | {"src/main.py": ""})
    globs = external_paths.find_external_globs(Stack("id", "infra", "pulumi", name="dev"), tmp_path)
    assert [glob for glob in globs if not glob.endswith("/**")] == [
        *("../above", "config/Pulumi.dev.yaml", "other", "own", "provider", "src", "src/main.py")
    ]
    assert {"src/**", "provider/**", "own/**"} <= set(globs)


def test_broken_link_among_the_sources_is_skipped(tmp_path):
    write_files(tmp_path, pulumi_project("infra") | {"infra/main.py": "open('../data.txt')", "data.txt": ""})
    (tmp_path / "infra/gone.py").symlink_to("nowhere")
    assert external_paths.find_external_globs(Stack("id", "infra", "pulumi", name="dev"), tmp_path)[0] == "data.txt"


def project_texts(random):
    keys = ("name", "main", "stackConfigDir", "config", "runtime", "plugins", "packages", "options", "<<")
    values = (*HOSTILE, '"a\\0b"', "../..", "x" * 5000, "[a]", "{providers: [{path: [1]}]}", "{a: {source: .}}", "~")
    return "name: a\n" + "".join(f"{key}: {random.choice(values)}\n" for key in random.sample(keys, 2))


@pytest.mark.parametrize("count", [60, pytest.param(3000, marks=pytest.mark.slow)])
def test_arbitrary_project_files_do_not_raise(tmp_path, count):
    root = tmp_path / "a" / "b"  # else `main: ../..` reads the files of all other tests
    for seed in range(count):
        holds(root, project_texts(Random(seed)))  # noqa: S311 - no secret


def holds(tmp_path, value):
    write_files(tmp_path, {"Pulumi.yaml": value.encode("utf-8", "surrogatepass"), "Pulumi.dev.yaml": ""})
    stack = Stack("id", ".", "pulumi", name="dev")
    assert discovery.find_stacks(".", tmp_path)
    assert all(it.problem for it in discovery.check_stack(stack, tmp_path))
    assert all(glob.startswith("..") for glob in external_paths.find_external_globs(stack, tmp_path))
