"""The rule for files, on real checkouts: make an edit, and see whether the approval notices."""

import os
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.file_use import FileUse, mention_values, mention_words
from sluiceway.model.settings import Setting
from sluiceway.model.stacks import Stack
from sluiceway.processes import ProcessRunner
from sluiceway.runs.checkout import Checkout
from sluiceway.runs.covered_files import cover_files

ENVIRONMENT = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
APP = Stack("app", "app", "toy")
OTHER = Stack("other", "other", "toy")
FILES = {
    ".gitignore": "*.local\n",
    "sluiceway.yaml": "stacks: []\n",
    "app/main.tf": "code\n",
    "app/run.sh": "echo one\n",
    "app/site/index.html": "one\n",
    "app/.terraform.lock.hcl": "lock\n",
    "app/terraform.tfstate": "state\n",
    "other/main.tf": "code\n",
    "tools/migrate.py": "print(1)\n",
    "docs/guide.md": "words\n",
}


def git(directory, *arguments):
    settings = ["user.name=test", "user.email=test@example.com", "protocol.file.allow=always"]
    argv = ["git", *(part for setting in settings for part in ("-c", setting)), *arguments]
    subprocess.run(argv, cwd=directory, env=ENVIRONMENT, check=True, capture_output=True, timeout=60)


def write(root, name, text="edited\n"):
    (root / name).parent.mkdir(parents=True, exist_ok=True)
    (root / name).write_text(text)


def commit(root):
    git(root, "add", "--all")
    git(root, "commit", "--message=edit")


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    root = tmp_path_factory.mktemp("original")
    for name, text in FILES.items():
        write(root, name, text)
    git(root, "init", "--template=")
    commit(root)
    return root


@pytest.fixture
def root(original, tmp_path):
    return Path(shutil.copytree(original, tmp_path / "repo"))


def open_checkout(root, stack=APP, other=OTHER):
    checkout = Checkout(root, [stack, other], ["docs/**"])
    with ProcessRunner(environment=ENVIRONMENT, relay=print, shown=print, limit=1) as runner:
        checkout.read(runner)
    return checkout


def cover(root, stack=APP, *, values=(), command="", checkout=None, **fields):
    base = root / "app"
    mentions = [*mention_values(values, base), *mention_words(command, base)]
    use = FileUse(mentions, unstated="a command runs" if command else "", exempt=[base / "main.tf"], **fields)
    return cover_files(lambda: checkout or open_checkout(root, stack), stack, use, will_deploy=True)


@pytest.mark.parametrize("is_committed", [False, True])
@pytest.mark.parametrize(
    ("name", "moves"),
    [
        ("app/run.sh", True),
        ("tools/migrate.py", True),
        ("app/main.tf", False),
        ("app/.terraform.lock.hcl", False),
        ("app/terraform.tfstate", False),
        ("app/output.local", False),
        ("other/main.tf", False),
        ("docs/guide.md", False),
        ("sluiceway.yaml", False),
    ],
)
def test_a_command_covers_what_a_push_would_scan(root, name, moves, is_committed):
    command = "cd .. && python3 -m tools.migrate"
    before = cover(root, command=command)
    write(root, name)
    if is_committed and not name.endswith(".local"):
        commit(root)

    after = cover(root, command=command)

    assert (after.digest != before.digest) == moves
    assert after.uncommitted == ((name,) if moves and not is_committed else ())
    assert after.effect.type == "tracked"


@pytest.mark.parametrize(
    ("name", "mode", "moves"),
    [
        ("tools/migrate.py", 0o644, True),
        ("tools/seed", 0o755, True),
        ("tools/values.yaml", 0o644, False),
        ("other/run.sh", 0o755, False),
    ],
)
def test_a_script_that_another_stack_lists_stays_covered(root, name, mode, moves):
    other = replace(OTHER, inputs=("tools/**",))
    digests = set()
    for text in ("one", "two"):
        write(root, name, text)
        (root / name).chmod(mode)
        commit(root)
        digests.add(cover(root, command="make", checkout=open_checkout(root, other=other)).digest)

    assert (len(digests) == 2) == moves


def test_a_stated_plan_that_names_no_file_asks_git_nothing(root):
    use = FileUse(list(mention_values(["t3.micro", "", "a\0b", "x" * 5000, "/"], root / "app")))
    files = cover_files(lambda: open_checkout(root), APP, use, will_deploy=True)
    assert (files.digest, files.effect) == ("", None)

    assert cover_files(pytest.fail, APP, FileUse(), will_deploy=True).digest == ""


