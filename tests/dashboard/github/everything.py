"""Every operation of the client, called once."""

from sluiceway.dashboard.github import GitHub, State
from tests.dashboard.github.standin import state


def use_everything(github: GitHub, sha: str, run: int) -> dict[str, object]:
    """Return what each operation gave. None gives None for something that it didn't find."""
    issue, bot = github.create_issue(title="Deploys", body="old", labels=["sluiceway"]), github.get_viewer()
    record = github.create_deployment(sha=sha, task="web", environment="e", payload={"run": "1/1"}, description="")
    found = {
        "create_issue": issue,
        "get_viewer": bot,
        "create_deployment": record,
        "create_status": github.create_status(record.id, State.SUCCESS, "", "https://a.invalid"),
        "get_repository": github.get_repository(),
        "get_permission": github.get_permission("ada"),
        "get_issue": github.get_issue(issue.number),
        "list_open_issues": github.list_open_issues(bot.login, "sluiceway"),
        "write_body": github.write_body(issue.number, "new", base="old"),
        "read_history": github.read_history(issue.number),
        "update_issue": github.update_issue(issue.number, title="Other", state="closed", state_reason="not_planned"),
        "list_closed_issues": github.list_closed_issues(bot.login, "sluiceway"),
        "get_deployment": github.get_deployment(record.id),
        "list_deployments": github.list_deployments(10, task="web", environment="e", sha=sha),
        "list_statuses": github.list_statuses(record.id),
        "list_latest_statuses": github.list_latest_statuses("e", 10),
        "compare": github.compare(sha, "main"),
        "resolve_ref": github.resolve_ref("main"),
        "get_run": github.get_run(run, 1),
    }
    assert all(found.values()), found
    return {
        **found,
        "pause": github.pause(0),
        "pin": github.pin(issue),
        "add_label": github.add_label(issue.number, "other"),
        "ensure_label": github.ensure_label("third", color="0e8a16", description=""),
        "comment_on_issue": github.comment_on_issue(issue.number, "words"),
        "list_own_comments": github.list_own_comments(issue.number),
        "get_rate_limit": github.get_rate_limit(),
    }


def use_on_pull_requests(github: GitHub, held: state.State) -> dict[str, object]:
    """Return what the other operations gave: they need what no token of ours can make."""
    number = held.open_pull_request(held.account("ada"), "topic").number
    held.files["a/b.yaml"] = b"c: d"
    comment = github.add_comment(number, "old")
    found = {
        "add_comment": comment,
        "edit_comment": github.edit_comment(comment.id, "new"),
        "list_comments": [one.body for one in github.list_comments(number)],
        "read_comment_history": [one.body for one in github.read_comment_history(number, comment.id)],
        "delete_comment": github.delete_comment(comment.id),
        "get_pull_request": github.get_pull_request(number).head,
        "read_file": (github.read_file("a/b.yaml"), github.read_file("b.yaml")),
        "delete_deployment": github.delete_deployment(held.deployments[0].id),
    }
    assert (found["list_comments"], found["read_comment_history"]) == (["new"], ["new", "old"])
    assert (found["get_pull_request"], found["read_file"]) == (held.branches["topic"], (b"c: d", None))
    assert (github.list_comments(number), held.deployments) == ([], [])
    return found
