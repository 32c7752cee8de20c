"""Stacks that are found without an entry, with Pulumi's as the example."""

import pytest

from sluiceway.config import search
from sluiceway.config.discovery import Discovered, discover
from tests.fakes import lay_out, pulumi_project

WEB = {"web/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"}


@pytest.fixture
def repo(tmp_path):
    lay_out(tmp_path, pulumi_project("infra", "dev", "prod") | WEB)

    def found(text=None, files=None, wanted=()):
        lay_out(tmp_path, {**(files or {}), **({} if text is None else {"sluiceway.yaml": text})})
        return discover(tmp_path, wanted=wanted)

    return found


def origins(found):
    assert isinstance(found, Discovered), found
    return {stack.id: stack.origin for stack in found.stacks}


def said(problems):
    return [f"{it.file}:{it.line} {it.key}: {it.problem}" for it in problems]


def test_a_repo_needs_no_file(repo):
    found = repo(files=pulumi_project(".", "top") | pulumi_project(".deploy", "a"))
    assert [(it.id, it.path, it.name, it.tool) for it in found.stacks] == [
        (".:top", ".", "top", "pulumi"),
        (".deploy:a", ".deploy", "a", "pulumi"),
        ("infra:dev", "infra", "dev", "pulumi"),
        ("infra:prod", "infra", "prod", "pulumi"),
    ]
    assert (found.config.file, found.warnings, found.remarks) == (None, (), ())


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
def test_a_stack_knows_whether_it_was_asked_for(repo, text, dev, prod):
    found = origins(repo(text))
    assert (found["infra:dev"], found["infra:prod"]) == (dev, prod)


def test_an_entry_adds_its_settings_and_the_files_hold_for_the_others(repo):
    entry = "{path: infra, name: prod, id: live, dependsOn: ['infra:dev'], drift: {enabled: false}, tickers: admin}"
    found = repo(f"drift: {{enabled: true}}\nstacks: [{entry}]")
    assert [(it.id, it.tool, it.name, it.drift_enabled, it.depends_on) for it in found.stacks] == [
        ("infra:dev", "pulumi", "dev", True, ()),
        ("live", "pulumi", "prod", False, ("infra:dev",)),
    ]
    assert found.config.entry("live").tickers == "admin"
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
def test_an_entry_that_fits_no_found_stack_is_a_problem(repo, entries, problem):
    (told,) = said(repo(f"stacks: [{entries}]", pulumi_project("bare")))
    assert told.startswith(f"sluiceway.yaml:1 stacks[0]{problem}")


def test_the_entry_of_another_tool_keeps_its_id(repo):
    found = repo("stacks: [{path: web, tool: kubectl, id: 'infra:dev'}]")
    assert [(it.id, it.tool) for it in found.stacks] == [("infra:dev", "kubectl"), ("infra:prod", "pulumi")]
    (warning,) = said(found.warnings)
    assert "stacks[0]: has the id `infra:dev` of the pulumi stack in infra/Pulumi.dev.yaml" in warning


def test_broken_files_stop_only_a_repo_that_asked_and_never_what_it_ignores(repo):
    broken = {"infra/Pulumi.yaml": "name: [", "infra/Pulumi.qa.yml": ""}
    problems = repo(files=broken)
    assert [it.file for it in problems] == ["infra/Pulumi.yaml", "infra/Pulumi.qa.yml"]
    assert [it.file for it in repo("stacks: [{path: infra, name: dev}]")] == [it.file for it in problems]
    assert repo("stacks: [{path: web, tool: kubectl}]").warnings == problems
    ignoring = repo("ignore: ['infra:*']")
    assert (ignoring.stacks, ignoring.warnings) == ((), ())


def test_a_project_without_a_stack_is_a_remark_that_can_be_ignored(repo):
    found = repo(files=pulumi_project("bare") | {"template/Pulumi.yaml": "{{ x }}: ["})
    assert ([it.file for it in found.remarks], found.warnings) == (["bare/Pulumi.yaml", "template/Pulumi.yaml"], ())
    found = repo("ignore: ['bare:*', 'templ*']")
    assert (found.remarks, found.warnings) == ((), ())


@pytest.mark.parametrize("glob", ["infra", "infra/**"])
def test_ignoring_a_directory_says_how_to_name_its_stacks(repo, glob):
    assert said(repo(f"ignore: ['{glob}']").warnings) == [
        "sluiceway.yaml:1 ignore[0]: matches no stack; did you mean `infra:*`?"
    ]


def test_other_peoples_code_and_copies_are_not_searched_unless_an_entry_names_them(repo, tmp_path):
    places = (".git/x", "a/node_modules/x", "env/x", "target/x", "sub", "infra/bin/x", "out", "a\\b", "a\nb", "\udcff")
    files = {name: text for place in places for name, text in pulumi_project(place, "dev").items()}
    marks = dict.fromkeys(("env/pyvenv.cfg", "target/CACHEDIR.TAG", "sub/.git"), "")
    (tmp_path / "link").symlink_to("infra")
    (tmp_path / "infra/circle").symlink_to("..")
    found = repo(files=files | marks | {".gitignore": "/out\nPulumi.*.yaml\n", "infra/.gitignore": "bin/\n"})
    assert (list(origins(found)), len(found.remarks)) == (["infra:dev", "infra:prod"], 3)
    assert "out:dev" in origins(repo("stacks: [{path: out, name: dev}]"))


def test_a_search_ends_at_its_limit_and_says_so(repo, monkeypatch):
    monkeypatch.setattr(search, "MAX_DIRECTORIES", 4)
    found = repo(files=pulumi_project("a/b/c", "dev"))
    assert list(origins(found)) == ["infra:dev", "infra:prod"]
    assert "the others were not searched" in said(found.warnings)[0]


def test_nothing_is_searched_for_stacks_that_have_an_entry(repo):
    text = "stacks: [{path: web, tool: kubectl}]\nignore: ['infra:prod']"
    found = repo(text, wanted=["web"])
    assert (list(origins(found)), found.warnings) == (["web"], ())
    assert list(origins(repo(text, wanted=["web", "infra:dev"]))) == ["infra:dev", "web"]
