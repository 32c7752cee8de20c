"""What can go wrong has its own reason and next step. Nothing is lost, and no process stays."""

import json
import os
import shutil
import signal
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest

from tests.live.pulumi.repo import STACK, PulumiRepo, item, shown, urn
from tests.live.repo import SECONDS, Answer, running
from tests.live.test_ending import until

pytestmark = pytest.mark.live


@pytest.fixture(autouse=True)
def asked_for(repo: PulumiRepo) -> None:
    """Name the stack: in a repo that asks for no Pulumi stack, a failed preview leaves the exit code alone."""
    repo.configure({"path": "app", "name": "dev"})


def reason_of(answer: Answer) -> Any:
    assert (answer.code, answer.row["state"], "hash" in answer.row) == (1, "preview-failed", False), answer.row
    return answer.row["reason"]


def tells(answer: Answer, detail: str, advice: str) -> bool:
    reason = reason_of(answer)
    assert (reason.get("detail"), advice in reason["text"]) == (detail, True), reason
    return True


def test_a_stack_that_the_backend_lacks_is_not_made(repo: PulumiRepo) -> None:
    repo.write("app/Pulumi.prod.yaml", "config: {}\n")

    assert tells(repo.preview("app:prod"), "stack-missing", "pulumi stack init prod")
    assert not repo.state_file.with_stem("prod").exists()


def test_a_passphrase_that_is_wrong_or_missing(repo: PulumiRepo) -> None:
    repo.set_secret("anything")
    repo.environment["PULUMI_CONFIG_PASSPHRASE"] = "another"  # noqa: S105 - it opens nothing
    assert tells(repo.preview(), "passphrase", "PULUMI_CONFIG_PASSPHRASE")
    del repo.environment["PULUMI_CONFIG_PASSPHRASE"]
    assert tells(repo.preview(), "passphrase", "PULUMI_CONFIG_PASSPHRASE")


class Refusing(BaseHTTPRequestHandler):
    """A service that knows no token."""

    def do_GET(self) -> None:
        self.send_response(401)
        self.end_headers()
        self.wfile.write(json.dumps({"code": 401, "message": "Unauthorized"}).encode())

    do_POST = do_GET  # noqa: N815 - the server's name

    def log_message(self, *_: object) -> None:
        """Keep the tests' output clean."""


@pytest.fixture
def service() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Refusing) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_not_logged_in_fails_only_a_stack_that_was_asked_for(repo: PulumiRepo, service: str) -> None:
    # Without a backend Pulumi would turn to its makers' service.
    repo.environment |= {"PULUMI_BACKEND_URL": service, "PULUMI_API": service}
    repo.configure()
    found = repo.preview()
    assert (found.code, "pulumi login" in found.out) == (0, True)

    repo.configure({"path": "app", "name": "dev"})
    assert tells(repo.preview(), "denied", "pulumi login")
    assert tells(repo.preview(PULUMI_ACCESS_TOKEN="pul-expired"), "denied", "PULUMI_ACCESS_TOKEN")  # noqa: S106


@pytest.mark.parametrize("line", ['raise KeyError("no such zone")', "os._exit(3)"], ids=["throws", "dies"])
def test_a_program_that_fails_has_no_row_of_what_it_got_to(repo: PulumiRepo, line: str) -> None:
    repo.python('item("db"); print("no such zone")', line)

    failed = repo.preview()

    assert (reason_of(failed)["kind"], "no such zone" in failed.err) == ("tool-error", True)
    assert line.startswith("os.") or tells(failed, "program-error", "log")


def test_a_program_that_prints_rubbish_changes_no_row(repo: PulumiRepo) -> None:
    step = {"resOutputsEvent": {"metadata": {"op": "delete", "urn": urn("other"), "type": "shelf:index:Item"}}}
    repo.python(
        f"print({json.dumps(step)!r})",
        'os.write(1, b"\\xff\\x00\\x1b[31m{\\r\\n" + b"x" * 200_000 + b"\\n")',
        'print("error: incorrect passphrase", file=sys.stderr)',
        'item("db")',
    )

    done = repo.put_out()

    assert (shown(done), list(repo.items()), "\x1b" in done.err) == ({"db": ("create",)}, ["db-1"], False)


