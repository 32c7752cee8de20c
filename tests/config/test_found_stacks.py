"""Stacks that are found without an entry, with Pulumi's as the example."""

import pytest

from sluiceway.config import search
from sluiceway.config.discovery import Discovered, discover
from tests.fakes import pulumi_project, write_files

WEB = {"web/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"}


@pytest.fixture
def repo(tmp_path):
    write_files(tmp_path, pulumi_project("infra", "dev", "prod") | WEB)

    def result(text=None, files=None, wanted=()):
        write_files(tmp_path, {**(files or {}), **({} if text is None else {"sluiceway.yaml": text})})
        return discover(tmp_path, wanted=wanted)

    return result


def origins(result):
    assert isinstance(result, Discovered), result
    return {stack.id: stack.origin for stack in result.stacks}


def problem_lines(problems):
    return [f"{item.file}:{item.line} {item.key}: {item.problem}" for item in problems]


def test_repo_needs_no_config_file(repo):
    result = repo(files=pulumi_project(".", "top") | pulumi_project(".deploy", "a"))
    assert [(item.id, item.path, item.name, item.tool) for item in result.stacks] == [
        (".:top", ".", "top", "pulumi"),
        (".deploy:a", ".deploy", "a", "pulumi"),
        ("infra:dev", "infra", "dev", "pulumi"),
        ("infra:prod", "infra", "prod", "pulumi"),
    ]
    assert (result.config.file, result.warnings, result.remarks) == (None, (), ())


@pytest.mark.parametrize(
    ("text", "dev", "prod"),
    [
        ("drift: {enabled: true}", "found", "found"),
        ("stacks: []", "unasked", "unasked"),
        ("stacks: [{path: web, tool: kubectl}]", "unasked", "unasked"),
        ("stacks: [{path: infra, name: dev}]", "entry", "found"),
        ("stacks: [{path: infra/, name: dev, tool: pulumi}]", "entry", "found"),
        ("stacks: [{path: web, tool: kubectl, dependsOn: ['infra:dev']}]", "entry", "found"),
    ],
)
def test_origin_says_whether_a_stack_was_requested(repo, text, dev, prod):
    result = origins(repo(text))
    assert (result["infra:dev"], result["infra:prod"]) == (dev, prod)


def test_entry_adds_settings_to_a_found_stack(repo):
    entry = "{path: infra, name: prod, id: live, dependsOn: ['infra:dev'], drift: {enabled: false}, tickers: admin}"
    result = repo(f"drift: {{enabled: true}}\nstacks: [{entry}]")
    assert [(item.id, item.tool, item.name, item.drift_enabled, item.depends_on) for item in result.stacks] == [
        ("infra:dev", "pulumi", "dev", True, ()),
        ("live", "pulumi", "prod", False, ("infra:dev",)),
    ]
    assert result.config.entry("live").tickers == "admin"
    (_, prod) = repo("stacks: [{path: infra, name: prod, tool: pulumi, options: {exactPlan: false}}]").stacks
    assert prod.options == {"exactPlan": False}


@pytest.mark.parametrize(
    ("entries", "problem"),
    [
        ("{path: infra}", ".name: is required. The stacks at this path are: dev, prod"),
        ("{path: infra, name: qa}", ".name: no stack of this name was found. The stacks at this path are: dev"),
        ("{path: infra, name: dev, options: {}}", ".options: options belong to a tool: add `tool` to this entry"),
        ("{path: infra, name: qa, tool: pulumi}", ".name: there is no infra/Pulumi.qa.yaml: correct the name"),
        ("{path: infra, name: dev, tool: pulumi, options: {x: 1}}", ".options.x: unknown key. Known here: exactPlan"),
        (
            "{path: web, name: dev}",
            ".tool: is required, because no stack was found at this path: name the tool that deploys it",
        ),
        (
            "{path: bare, name: dev}",
            ": has no `tool`, and no stack was found at its path: bare/Pulumi.yaml is a project without a stack",
        ),
        ("{path: infra, name: dev, dependsOn: ['infra:prd']}", ".dependsOn[0]: no stack has the id `infra:prd`; did y"),
        (
            "{path: web, tool: kubectl, dependsOn: ['infra:dev']}, {path: infra, name: dev, id: d}",
            ".dependsOn[0]: no stack has the id `infra:dev`",
        ),
    ],
)
def test_entry_without_a_matching_found_stack_is_a_problem(repo, entries, problem):
    (line,) = problem_lines(repo(f"stacks: [{entries}]", pulumi_project("bare")))
    assert line.startswith(f"sluiceway.yaml:1 stacks[0]{problem}")