@pytest.mark.parametrize(
    ("use", "name", "moves"),
    [
        ({"values": ["run.sh"]}, "app/run.sh", True),
        ({"values": ["sh run.sh"]}, "app/run.sh", False),
        ({"values": ["run.sh"]}, "tools/migrate.py", False),
        ({"values": ["site"]}, "app/site/new.local", True),
        ({"values": ["site"]}, "app/site/__pycache__/a.pyc", False),
        ({"values": [".."]}, "docs/guide.md", True),
        ({"values": [".."]}, "other/main.tf", False),
        ({"values": ["."]}, "app/report.local", False),
        ({"command": "sh ../other/main.tf"}, "other/main.tf", True),
        ({"command": "cd .. && sh other/main.tf"}, "other/main.tf", True),
        ({"command": "cat ../other/*.tf"}, "other/main.tf", True),
        ({"command": 'sh "$PWD/../other/main.tf"'}, "other/main.tf", True),
        ({"command": "sh ${PWD}/../other/main.tf"}, "other/main.tf", True),
        ({"command": "cat 'my file.local'"}, "app/my file.local", True),
        ({"command": "date > log.local"}, "app/log.local", False),
    ],
)
def test_values_and_words_name_files(root, use, name, moves):
    before = cover(root, **use).digest
    write(root, name)

    assert (cover(root, **use).digest != before) == moves


@pytest.mark.parametrize(
    ("glob", "name", "moves"),
    [
        ("tools/**", "tools/migrate.py", True),
        ("tools/**", "tools/deep/new.local", True),
        ("tools/**", "tools/__pycache__/migrate.pyc", False),
        ("tools", "tools/migrate.py", True),
        ("**/*.md", "docs/guide.md", True),
        ("**/*.md", "tools/migrate.py", False),
        ("other/main.tf", "other/main.tf", True),
        ("app/**", "app/main.tf", True),
        ("app/**", "app/terraform.tfstate", False),
    ],
)
def test_inputs_always_count(root, glob, name, moves):
    stack = replace(APP, inputs=(glob,))
    before = cover(root, stack).digest
    write(root, name)

    assert (cover(root, stack).digest != before) == moves


def test_an_empty_input_counts(root):
    stack = replace(APP, inputs=("tools/**",))
    before = cover(root, stack).digest
    write(root, "tools/__init__.py", "")

    assert cover(root, stack).digest != before


def test_a_deleted_file_moves_the_digest_and_is_named(root):
    before = cover(root, command="make").digest
    (root / "tools/migrate.py").unlink()

    after = cover(root, command="make")

    assert after.digest != before
    assert after.uncommitted == ("tools/migrate.py",)


@pytest.mark.parametrize("flag", ["--assume-unchanged", "--skip-worktree"])
def test_an_edit_that_git_status_is_told_to_overlook_counts(root, flag):
    before = cover(root, command="make").digest
    git(root, "update-index", flag, "tools/migrate.py")
    assert cover(root, command="make").digest == before

    write(root, "tools/migrate.py")

    assert cover(root, command="make").digest != before


def test_other_line_endings_and_a_sparse_checkout_get_the_same_digest(root, tmp_path):
    git(tmp_path, "clone", "--config=core.autocrlf=true", str(root), "clone")
    clone = tmp_path / "clone"
    git(clone, "sparse-checkout", "set", "app", "other")
    assert (clone / "app/run.sh").read_bytes().endswith(b"\r\n")
    assert not (clone / "tools").exists()

    assert cover(clone, command="sh run.sh").digest == cover(root, command="sh run.sh").digest


def test_committing_what_was_previewed_keeps_the_digest(root):
    write(root, "tools/migrate.py")
    write(root, "app/new.sh")
    before = cover(root, command="sh new.sh").digest
    commit(root)

    assert cover(root, command="sh new.sh").digest == before


def test_a_submodule_counts_by_its_commit_and_by_its_edits(root, original, tmp_path):
    git(root, "submodule", "add", str(original), "vendor")
    commit(root)
    git(tmp_path, "clone", str(root), "clone")
    before = cover(root, command="make").digest
    assert cover(tmp_path / "clone", command="make").digest == before

    write(root, "vendor/tools/migrate.py", "one\n")
    first_edit = cover(root, command="make").digest
    write(root, "vendor/tools/migrate.py", "two\n")

    assert len({before, first_edit, cover(root, command="make").digest}) == 3


def test_a_link_counts_with_its_target(root):
    (root / "app/linked.sh").symlink_to("../other/main.tf")
    commit(root)
    before = cover(root, command="make").digest
    write(root, "other/main.tf")

    assert cover(root, command="make").digest != before


