"""What can go wrong has its own reason and next step. Nothing is lost, and no lock stays."""

import shlex
import signal
from typing import Any

import pytest

from tests.live.opentofu.repo import PROVIDERS, TofuRepo, item
from tests.live.repo import CANARY, SECRET, Answer, running
from tests.live.test_ending import until

pytestmark = pytest.mark.live

WRONG_LOCK = f'provider "example.test/acme/shelf" {{\nversion = "1.0.0"\nhashes = ["h1:{"A" * 43}="]\n}}\n'


def reason_of(answer: Answer) -> Any:
    assert (answer.code, answer.row["state"], "hash" in answer.row) == (1, "preview-failed", False)
    return answer.row["reason"]


@pytest.mark.parametrize(
    ("file", "text", "detail", "advice"),
    [
        ("more.tf", 'variable "region" {}', "variable-missing", "TF_VAR_region"),
        ("main.tf", PROVIDERS.replace("acme/shelf", "acme/absent"), None, "provider"),
        (".terraform.lock.hcl", WRONG_LOCK, "not-initialised", "providers lock"),
        ("terraform.tfstate", f"{SECRET} is not JSON", "state-unreadable", "state"),
    ],
    ids=["variable-missing", "provider-missing", "wrong-checksum", "state-is-not-json"],
)
def test_a_wrong_file_is_told_and_stays_as_it_is(repo: TofuRepo, file, text, detail, advice) -> None:
    repo.module(item("db"))
    written = repo.write(f"app/{file}", text)

    reason = reason_of(repo.preview())

    assert detail in (None, reason.get("detail")), reason
    assert advice in reason["text"]
    assert (written.read_text(), repo.items(), repo.locks()) == (text, {}, [])


def test_a_backend_that_is_not_initialised(repo: TofuRepo) -> None:
    repo.module(item("db"))
    backend = shlex.quote('terraform {\nbackend "local" { path = "other.tfstate" }\n}')
    repo.hook(f"[ $1 != plan ] || echo {backend} > backend.tf")

    assert reason_of(repo.preview())["detail"] == "not-initialised"


def test_a_plan_of_another_format_is_not_read(repo: TofuRepo) -> None:
    repo.module(item("db"))
    newer = """sed 's/"format_version":"1[.]/"format_version":"2./'"""
    repo.hook(f'[ $1 != show ] || {{ "$tool" "$@" | {newer}; exit; }}')

    reason = reason_of(repo.preview())

    assert (reason["kind"], "format_version" in reason["text"]) == ("unreadable-output", True)


def test_flags_that_the_job_adds_to_every_plan_delete_nothing(repo: TofuRepo) -> None:
    repo.module(item("db"))
    approved = repo.put_out(TF_CLI_ARGS_plan="-parallelism=2").row["hash"]
    job = {"TF_CLI_ARGS_plan": f"-destroy -var=x={CANARY}"}

    for answer in (repo.preview(**job), repo.deploy(approved, **job)):
        reason = answer.row["reason"]
        assert (answer.code, reason["kind"], answer.argv("plan")) == (1, "preparation-failed", [])
        assert "TF_CLI_ARGS_plan" in reason["text"]
    assert list(repo.items()) == ["db"]


@pytest.mark.parametrize("repo", ["opentofu"], indirect=True)
def test_a_wrong_key_is_no_lock_problem_and_leaves_the_state(repo: TofuRepo) -> None:
    repo.module(
        'variable "passphrase" { sensitive = true }',
        'terraform {\nencryption {\nkey_provider "pbkdf2" "key" { passphrase = var.passphrase }\n'
        'method "aes_gcm" "aes" { keys = key_provider.pbkdf2.key }\nstate { method = method.aes_gcm.aes }\n}\n}',
        item("db"),
    )
    repo.put_out(TF_VAR_passphrase=f"{SECRET}-the-right-one")
    state = repo.state_file.read_bytes()

    reason = reason_of(repo.preview(TF_VAR_passphrase=f"{SECRET}-the-wrong-one"))

    assert (reason["detail"], repo.state_file.read_bytes(), repo.locks()) == ("state-unreadable", state, [])


def test_a_lock_is_waited_for_and_never_broken(repo: TofuRepo) -> None:
    repo.write("app/main.tf", 'resource "terraform_data" "one" {}')
    approved = repo.preview().row["hash"]
    # It holds the lock for as long as it waits for a yes.
    with repo.someone("apply") as colleague:
        until(repo.locks)
        repo.hook('[ $1 != plan ] || set -- "$@" -lock-timeout=1s')  # not a whole minute
        assert reason_of(repo.deploy(approved))["detail"] == "state-locked"
        assert (colleague.poll(), len(repo.locks()), repo.state()) == (None, 1, {})

        repo.hook("")
        before = len(repo.calls())
        with repo.start("deploy", "app", f"--hash={approved}", "--format=json") as process:
            until(lambda: any(call[0] == "plan" for call in repo.calls()[before:]))
            colleague.communicate(b"no\n", timeout=60)
            assert repo.ended(process).row["outcome"] == "deployed"
    assert (list(repo.state()), repo.locks()) == (["terraform_data.one"], [])


def test_a_state_that_moves_between_plan_and_apply(repo: TofuRepo) -> None:
    repo.module(item("db", size=1))
    repo.put_out()
    repo.module(item("db", size=2))
    approved = repo.preview().row["hash"]
    repo.hook('[ $1 != apply ] || "$tool" taint shelf_item.db >/dev/null')

    moved = repo.deploy(approved)

    assert (moved.code, moved.row["outcome"], repo.items()["db"]["size"]) == (1, "moved", 1)


def test_sigterm_in_the_middle_of_an_apply(repo: TofuRepo) -> None:
    repo.module(
        item("first"),
        item("slow", "depends_on = [shelf_item.first]", wait=5),
        item("last", "depends_on = [shelf_item.slow]"),
    )
    approved = repo.preview().row["hash"]
    sessions = repo.machine / "sessions"
    repo.hook(f'echo $$ >> "{sessions}"')

    with repo.start("deploy", "app", f"--hash={approved}", "--format=json") as process:
        # The provider may still be writing the file, so it is not read here.
        until(lambda: (repo.machine / "shelf/first.json").exists() or process.poll() is not None)
        process.send_signal(signal.SIGTERM)
        ended = repo.ended(process)

    # Whatever was made is in the state and on the row, and the next preview shows the rest.
    made = {f"shelf_item.{name}" for name in repo.items()}
    assert (ended.code, ended.row["outcome"]) == (128 + signal.SIGTERM, "failed")
    assert made == set(repo.state()) == set(ended.row["done"]["applied"])
    assert (repo.locks(), running(sessions)) == ([], [])
    assert repo.preview().changes.keys() == {"shelf_item.slow", "shelf_item.last"} - made != set()


def test_a_tool_that_dies_in_an_apply_leaves_its_lock_and_the_row_says_so(repo: TofuRepo) -> None:
    # As when the machine runs out of memory.
    repo.write(
        "app/main.tf", 'resource "terraform_data" "a" {\nprovisioner "local-exec" { command = "kill -9 $PPID" }\n}'
    )

    died = repo.deploy(repo.preview().row["hash"])

    assert (died.code, died.row["outcome"], len(repo.locks())) == (1, "failed", 1)
    assert "force-unlock" in died.notes
