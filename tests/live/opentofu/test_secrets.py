"""No value is on any surface, and a plan file is private for as long as it exists.

``TofuRepo.ended`` searches stdout and stderr of every command, and the disk for what is left.
"""

from pathlib import Path

import pytest

from tests.live.opentofu.repo import TofuRepo, item
from tests.live.repo import CANARY, SECRET, Answer

pytestmark = pytest.mark.live

FORMS = ("text", "json", "markdown", "html", "junit")


def module(repo: TofuRepo, edition: int, *more: str) -> None:
    """Write secrets into every place that holds one: keys, copies, sets, blocks, outputs and what a command prints."""
    secret = f"{SECRET}-{edition}"
    repo.write("app/secret.tfvars", f'settings = {{ "{secret}-key" = "{secret}-value" }}\nlogin = "{secret}-login"')
    repo.module(
        'variable "settings" { sensitive = true }',
        'variable "login" {\ntype = string\nsensitive = true\nephemeral = true\n}',
        item("map", "tags = var.settings", password=f"{secret}-password", any={"open": f"{CANARY}-{edition}"}),
        item("set", f'labels = [sensitive("{secret}-label")]\nstep {{ key = "{secret}-step" }}'),
        item("hidden", f"secret_wo = var.login\nsecret_wo_version = {edition}"),
        f'resource "terraform_data" "run" {{\ntriggers_replace = {edition}\n'
        f'provisioner "local-exec" {{ command = "echo {secret}-printed; echo ::set-env name=X::y" }}\n}}',
        'output "settings" {\nvalue = var.settings\nsensitive = true\n}',
        *more,
    )
    repo.only(varFiles=["secret.tfvars"])


def everywhere(repo: TofuRepo, *words: str) -> Answer:
    """Run a command as a talkative job does, with every report, and search them all."""
    reports = repo.machine / "reports"
    reports.mkdir(exist_ok=True)
    copies = [f"--output={form}={reports / form}" for form in FORMS]
    job = {"GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": str(reports / "summary"), "TF_LOG": "trace"}
    job["TF_TEMP_LOG_PATH"] = str(reports / "trace")
    (reports / "trace").touch()
    answer = repo.run(*words, "--format=json", "--verbose", *copies, **job)
    for name in (*FORMS, "summary"):
        text = (reports / name).read_text(encoding="utf-8")
        assert ("app" in text, CANARY in text) == (True, False), name
    assert (reports / "trace").read_bytes() == b""
    assert CANARY not in answer.err
    assert "::set-env" not in answer.out + answer.err
    return answer


def test_no_value_is_in_a_report_or_the_job_log(repo: TofuRepo) -> None:
    module(repo, 1)
    repo.put_out()
    repo.on_shelf("set", "map", tags={f"{SECRET}-by-hand": "1"}, password=f"{SECRET}-theirs")
    assert everywhere(repo, "drift").row["drift"]

    module(repo, 2, item("refused", password=f"{SECRET}-quoted"))
    seen = everywhere(repo, "preview")
    assert {"tags", "tags_all", "password", "any.open"} <= set(seen.changes["shelf_item.map"])

    # The provider quotes the password of the item that it refuses.
    done = everywhere(repo, "deploy", "app", f"--hash={seen.row['hash']}")
    assert (done.row["outcome"], "the shelf refuses" in done.err) == ("failed", True)
    assert repo.items()["map"]["tags"] == {f"{SECRET}-2-key": f"{SECRET}-2-value"}


def test_an_error_is_relayed_without_the_code_and_the_variables_that_it_quotes(repo: TofuRepo) -> None:
    repo.module(
        f'variable "plain" {{ default = "{CANARY}-variable" }}',
        item("db", f'size = length("{SECRET}-literal") + var.plain'),
    )
    failed = everywhere(repo, "preview")
    assert (failed.row["state"], "Invalid operand" in failed.err) == ("preview-failed", True)


def test_a_plan_file_is_private_and_gone_afterwards(repo: TofuRepo) -> None:
    repo.module(item("db", password=SECRET))
    noted = repo.machine / "plans"
    repo.hook(f'case $1 in show|apply) for plan; do :; done; stat -c "%a %n" "$plan" "${{plan%/*}}" >> {noted};; esac')

    repo.put_out("--repair-drift")

    modes, paths = zip(*(line.split(" ", 1) for line in noted.read_text().splitlines()), strict=True)
    assert (set(modes[::2]), set(modes[1::2])) == ({"600"}, {"700"})
    assert [path for path in paths if Path(path).exists()] == []