def test_a_file_that_an_earlier_deploy_of_the_job_rewrote_counts_as_it_was(root):
    checkout = open_checkout(root)
    before = cover(root, command="make").digest
    write(root, "tools/migrate.py")

    files = cover(root, command="make", checkout=checkout)

    assert files.digest == before
    assert not files.have_changed()


def test_an_edit_after_the_preview_is_noticed(root):
    files = cover(root, command="make")
    (root / "tools/migrate.py").touch()
    write(root, "docs/guide.md")
    assert not files.have_changed()

    write(root, "tools/migrate.py")

    assert files.have_changed()


@pytest.mark.parametrize(
    ("name", "text", "moves"),
    [
        ("app/run.sh", "edited", True),
        ("app/lib/new.py", "", True),
        ("app/approved.json", "", False),
        ("app/approved.json", '{\n  "version": 1,\n  "stacks": [\n', False),
        ("app/preview.md", "To deploy exactly this: `sluiceway deploy app --hash 0`", False),
        ("app/settings.json", '{"version": 1}', True),
        ("app/deploy.log", "text", False),
        ("app/.terraform/environment", "text", False),
        ("tools/migrate.py", "edited", False),
    ],
)
def test_without_git_a_command_covers_the_directory(root, name, text, moves):
    shutil.rmtree(root / ".git")
    before = cover(root, command="make")
    write(root, name, text)

    assert before.effect.type == "directory"
    assert (cover(root, command="make").digest != before.digest) == moves


def test_a_file_outside_of_the_checkout_counts_only_if_it_is_known_to_be_read(root, tmp_path):
    key = tmp_path / "key.pub"
    key.write_text("one")
    before = cover(root, paths=[key])
    key.write_text("two")

    assert cover(root, paths=[key]).digest != before.digest
    assert before.uncommitted == ("key.pub",)
    assert cover(root, values=[str(key)]).digest == ""


def test_fetched_code_counts_by_content_wherever_it_lies(root, tmp_path):
    def cover_script(directory, text):
        write(directory, "build.py", text)
        files = cover(root, command=f"python3 {directory}/build.py", fetched=[directory])
        assert files.uncommitted == ()
        return files.digest, files.read_public_code().digest

    first = cover_script(tmp_path / "a", "one")
    edited = cover_script(tmp_path / "c", "two")

    assert cover_script(tmp_path / "b", "one") == first
    assert set(first).isdisjoint(edited)


class TestWithoutKey:
    def read(self, root, stack=APP, code="code"):
        return cover(root, stack, code=code, sources=[root / "app/run.sh", root / "app/x.local"]).read_public_code()

    def test_code_settings_and_committed_files_count(self, root):
        digests = [
            self.read(root).digest,
            self.read(root, code="other").digest,
            self.read(root, replace(APP, options={"version": "2"})).digest,
            self.read(root, replace(APP, settings=(Setting("size", 10),))).digest,
            self.read(root, replace(APP, settings=(Setting("size", 2000),))).digest,
        ]
        write(root, "app/run.sh")
        digests.append(self.read(root).digest)
        commit(root)
        digests.append(self.read(root).digest)

        assert len(set(digests)) == len(digests)
        assert self.read(root).left_out == ()

    def test_no_guess_at_an_uncommitted_value_can_be_confirmed(self, root):
        stack = replace(APP, settings=(Setting("password", env="PASSWORD"),))
        results = set()
        for password in ("one", "two"):
            write(root, "app/run.sh", password)
            write(root, "app/x.local", password)
            results.add(self.read(root, stack))

        [code] = results
        assert code.left_out == ("$PASSWORD", "app/run.sh", "app/x.local")

    def test_parsed_code_counts_alike_before_and_after_its_commit(self, root):
        files = [root / "app/main.tf", root / "app/run.sh"]
        write(root, "app/main.tf")
        write(root, "app/run.sh")
        modified = cover(root, paths=files, code_files=files[1:]).read_public_code()
        commit(root)

        assert cover(root, paths=files, code_files=files[1:]).read_public_code() == modified


def test_only_files_that_another_checkout_lacks_are_untracked(root):
    write(root, "app/run.sh")
    write(root, "app/x.local")

    assert cover(root, command="sh run.sh x.local").untracked == ("app/x.local",)


def test_installed_packages_do_not_count_without_git(root):
    shutil.rmtree(root / ".git")
    before = cover(root, command="true")
    for name in ("app/node_modules/a/index.js", "app/venv/pyvenv.cfg"):
        write(root, name)

    assert cover(root, command="true").digest == before.digest
