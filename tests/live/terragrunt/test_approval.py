"""What moves the hash of a unit, and what must not. Each preview runs in a clone of its own."""

import itertools
import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.live.opentofu import moto
from tests.live.repo import CANARY
from tests.live.terragrunt.repo import UnitsRepo

pytestmark = pytest.mark.live

NETWORK = "live/network"
UNIT = f"{NETWORK}/terragrunt.hcl"
MODULE = "modules/part/main.tf"
KEY = {"SLUICEWAY_SEAL_KEY": "the-key-of-a-stack-without-a-state"}
IS_APPLY = 'get_terraform_command() == "apply"'

with_and_without_key = pytest.mark.parametrize("key", [KEY, {}], ids=["key", "no key"])


def commit(directory: Path) -> None:
    for arguments in (["init", "-b", "main"], ["add", "-A"], ["commit", "--allow-empty", "-m", "A change"]):
        git(directory, *arguments)


def git(directory: Path, *arguments: str) -> None:
    identity = ["-c", "user.name=A", "-c", "user.email=a@example.test"]
    subprocess.run(["git", *identity, *arguments], cwd=directory, check=True, capture_output=True)  # noqa: S607


def hook(name: str, *words: str, on: str = '["apply"]', more: str = "", kind: str = "after_hook") -> str:
    return f'{kind} "{name}" {{\ncommands = {on}\nexecute = [{", ".join(words)}]\n{more}\n}}\n'


class Clones:
    """Commits the repo, and previews its unit in a new clone. The states are outside of all."""

    def __init__(self, repo: UnitsRepo) -> None:
        self.repo = repo
        self._numbers = itertools.count()
        repo.edit("root.hcl", "${get_parent_terragrunt_dir()}/states", f"{repo.machine}/states")
        repo.write(".gitignore", "*.local\n")

    def configure(self, *blocks: str, more: str = "") -> None:
        self.repo.append(UNIT, f"terraform {{\n{''.join(blocks)}}}\n{more}")

    def move(self) -> None:
        commit(self.repo.root)
        clone = self.repo.root.with_name(f"clone-{next(self._numbers)}")
        git(self.repo.root, "clone", ".", str(clone))
        self.repo.root = clone

    def row(self, **environment: str) -> Any:
        self.move()
        row = self.repo.preview(NETWORK, **environment).row
        assert row["state"] == "pending", row
        return row

    def hash(self, **environment: str) -> str:
        return str(self.row(**environment)["hash"])

    def require_each_edit_to_move(self, *names: str, **environment: str) -> None:
        hashes = [self.hash(**environment)]
        for name in names:
            self.repo.append(name, " # An edit")
            hashes.append(self.hash(**environment))
            assert hashes[-1] != hashes[-2], name


def list_effects(row: Any, kind: str) -> list[str]:
    effects = [effect for effect in row["effects"] if effect["kind"] == kind]
    return [f"{effect.get('name') or effect['type']} {effect.get('event') or ''}".strip() for effect in effects]


@pytest.fixture
def clones(repo: UnitsRepo) -> Clones:
    return Clones(repo)


@with_and_without_key
def test_scripts_of_hooks_count_wherever_they_are(clones: Clones, key: dict[str, str]) -> None:
    repo = clones.repo
    # The first two lie in another unit, so that only the words of the hooks lead to them.
    scripts = ("live/app/read.sh", "live/app/relative.sh", "modules/part/beside.sh", "tools/only-a-script-names.sh")
    for name in scripts:
        repo.write(name, "true\n")
    repo.write("paths.hcl", 'locals { script = "${get_repo_root()}/live/app/read.sh" }')
    clones.configure(
        hook("read", '"sh"', "local.paths.locals.script"),
        hook("relative", '"sh"', '"relative.sh"', more='working_dir = "../app"'),
        hook("beside", '"sh"', '"beside.sh"', kind="error_hook", more='on_errors = [".*"]'),
        more='locals { paths = read_terragrunt_config(find_in_parent_folders("paths.hcl")) }',
    )
    clones.require_each_edit_to_move(*scripts, **key)

    row = clones.row(**key)
    assert list_effects(row, "run") == ["after_hook.read apply", "after_hook.relative apply", "error_hook.beside apply"]
    for name in ("live/database/terragrunt.hcl", "root.hcl", "paths.hcl", UNIT, MODULE):
        repo.append(name, "\n# A comment")
    repo.edit("live/app/terragrunt.hcl", '"app"', '"other"')
    clones.move()
    repo.write(f"{NETWORK}/left-by-the-job.txt", "")
    assert repo.deploy(row["hash"], stack=NETWORK, **key).row["outcome"] == "deployed"


