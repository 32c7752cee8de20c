"""The world and the files move between an approval and its deploy, which runs in another clone."""

import json
import subprocess

import pytest

from tests.live.pulumi.repo import PulumiRepo, item, urn
from tests.live.repo import SECRET, Answer

pytestmark = pytest.mark.live


def git(repo: PulumiRepo, *arguments: str) -> None:
    argv = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments]
    subprocess.run(argv, cwd=repo.root, env=repo.environment, check=True, capture_output=True, timeout=60)


def commit(repo: PulumiRepo) -> None:
    git(repo, "init", "--template=")
    git(repo, "add", "--all")
    git(repo, "commit", "--message=edit")


def change_clone(repo: PulumiRepo) -> None:
    git(repo, "clone", ".", "../another clone")
    repo.root = repo.root.with_name("another clone")


def list_effects(answer: Answer) -> list[str]:
    return [effect["kind"] for effect in answer.row["effects"]]


def test_a_colleagues_deploy_moves_the_stack_if_it_changed_an_old_value(repo: PulumiRepo) -> None:
    def check_out(text: str, token: str, other: str = "1") -> None:
        repo.project(db=item(text=text, token={"fn::secret": f"{SECRET}-{token}"}), other=item(text=other))

    def deploy_another_branch(text: str, token: str, other: str = "1") -> None:
        check_out(text, token, other)
        repo.up()
        check_out("30", "new", other)

    deploy_another_branch("7", "old")
    approved = repo.preview().row["hash"]
    deploy_another_branch("3650", "old")
    assert repo.preview().row["hash"] != approved
    deploy_another_branch("7", "rotated")
    assert repo.deploy(approved).row["outcome"] == "moved"

    # The state now has the first secret again, in another ciphertext.
    deploy_another_branch("7", "old", other="2")
    assert repo.deploy(approved).row["outcome"] == "deployed"
    assert (repo.items()["db-1"]["text"], repo.items()["db-1"]["token"]) == ("30", f"{SECRET}-new")


def test_a_repair_covers_what_it_undoes_except_a_number(repo: PulumiRepo) -> None:
    repo.python(
        f'inputs = {{"text": "ours", "token": pulumi.Output.secret("{SECRET}"), "size": 1}}',
        'pulumi.CustomResource("shelf:index:Crate", "db", inputs)',
    )
    repo.up()
    by_hand = {"text": "first", "token": f"{SECRET}-1", "size": 2}
    repo.on_shelf("set", "db-1", **by_hand)
    approved = repo.drift().row["hash"]

    repo.on_shelf("set", "db-1", **by_hand | {"text": "second"})
    assert repo.drift().row["hash"] != approved

    repo.on_shelf("set", "db-1", **by_hand | {"size": 5})
    assert repo.deploy(approved, "--repair-drift").row["outcome"] == "deployed"
    assert [repo.items()["db-1"][key] for key in by_hand] == ["ours", SECRET, 1]


def test_a_project_that_always_refreshes_shows_what_it_undoes(repo: PulumiRepo) -> None:
    resources = {"db": item(text="ours", token={"fn::secret": SECRET}), "gone": item()}
    program = {"name": "app", "runtime": "yaml", "options": {"refresh": "always"}, "resources": resources}
    repo.write("app/Pulumi.yaml", json.dumps(program))
    repo.up()
    repo.on_shelf("set", "db-1", text="by hand", token=f"{SECRET}-1")
    repo.on_shelf("remove", "gone-1")

    seen = repo.preview()

    effects = {effect["kind"]: (effect["address"], *effect.get("paths", ())) for effect in seen.row["effects"]}
    assert effects == {"overwrite": (urn("db"), "text", "token"), "recreate": (urn("gone"),)}
    assert repo.deploy(seen.row["hash"]).row["outcome"] == "deployed"


def test_a_hooks_script_is_covered_and_unrelated_commits_are_not(repo: PulumiRepo) -> None:
    def program(text: str) -> None:
        repo.python(
            'def migrate(_): os.system("cd .. && sh tools/migrate.sh")',
            'hook = pulumi.ResourceHook("migrate", migrate)',
            "options = pulumi.ResourceOptions(hooks=pulumi.ResourceHookBinding(after_update=[hook]))",
            f'pulumi.CustomResource("shelf:index:Item", "db", {{"text": "{text}"}}, options)',
        )

    repo.configure({"path": "app", "name": "dev"}, scan={"unrelated": ["docs/**"]})
    repo.write(".gitignore", "__pycache__\n")
    repo.write("web/Pulumi.yaml", "{name: web, runtime: yaml, outputs: {version: 1}}")
    repo.write("web/Pulumi.dev.yaml", "")
    repo.write("tools/migrate.sh", "echo approved > ../ran")
    program("1")
    repo.up()
    program("2")
    commit(repo)
    seen = repo.preview("app:*")
    assert list_effects(seen) == ["files", "run"]

    change_clone(repo)
    repo.write("tools/migrate.sh", "echo edited > ../ran")
    assert repo.deploy(seen.row["hash"]).row["outcome"] == "moved"

    git(repo, "checkout", ".")
    repo.write("docs/guide.md", "words")
    repo.write("web/Pulumi.yaml", "{name: web, runtime: yaml, outputs: {version: 2}}")
    repo.write("app/Pulumi.prod.yaml", "config: {size: 2}")
    repo.write("app/Pulumi.dev.yaml", "# Rewritten.\n" + (repo.root / "app/Pulumi.dev.yaml").read_text())
    commit(repo)
    repo.write("app/report.json", seen.out)
    assert repo.deploy(seen.row["hash"]).row["outcome"] == "deployed"
    assert (repo.root.parent / "ran").read_text() == "approved\n"


@pytest.mark.parametrize("has_git", [True, False])
def test_first_deploys_of_two_stacks_cover_their_code(repo: PulumiRepo, has_git: bool) -> None:
    repo.python('item("db", text=item("first").revision.apply(lambda _: "10"))')
    repo.write("web/Pulumi.yaml", "{name: web, runtime: yaml, outputs: {size: 10}}")
    repo.pulumi("stack", "init", "dev", "--cwd=../web")
    if has_git:
        commit(repo)
    seen = repo.preview()
    assert "does not cover values" not in seen.out
    if has_git:
        change_clone(repo)

    files = {name: (repo.root / name).read_text() for name in ("app/__main__.py", "web/Pulumi.yaml")}
    for name, text in files.items():
        repo.write(name, text.replace("10", "2000"))
    assert all(row["hash"] != seen.rows[stack]["hash"] for stack, row in repo.preview().rows.items())

    for name, text in files.items():
        repo.write(name, text + ("\n# A comment." if name.endswith(".yaml") else ""))
    repo.write("app/approved.json", seen.out)
    done = repo.run("deploy", "--approved=app/approved.json", "--format=json")
    assert [row["outcome"] for row in done.rows.values()] == ["deployed", "deployed"]
    assert repo.items()["db-1"]["text"] == "10"
