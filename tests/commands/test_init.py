import errno
import io
import os
import shutil
from pathlib import Path

import pytest
import yaml

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.init import command
from sluiceway.commands.init.command import WORKFLOW, run
from sluiceway.commands.init.workflow_text import ACTION, workflow_text
from sluiceway.commands.output import Output
from sluiceway.commands.project import open_project
from sluiceway.config.discovery import Discovered, discover
from sluiceway.model.show_values import COMMON_PATHS
from sluiceway.repo_files import CONFIG_NAMES
from sluiceway.workflows import check_workflows
from tests.adapters.helm.chart.test_proposals import chart
from tests.adapters.kubectl.manifests.test_inputs import write
from tests.adapters.kubectl.test_proposals import app
from tests.github_actions.expressions import Expressions
from tests.github_actions.workflow import read_workflow

ROOT = Path(__file__).parents[2]


def begun(root: Path, *, force: bool = False, action: str | None = None) -> dict[str, str]:
    """Write both files and return the tool of each stack of the new ``sluiceway.yaml``, which has no problem."""
    assert run(Arguments(root=root), Output(io.StringIO()), force=force, action=action) == 0
    discovered = discover(root)
    assert isinstance(discovered, Discovered), discovered
    assert not discovered.warnings
    return {stack.path: stack.tool for stack in discovered.stacks}


def copied(name: str, place: Path) -> Path:
    shutil.copytree(ROOT / "examples" / name, place / "repo")
    (place / "repo" / "sluiceway.yaml").unlink()
    return place / "repo"


def test_manifests_and_a_kustomization_are_found(tmp_path: Path) -> None:
    assert begun(copied("kubernetes-basic", tmp_path)) == {"app": "kubectl", "tools": "kubectl"}


def test_only_top_level_charts_are_proposed(tmp_path: Path) -> None:
    assert begun(copied("helm-basic", tmp_path)) == {"charts/web": "helm", "charts/worker": "helm"}


def test_overlays_are_proposed_but_not_their_base(tmp_path: Path) -> None:
    for name, reads in {"base": "all.yaml", "overlays/a": "../../base", "overlays/b": "../../base"}.items():
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "kustomization.yaml").write_text(f"resources: [{reads}]\n")
    (tmp_path / "base" / "all.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    assert begun(tmp_path) == {"overlays/a": "kubectl", "overlays/b": "kubectl"}


def test_config_has_one_placeholder_and_explains_each_option_once(tmp_path: Path) -> None:
    chart(tmp_path, "charts/web")
    for name in ("web", "db"):
        write(tmp_path, f"k8s/{name}/all.yaml", app(name))
    assert begun(tmp_path) == {"charts/web": "helm", "k8s/db": "kubectl", "k8s/web": "kubectl"}
    problems, advice = check_workflows(tmp_path, lambda: None)
    assert (len(problems), advice) == (1, ())
    text = (tmp_path / "sluiceway.yaml").read_text("utf-8")
    assert [text.count(f"# {option}:") for option in ("prune", "forceConflicts", "createNamespace")] == [1, 1, 1]
    assert "# May be the same application as charts/web: if so, keep one.\n  - path: k8s/web\n" in text
    written = yaml.safe_load(text)
    assert (written["drift"], written["dashboard"]) == ({"enabled": True}, {"showValues": list(COMMON_PATHS)})


def test_examples_are_left_out_if_there_is_a_real_stack(tmp_path: Path) -> None:
    write(tmp_path, "examples/one/all.yaml")
    assert begun(tmp_path) == {"examples/one": "kubectl"}
    chart(tmp_path, "web")
    assert begun(tmp_path, force=True) == {"web": "helm"}
    assert "# - examples: tests, docs" in (tmp_path / "sluiceway.yaml").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["no", "1.10", "1e3", "0o7", "09", "ab: c #d", "[a]", "*", "größe", " a ", "it's", "~", "a\xa0b"]
)
def test_unusual_path_survives_a_round_trip(tmp_path: Path, name: str) -> None:
    write(tmp_path, f"{name}/all.yaml")
    assert begun(tmp_path) == {name: "kubectl"}


@pytest.mark.parametrize("name", ["a\nstacks: 1", "a\\b", os.fsdecode(b"\xff")])
def test_invalid_path_cannot_escape_its_comment(tmp_path: Path, name: str) -> None:
    write(tmp_path, f"{name}/all.yaml")
    assert begun(tmp_path) == {}