@with_and_without_key
def test_module_from_git_counts_by_its_content(clones: Clones, key: dict[str, str]) -> None:
    repo, library = clones.repo, clones.repo.machine / "library"
    (repo.root / "modules").rename(library)
    (library / "part/hook.sh").write_text(". ../sourced.sh\n")
    (library / "sourced.sh").write_text("true\n")
    commit(library)
    repo.edit("root.hcl", "${get_parent_terragrunt_dir()}/modules//part", f"git::file://{library}//part?ref=main")
    clones.configure(hook("run", '"sh"', '"hook.sh"'), hook("log", '"sh", "-c", "date +%N > log"', on='["plan"]'))

    hashes = [clones.hash(**key)]
    for name in ("part/hook.sh", "sourced.sh"):
        (library / name).write_text(f"{(library / name).read_text()}true\n")
        commit(library)
        hashes.append(clones.hash(**key))
    assert len(set(hashes)) == len(hashes)

    commit(library)
    clones.move()
    repo.write(f"{NETWORK}/left-by-the-job.txt", "")
    assert repo.deploy(hashes[-1], stack=NETWORK, **key).row["outcome"] == "deployed"


def test_hooks_that_depend_on_the_command_are_shown_and_sealed(clones: Clones) -> None:
    repo = clones.repo
    clones.configure(
        hook("if", '"echo"', 'get_env("A")', on='["plan", "apply"]', more="if = local.applies"),
        hook("commands", '"echo"', 'local.applies ? local.word : ""', on="[get_terraform_command()]"),
        hook("off", '"false"', more="if = false"),
        'extra_arguments "a" {\ncommands = ["apply"]\nenv_vars = { TO = get_env("C"), A_TOKEN = get_env("D") }\n}\n',
        more=f"""locals {{
          applies = {IS_APPLY}
          word    = "${{get_env("UNSET", get_env("B"))}}${{file("../app/word.txt")}}"
          noted   = {IS_APPLY} ? run_cmd("echo", get_env("E")) : ""
        }}""",
    )
    repo.write("live/app/word.txt", "word")
    repo.environment |= KEY | dict.fromkeys("ABCDE", CANARY)

    row = clones.row()
    assert list_effects(row, "run") == [
        "after_hook.commands any command",
        "after_hook.if plan, apply",
        "run_cmd any command",
    ]
    moves = {name: clones.hash(**{name: "other"}) != row["hash"] for name in "ABCDE"}
    assert moves == {"A": True, "B": True, "C": True, "D": False, "E": True}
    clones.require_each_edit_to_move("live/app/word.txt")


def test_auto_deploy_needs_a_hook_of_apply_named(clones: Clones) -> None:
    repo = clones.repo
    repo.put_out(stack=NETWORK)
    clones.configure(hook("unseen", '"true"', on='["plan", "apply"]', more=f"if = {IS_APPLY}"))
    repo.edit("root.hcl", '"shop"', '"sales"')

    outcomes = []
    for items in ([{"op": "update"}], [{"op": "update"}, {"op": "create", "type": "hook"}]):
        repo.configure({"path": NETWORK, "tool": "terragrunt", "autoDeploy": items})
        repo.run("deploy", "--auto", NETWORK)
        outcomes.append(repo.preview(NETWORK).row["state"])
    assert outcomes == ["pending", "in-sync"]


def test_hooks_on_plan_cover_only_their_scripts(clones: Clones) -> None:
    repo = clones.repo
    repo.write("report.sh", f'date +%N > "$1"; date +%N > {repo.machine}/log\n')
    clones.configure(hook("report", '"sh", "${get_repo_root()}/report.sh"', '"plan.txt"', '"."', on='["plan"]'))
    repo.environment |= KEY

    row = clones.row()
    repo.write("tools/of-no-stack.sh", "")
    assert (list_effects(row, "files"), clones.hash()) == ([], row["hash"])
    clones.require_each_edit_to_move("report.sh")


def test_generated_files_count_by_content_in_any_clone(clones: Clones) -> None:
    generate = (
        'generate "{0}" {{\npath = "{0}"\nif_exists = "overwrite"\ndisable_signature = true\ncontents = "{1}"\n}}\n'
    )
    words = '${get_terragrunt_dir()} ${get_env("WORD")}'
    clones.configure(
        hook("run", '"sh"', '"-c"', '"sh hook.*"'),
        more=generate.format("hook.sh", f"echo {words}") + generate.format("a.tf", f'locals {{ a = \\"{words}\\" }}'),
    )
    with_key = [clones.hash(WORD=word, **KEY) for word in "aab"]
    assert with_key[0] == with_key[1] != with_key[2]

    # Without a key, a digest of them would confirm a guess at the word.
    row = clones.row(WORD="a")
    assert "$WORD" in " ".join(row["notes"])
    assert clones.hash(WORD="b") == row["hash"]