def test_a_missing_provider_or_language_host(repo: PulumiRepo) -> None:
    repo.project(db=item())
    shutil.rmtree(repo.machine / "pulumi-home/plugins")
    failed = repo.preview()
    assert tells(failed, "plugin-missing", "pulumi install")
    assert "shelf" in failed.row["reason"]["text"]

    repo.write("app/Pulumi.yaml", "name: app\nruntime: cobol\n")
    assert tells(repo.preview(), "plugin-missing", "cobol")


def test_a_lock_is_named_and_never_broken(repo: PulumiRepo) -> None:
    repo.project(db=item(text="1"))
    repo.up()
    repo.project(db=item(text="slow"))
    with repo.someone("up", "--yes", "--skip-preview", "--stack=dev") as colleague:
        try:
            until(repo.busy)
            locks = repo.locks()
            repo.project(db=item(text="2"))
            refused = repo.deploy(repo.preview().row["hash"])
            assert (refused.code, refused.row["reason"]["detail"], repo.locks()) == (1, "lock-held", locks)
            assert [word in refused.row["reason"]["text"] for word in (str(colleague.pid), "pulumi cancel")] == [
                True
            ] * 2
        finally:
            for file in repo.busy():
                file.unlink()
    assert (colleague.returncode, repo.items()["db-1"]["text"]) == (0, "slow")


@pytest.fixture
def sessions(repo: PulumiRepo) -> Path:
    """The file that notes the session of each ``pulumi up``, which its plugins are in too."""
    file = repo.machine / "sessions"
    file.touch()
    repo.hook(f"[ $1 != up ] || echo $$ >> {file}")
    return file


def test_a_deploy_that_is_interrupted_ends_its_write_and_leaves_no_lock(repo: PulumiRepo, sessions) -> None:
    repo.project(db=item(text="slow"))
    with repo.start("deploy", STACK, f"--hash={repo.preview().row['hash']}", "--format=json") as process:
        until(repo.busy)
        process.send_signal(signal.SIGTERM)
        repo.busy()[0].unlink()
        repo.ended(process)

    until(lambda: not running(sessions))
    assert (repo.state()["db"]["id"], list(repo.items()), repo.locks()) == ("db-1", ["db-1"], [])


def test_a_cancelled_job_lets_the_write_end_although_the_runner_kills_its_step(
    repo: PulumiRepo, tmp_path: Path
) -> None:
    repo.project(db=item(text="slow"))
    (tmp_path / "step").mkdir()
    step = {"GITHUB_ACTIONS": "true", "SLUICEWAY_STEP_DIRECTORY": str(tmp_path / "step")}
    detached, approval = ("-m", "sluiceway.processes.detached"), f"--hash={repo.preview().row['hash']}"
    with repo.start("deploy", STACK, approval, "--format=json", python=detached, **step) as first:
        until(repo.busy)
        for number, seconds in ((signal.SIGINT, 1.5), (signal.SIGTERM, 0.5), (signal.SIGKILL, 0)):
            first.send_signal(number)
            time.sleep(seconds)
    with repo.start(python=detached, **step) as second:
        repo.busy()[0].unlink()
        report, _ = second.communicate(timeout=SECONDS)

    assert [row["stack"] for row in json.loads(report)["stacks"]] == [STACK]
    assert (repo.state()["db"]["id"], list(repo.items()), repo.locks()) == ("db-1", ["db-1"], [])


def test_a_killed_deploy_takes_its_provider_along_and_the_next_one_waits(repo: PulumiRepo, sessions) -> None:
    repo.project(db=item(text="slow"))
    with repo.start("deploy", STACK, f"--hash={repo.preview().row['hash']}", "--format=json") as process:
        until(repo.busy)
        assert repo.busy()[0].read_text() in running(sessions)
        os.kill(int(sessions.read_text()), signal.SIGKILL)
        killed = repo.ended(process)

    assert (killed.code, killed.row["outcome"]) == (1, "failed")
    until(lambda: not running(sessions))

    repo.project(db=item(text="quick"))
    repo.pulumi("cancel", "--yes", "--stack=dev")
    seen = repo.preview()
    refused = repo.deploy(seen.row["hash"])
    assert ("db: its create was interrupted" in seen.notes, "--clear-pending-creates" in refused.out) == (True, True)
    assert (refused.code, refused.argv("up"), repo.items()) == (1, [], {})

    repo.pulumi("refresh", "--clear-pending-creates", "--yes", "--skip-preview", "--stack=dev")
    repo.put_out()
    assert list(repo.items()) == ["db-1"]