def test_empty_repo_gets_a_file_without_stacks(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("a: 1\n")
    assert begun(tmp_path) == {}
    text = (tmp_path / "sluiceway.yaml").read_text()
    example = text[text.index("# stacks:") : text.index("stacks: []")].replace("# ", "", 1).replace("\n# ", "\n")
    (tmp_path / "sluiceway.yaml").write_text(example)
    (tmp_path / "app").mkdir()
    (tmp_path / "app" / "a.yaml").touch()
    assert isinstance(discover(tmp_path), Discovered)


def test_invalid_stack_is_left_out_with_its_reason(tmp_path: Path) -> None:
    (tmp_path / "app").mkdir()
    (tmp_path / "app" / "a.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    (tmp_path / "app" / "b.yaml").symlink_to("/etc/hostname")
    assert begun(tmp_path) == {}
    assert "# - app: app/b.yaml is a link" in (tmp_path / "sluiceway.yaml").read_text()


@pytest.mark.parametrize("name", ["sluiceway.yaml", "sluiceway.yml", WORKFLOW])
def test_nothing_is_overwritten_without_force(tmp_path: Path, name: str) -> None:
    (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / name).write_text("mine: 1\n")
    before = sorted(tmp_path.rglob("*"))
    with pytest.raises(UsageProblem, match="already exists"):
        run(Arguments(root=tmp_path), Output(io.StringIO()), force=False, action=None)
    assert sorted(tmp_path.rglob("*")) == before
    begun(tmp_path, force=True)
    assert "mine" not in (tmp_path / name).read_text()


def refused(root: Path, *, force: bool) -> str:
    """Return why nothing is written; no file is."""

    def content() -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in root.rglob("*") if path.is_file()}

    before = content()
    with pytest.raises(UsageProblem) as raised:
        run(Arguments(root=root), Output(io.StringIO()), force=force, action=None)
    assert content() == before
    return str(raised.value)


def test_both_files_are_written_or_none(tmp_path: Path) -> None:
    (tmp_path / ".github").write_text("a file")
    assert "can't be written" in refused(tmp_path, force=False)
    (tmp_path / ".github").unlink()
    begun(tmp_path)


def test_old_file_is_restored_if_the_other_write_fails(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(path: Path, content: bytes) -> None:
        if path.name == Path(WORKFLOW).name:
            raise OSError(errno.ENOSPC, "No space left on device")
        path.write_bytes(content)

    monkeypatch.setattr(command, "write_atomically", full)
    assert "No space left on device; nothing was written" in refused(tmp_path, force=False)
    assert not (tmp_path / "sluiceway.yaml").exists()
    (tmp_path / "sluiceway.yaml").write_text("mine: 1\n")
    refused(tmp_path, force=True)
    assert (tmp_path / "sluiceway.yaml").read_text() == "mine: 1\n"


@pytest.mark.parametrize("to", ["nowhere.yaml", "sluiceway.yaml", "../outside.yaml"])
@pytest.mark.parametrize("name", ["sluiceway.yaml", WORKFLOW])
def test_broken_or_escaping_link_is_refused(tmp_path: Path, name: str, to: str) -> None:
    (tmp_path / "outside.yaml").write_text("theirs: 1\n")
    root = tmp_path / "repo"
    link = root / name
    link.parent.mkdir(parents=True)
    link.symlink_to(os.path.relpath(root / to, link.parent))
    assert "already exists" in refused(root, force=False)
    assert "is a link that is broken or points outside the repo: remove it" in refused(root, force=True)
    assert (tmp_path / "outside.yaml").read_text() == "theirs: 1\n"


def test_link_within_the_repo_is_kept(tmp_path: Path) -> None:
    (tmp_path / "real.yaml").write_text("mine: 1\n")
    (tmp_path / "sluiceway.yaml").symlink_to("real.yaml")
    begun(tmp_path, force=True)
    assert (tmp_path / "sluiceway.yaml").is_symlink()
    assert "mine" not in (tmp_path / "real.yaml").read_text()


def test_directory_in_place_of_a_file_is_refused(tmp_path: Path) -> None:
    (tmp_path / "sluiceway.yaml").mkdir()
    assert "is not a regular file: move it away" in refused(tmp_path, force=True)


def test_two_config_files_are_refused(tmp_path: Path) -> None:
    for name in CONFIG_NAMES:
        (tmp_path / name).write_text("mine: 1\n")
    assert refused(tmp_path, force=True) == "sluiceway.yaml and sluiceway.yml both exist: keep one of the two"


def branches(root: Path) -> tuple[list[str], bool]:
    """Return the branches whose pushes the workflow scans, and whether it is said that this is a guess."""
    printed = io.StringIO()
    assert run(Arguments(root=root), Output(printed), force=True, action=None) == 0
    workflow = read_workflow(root / WORKFLOW)
    return workflow["on"]["push"]["branches"], "could not be detected" in printed.getvalue()


def test_pushes_to_the_default_branch_are_scanned(tmp_path: Path) -> None:
    assert branches(tmp_path) == (["main"], True)
    (tmp_path / ".git").mkdir()
    (tmp_path / ".git" / "HEAD").write_text("ref: refs/heads/trunk\n")
    assert branches(tmp_path) == (["trunk"], False)
    (tmp_path / ".git" / "HEAD").write_text("ref: refs/heads/main\n")
    assert branches(tmp_path) == (["main"], False)
    assert (tmp_path / WORKFLOW).read_text("utf-8") == workflow_text()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "pattern"),
    [("no", "no"), ("1.0", "1.0"), ("a+b", "a\\+b"), ("!a", "\\!a"), ("größe", "größe"), ("a#b,c]", "a#b,c\\]")],
)
def test_branch_filter_matches_only_the_branch(tmp_path: Path, name: str, pattern: str) -> None:
    (tmp_path / ".git").mkdir()
    (tmp_path / ".git" / "HEAD").write_text(f"ref: refs/heads/{name}\n")
    assert branches(tmp_path) == ([pattern], False)
    assert yaml.safe_load((tmp_path / WORKFLOW).read_text("utf-8"))[True]["push"]["branches"] == [pattern]