def test_first_deploy_covers_the_code_and_later_ones_the_old_values(clones: Clones) -> None:
    repo = clones.repo
    repo.write("team.yaml", "name: shop")
    repo.edit("root.hcl", '"shop"', 'yamldecode(file(find_in_parent_folders("team.yaml"))).name')
    rows = [clones.row()]
    for name, old, new in [("team.yaml", "shop", "sales"), (UNIT, '"network"', '"net"'), (MODULE, " in ", " at ")]:
        repo.edit(name, old, new)
        rows.append(clones.row())
    assert len({row["hash"] for row in rows}) == len(rows)
    assert "does not cover" not in " ".join(rows[0]["notes"])
    clones.move()
    assert repo.deploy(rows[-1]["hash"], stack=NETWORK).row["outcome"] == "deployed"

    repo.edit("team.yaml", "sales", "approved")
    approved = clones.hash()
    repo.edit("team.yaml", "approved", "colleague")
    repo.put_out(stack=NETWORK)
    repo.edit("team.yaml", "colleague", "approved")
    assert repo.deploy(approved, stack=NETWORK).row["outcome"] == "moved"


@pytest.mark.parametrize("tool", ["terraform"])
def test_destroy_shows_its_hooks_and_covers_their_scripts(clones: Clones) -> None:
    repo = clones.repo
    repo.put_out(stack=NETWORK)
    repo.write("backup.sh", "true\n")
    clones.configure(hook("backup", '"sh", "${get_repo_root()}/backup.sh"'), hook("never", '"false"', on='["destroy"]'))
    repo.configure({"path": NETWORK, "tool": "terragrunt", "destroy": True})
    clones.require_each_edit_to_move("backup.sh")

    row = clones.row()
    assert list_effects(row, "run") == ["after_hook.backup apply"]
    clones.move()
    assert repo.deploy(row["hash"], stack=NETWORK).row["outcome"] == "deployed"


def test_two_units_with_hooks_deploy_from_one_report(clones: Clones) -> None:
    repo, report = clones.repo, clones.repo.machine / "approved.json"
    repo.write("live/other/terragrunt.hcl", (repo.root / UNIT).read_text().replace("network", "other"))
    repo.write("log.sh", f"echo ran >> {repo.machine}/log\n")
    repo.edit("root.hcl", "terraform {\n", "terraform {\n" + hook("log", '"sh", "${get_repo_root()}/log.sh"'))
    clones.move()
    report.write_text(repo.preview(NETWORK, "live/other").out)

    clones.move()
    assert repo.run("deploy", f"--approved={report}").code == 0
    assert (repo.machine / "log").read_text() == "ran\nran\n"


@with_and_without_key
def test_account_of_the_role_counts_and_its_name_does_not(clones: Clones, key: dict[str, str]) -> None:
    repo, first, second = clones.repo, "111111111111", "222222222222"
    repo.write("account.json", json.dumps({"id": first}))
    account = '${jsondecode(file(find_in_parent_folders("account.json"))).id}'
    repo.append("root.hcl", f'iam_role = "arn:aws:iam::{account}:role/${{get_env("ROLE", "read")}}"')

    with moto.running(repo.machine) as aws:
        repo.environment |= aws.environment | key
        row = clones.row()
        assert (list_effects(row, "account"), "$ROLE" in " ".join(row["notes"])) == ([first], False)
        assert clones.hash(TG_IAM_ASSUME_ROLE=f"arn:aws:iam::{first}:role/other") == row["hash"]
        assert clones.hash(TG_IAM_ASSUME_ROLE=f"arn:aws:iam::{second}:role/read") != row["hash"]

        repo.edit("account.json", first, second)
        assert repo.deploy(row["hash"], stack=NETWORK).row["outcome"] == "moved"
        repo.edit("account.json", second, first)
        repo.append("root.hcl", 'iam_assume_role_session_name = "job"')
        clones.move()
        assert repo.deploy(row["hash"], stack=NETWORK, ROLE="deploy").row["outcome"] == "deployed"


def test_account_that_only_apply_uses_counts(clones: Clones) -> None:
    clones.repo.append(UNIT, f'iam_role = {IS_APPLY} ? get_env("ROLE") : null')
    with moto.running(clones.repo.machine) as aws:
        clones.repo.environment |= aws.environment
        roles = ("111111111111:role/a", "111111111111:role/b", "222222222222:role/a")
        hashes = [clones.hash(ROLE=f"arn:aws:iam::{role}") for role in roles]
    assert hashes[0] == hashes[1] != hashes[2]