def test_the_entry_of_another_tool_keeps_its_id(repo):
    result = repo("stacks: [{path: web, tool: kubectl, id: 'infra:dev'}]")
    assert [(item.id, item.tool) for item in result.stacks] == [("infra:dev", "kubectl"), ("infra:prod", "pulumi")]
    (warning,) = problem_lines(result.warnings)
    assert "stacks[0]: has the id `infra:dev` of the pulumi stack in infra/Pulumi.dev.yaml" in warning


def test_broken_files_are_errors_only_if_requested_and_not_ignored(repo):
    broken = {"infra/Pulumi.yaml": "name: [", "infra/Pulumi.qa.yml": ""}
    problems = repo(files=broken)
    assert [item.file for item in problems] == ["infra/Pulumi.yaml", "infra/Pulumi.qa.yml"]
    assert [item.file for item in repo("stacks: [{path: infra, name: dev}]")] == [item.file for item in problems]
    assert repo("stacks: [{path: web, tool: kubectl}]").warnings == problems
    ignoring = repo("ignore: ['infra:*']")
    assert (ignoring.stacks, ignoring.warnings) == ((), ())


def test_a_project_without_a_stack_is_a_remark_that_can_be_ignored(repo):
    result = repo(files=pulumi_project("bare") | {"template/Pulumi.yaml": "{{ x }}: ["})
    assert ([item.file for item in result.remarks], result.warnings) == (
        ["bare/Pulumi.yaml", "template/Pulumi.yaml"],
        (),
    )
    result = repo("ignore: ['bare:*', 'templ*']")
    assert (result.remarks, result.warnings) == ((), ())


@pytest.mark.parametrize("glob", ["infra", "infra/**"])
def test_ignoring_a_directory_suggests_the_right_glob(repo, glob):
    assert problem_lines(repo(f"ignore: ['{glob}']").warnings) == [
        "sluiceway.yaml:1 ignore[0]: matches no stack; did you mean `infra:*`?"
    ]


def test_foreign_directories_are_searched_only_for_an_entry(repo, tmp_path):
    places = (".git/x", "a/node_modules/x", "env/x", "target/x", "sub", "infra/bin/x", "out", "a\\b", "a\nb", "\udcff")
    files = {name: text for place in places for name, text in pulumi_project(place, "dev").items()}
    marks = dict.fromkeys(("env/pyvenv.cfg", "target/CACHEDIR.TAG", "sub/.git"), "")
    (tmp_path / "link").symlink_to("infra")
    (tmp_path / "infra/circle").symlink_to("..")
    result = repo(files=files | marks | {".gitignore": "/out\nPulumi.*.yaml\n", "infra/.gitignore": "bin/\n"})
    assert (list(origins(result)), len(result.remarks)) == (["infra:dev", "infra:prod"], 3)
    assert "out:dev" in origins(repo("stacks: [{path: out, name: dev}]"))


def test_search_warns_at_its_limit(repo, monkeypatch):
    monkeypatch.setattr(search, "MAX_DIRECTORIES", 4)
    result = repo(files=pulumi_project("a/b/c", "dev"))
    assert list(origins(result)) == ["infra:dev", "infra:prod"]
    assert "the others were not searched" in problem_lines(result.warnings)[0]


def test_no_search_if_all_wanted_stacks_have_entries(repo):
    text = "stacks: [{path: web, tool: kubectl}]\nignore: ['infra:prod']"
    result = repo(text, wanted=["web"])
    assert (list(origins(result)), result.warnings) == (["web"], ())
    assert list(origins(repo(text, wanted=["web", "infra:dev"]))) == ["infra:dev", "web"]