def test_workflow_is_written_at_the_top_of_the_checkout(tmp_path: Path) -> None:
    (tmp_path / ".git").mkdir()
    project = tmp_path / "deploy" / 'a "b"'
    project.mkdir(parents=True)
    begun(project, action="acme/sluiceway@v1")
    assert not (project / ".github").exists()
    jobs = read_workflow(tmp_path / WORKFLOW)["jobs"].values()
    uses = [step for job in jobs for step in job["steps"] if step.get("uses") == "acme/sluiceway@v1"]
    assert [step["with"] for step in uses] == [{"root": 'deploy/a "b"'}] * 2


def test_placeholder_step_comes_before_the_check_step(tmp_path: Path) -> None:
    printed = io.StringIO()
    run(Arguments(root=tmp_path), Output(printed), force=False, action=None)
    assert printed.getvalue().index(f"replace {ACTION}") < printed.getvalue().index("`sluiceway check")


def test_workflow_path_is_relative_to_the_current_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / ".git").mkdir()
    (tmp_path / "deploy").mkdir()
    monkeypatch.chdir(tmp_path / "deploy")
    printed = io.StringIO()
    run(Arguments(), Output(printed), force=False, action=None)
    assert printed.getvalue().count(f"../{WORKFLOW}") == printed.getvalue().count(WORKFLOW) > 1
    assert refused(Path(), force=False).startswith(f"../{WORKFLOW} and sluiceway.yaml already exist: move them")


def test_missing_root_is_not_created(tmp_path: Path) -> None:
    with pytest.raises(UsageProblem, match="there is no such directory"):
        run(Arguments(root=tmp_path / "nowhere"), Output(io.StringIO()), force=False, action=None)
    assert not (tmp_path / "nowhere").exists()


def test_directory_name_is_not_evaluated_as_an_expression() -> None:
    name = "a/${{ github.token }}"
    written = yaml.safe_load(workflow_text(root=name))["jobs"]["dashboard"]["steps"][-1]["with"]["root"]
    assert Expressions({"github": {"token": "CANARY"}}).filled(written) == name


def test_action_option_replaces_the_placeholder(tmp_path: Path) -> None:
    begun(tmp_path, action="acme/sluiceway@v1")
    text = (tmp_path / WORKFLOW).read_text()
    assert (text.count("acme/sluiceway@v1"), ACTION in text) == (4, False)
    with pytest.raises(UsageProblem, match="OWNER/NAME@REF"):
        run(Arguments(root=tmp_path), Output(io.StringIO()), force=True, action="a b")


def test_the_example_is_what_init_writes() -> None:
    assert (ROOT / "examples" / "dashboard" / WORKFLOW).read_text("utf-8") == workflow_text()


