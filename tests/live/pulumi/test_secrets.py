"""No value is on any surface, and a plan file is private for as long as it exists.

``PulumiRepo.ended`` searches stdout and stderr of every command for secrets, and the disk for what is left.
"""

from pathlib import Path

import pytest

from tests.live.pulumi.repo import STACK, PulumiRepo, item, shown
from tests.live.repo import CANARY, SECRET, Answer

pytestmark = pytest.mark.live

FORMS = ("text", "json", "markdown", "html", "junit")
PASSWORD = "${password}"  # noqa: S105 - a reference


def everywhere(repo: PulumiRepo, *words: str) -> Answer:
    """Run a command as a talkative job does, with every report, and search them all."""
    reports = repo.machine / "reports"
    reports.mkdir(exist_ok=True)
    copies = [f"--output={form}={reports / form}" for form in FORMS]
    job = {"GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": str(reports / "summary")}
    answer = repo.run(*words, "--format=json", "--verbose", *copies, **job)
    for name in (*FORMS, "summary"):
        text = (reports / name).read_text(encoding="utf-8")
        assert ("app" in text, CANARY in text) == (True, False), name
    return answer


def test_no_value_is_in_a_report_or_the_job_log(repo: PulumiRepo) -> None:
    db = item(token=PASSWORD, text=PASSWORD, labels={"inside": f"before-{PASSWORD}", "open": CANARY})
    repo.set_secret(f"{SECRET}-1")
    repo.project({"marked": PASSWORD, "open": CANARY}, db=db)
    repo.up()
    repo.on_shelf("set", "db-1", text=f"{SECRET}-theirs", token=f"{SECRET}-theirs")
    assert shown(everywhere(repo, "drift"), "drift") == {"db": ("update", "text", "token")}

    repo.set_secret(f'{SECRET}-"2"')
    refused = item({"dependsOn": ["${db}"]}, text="refused", token=PASSWORD)
    repo.project({"marked": PASSWORD, "open": f"{CANARY}-2"}, db=db, refused=refused)
    seen = everywhere(repo, "drift")
    assert shown(seen)["db"] == ("update", "labels.inside", "text", "token")
    assert "text" in repo.run("diff", STACK).out

    # The provider quotes the secret of the item that it refuses, as JSON.
    done = everywhere(repo, "deploy", STACK, f"--hash={seen.row['hash']}", "--repair-drift")
    assert (done.row["outcome"], "the shelf refuses" in done.err) == ("failed", True)
    assert repo.items()["db-1"]["text"] == f'{SECRET}-"2"'


def test_a_secret_that_the_provider_reads_back_unmarked_is_not_a_value_to_show(repo: PulumiRepo) -> None:
    repo.set_secret(SECRET)
    repo.project(db=item(text=PASSWORD, shelf="north"))
    repo.up()
    repo.on_shelf("set", "db-1", text=f"{SECRET}-theirs")
    repo.configure(dashboard={"showValues": ["text", "shelf"]})
    repo.project(db=item(text="open", shelf="south"))
    project = repo.root / "app/Pulumi.yaml"
    project.write_text(project.read_text() + "options: {refresh: always}\n")

    (change,) = everywhere(repo, "preview").row["changes"]

    assert (change["changedKeys"], [it["path"] for it in change["values"]]) == (["shelf", "text"], ["shelf"])
    assert "text" in repo.run("diff", STACK).out


def test_program_output_is_relayed_without_secrets_or_workflow_commands(repo: PulumiRepo) -> None:
    repo.set_secret(SECRET)
    repo.python(
        "from base64 import b64encode",
        'password = pulumi.Config().require("password")',
        'print("it is", b64encode(password.encode()).decode()); print("::set-env name=X::y", file=sys.stderr)',
        'raise ValueError(f"no login with {password}")',
    )

    failed = everywhere(repo, "preview")

    # Pulumi hides the plain text itself.
    assert ("it is ***" in failed.err, "no login with [secret]" in failed.err) == (True, True), failed.err
    before, printed, _ = failed.err.partition("::set-env")
    assert not printed or "::stop-commands::" in before


def test_a_plan_file_is_private_and_gone_afterwards(repo: PulumiRepo) -> None:
    repo.project(db=item(text=CANARY))
    noted = repo.machine / "plans"
    repo.hook(
        f'for word; do case $word in --plan=*) stat -c "%a %n" "$(dirname "${{word#*=}}")" > {noted};; esac; done'
    )

    repo.put_out()

    mode, directory = noted.read_text().strip().split(" ", 1)
    assert (mode, Path(directory).exists()) == ("700", False)
    assert sorted(path.name for path in repo.root.rglob("*")) == ["Pulumi.dev.yaml", "Pulumi.yaml", "app"]