def test_jobs_get_minimal_permissions() -> None:
    workflow = yaml.safe_load(workflow_text())
    assert workflow["permissions"] == {}
    jobs = workflow["jobs"]
    assert jobs["check"]["permissions"] == {"contents": "read"}
    assert jobs["dashboard"]["permissions"] == {
        "contents": "read",
        "issues": "write",
        "deployments": "write",
        "actions": "read",
    }
    assert jobs["dashboard"]["concurrency"]["cancel-in-progress"] is False
    assert "pull_request_target" not in workflow[True]  # YAML reads `on` as true
    assert "env" not in workflow
    assert all("env" not in job for job in jobs.values())
    assert [step["env"] for job in jobs.values() for step in job["steps"] if "env" in step] == [
        {"CONFIG": "${{ secrets.KUBECONFIG }}"}
    ]
    assert all(step["with"] == {"persist-credentials": False} for job in jobs.values() for step in job["steps"][:1])


@pytest.mark.slow
def test_job_sets_up_each_tool_and_the_cluster_once(tmp_path: Path) -> None:
    def written() -> tuple[list[str], str]:
        printed = io.StringIO()
        run(Arguments(root=tmp_path), Output(printed), force=True, action=None)
        steps = read_workflow(tmp_path / WORKFLOW)["jobs"]["dashboard"]["steps"][1:-1]
        return [step.get("name") or step["uses"].partition("@")[0] for step in steps], printed.getvalue()

    write(tmp_path, "net/main.tf", 'terraform {\n  backend "s3" {}\n}\n')
    steps, printed = written()
    assert (steps, "KUBECONFIG" in printed) == (["hashicorp/setup-terraform"], False)

    write(tmp_path, "k8s/all.yaml")
    chart(tmp_path, "web")
    steps, printed = written()
    assert steps == ["Install helm's diff plugin", "hashicorp/setup-terraform", "Give the tools their cluster"]
    assert printed.count("KUBECONFIG") == 1


def test_next_steps_name_the_required_github_settings(tmp_path: Path) -> None:
    printed = io.StringIO()
    run(Arguments(root=tmp_path), Output(printed), force=False, action="acme/sluiceway@v1")
    docs = (ROOT / "docs" / "dashboard.md").read_text("utf-8")
    assert all("Settings > Actions > General > Access" in text for text in (printed.getvalue(), docs))
    assert all("queue: max" in text for text in (workflow_text(), docs))
    assert f"gh workflow run {Path(WORKFLOW).name}" in docs


def test_the_docs_name_each_permission() -> None:
    docs = (ROOT / "docs" / "dashboard.md").read_text("utf-8")
    for name, level in yaml.safe_load(workflow_text())["jobs"]["dashboard"]["permissions"].items():
        assert f"`{name}: {level}`" in docs


@pytest.mark.parametrize(
    ("url", "name"),
    [
        ("https://git.example/Octo/shop.git", "Octo/shop"),
        ("https://me:CANARY@git.example/octo/shop/", "octo/shop"),
        ("git@git.example:octo/shop.js.git", "octo/shop.js"),
        ("ssh://git@git.example:22/octo/team/shop", "octo/team/shop"),
        ("https://me:a/CANARY/b@git.example/octo/shop", ""),
        ("https://git.example/octo/shop?token=CANARY", ""),
        ("git@git.example:shop", ""),
        ("file:///octo/shop", ""),
        ("../shop", ""),
    ],
)
def test_the_repo_is_named_after_its_origin(tmp_path: Path, url: str, name: str) -> None:
    write(tmp_path, ".git/config", f'[remote "fork"]\n\turl = host:a/b\n[remote "origin"]\n\turl = {url}\n')
    write(tmp_path, "k8s/all.yaml")
    printed = io.StringIO()
    run(Arguments(root=tmp_path), Output(printed), force=False, action=None)
    assert open_project(Arguments(root=tmp_path, environ={})).repository == name
    assert ("`repository: OWNER/NAME`" in printed.getvalue()) == (not name)
    assert "CANARY" not in printed.getvalue() + (tmp_path / "sluiceway.yaml").read_text("utf-8")


@pytest.mark.parametrize(("flag", "variable", "name"), [("a/b", "c/d", "a/b"), (None, "c/d", "c/d"), (None, "", "e/f")])
def test_repository_key_has_the_lowest_precedence(tmp_path: Path, flag: str | None, variable: str, name: str) -> None:
    write(tmp_path, "sluiceway.yaml", "repository: e/f\n")
    settings = Arguments(root=tmp_path, repository=flag, environ={"GITHUB_REPOSITORY": variable})
    assert open_project(settings).repository == name
