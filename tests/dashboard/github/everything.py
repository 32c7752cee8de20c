"""Every operation of the client, called once."""

from sluiceway.dashboard.github import GitHub, State
from tests.dashboard.github.standin import state


def use_everything(github: GitHub, sha: str, run: int) -> dict[str, object]:
    """Return what each operation gave. None gives None for something that it didn't find."""
    issue, bot = github.create_issue(title="Deploys", body="old", labels=["sluiceway"]), github.viewer()
    record = github.create_deployment(sha=sha, task="web", environment="e", payload={"run": "1/1"}, description="")
    found = {
        "create_issue": issue,
        "viewer": bot,
        "create_deployment": record,
        "create_status": github.create_status(record.id, State.SUCCESS, "", "https://a.invalid"),
        "repository": github.repository(),
        "permission": github.permission("ada"),
        "issue": github.issue(issue.number),
        "open_issues": github.open_issues(bot.login, "sluiceway"),
        "write_body": github.write_body(issue.number, "new", was="old"),
        "history": github.history(issue.number),
        "update_issue": github.update_issue(issue.number, title="Other", state="closed", state_reason="not_planned"),
        "closed_issues": github.closed_issues(bot.login, "sluiceway"),
        "deployment": github.deployment(record.id),
        "deployments": github.deployments(10, task="web", environment="e", sha=sha),
        "statuses": github.statuses(record.id),
        "latest_statuses": github.latest_statuses("e", 10),
        "compare": github.compare(sha, "main"),
        "commit": github.commit("main"),
        "run": github.run(run, 1),
    }
    assert all(found.values()), found
    return {
        **found,
        "pause": github.pause(0),
        "pin": github.pin(issue),
        "add_label": github.add_label(issue.number, "other"),
        "ensure_label": github.ensure_label("third", color="0e8a16", description=""),
        "comment": github.comment(issue.number, "words"),
        "last_comments": github.last_comments(issue.number),
        "allowance": github.allowance(),
    }


def use_on_pull_requests(github: GitHub, held: state.State) -> dict[str, object]:
    """Return what the other operations gave: they need what no token of ours can make."""
    number = held.open_pull_request(held.account("ada"), "topic").number
    held.files["a/b.yaml"] = b"c: d"
    comment = github.add_comment(number, "old")
    found = {
        "add_comment": comment,
        "edit_comment": github.edit_comment(comment.id, "new"),
        "comments": [one.body for one in github.comments(number)],
        "comment_history": [one.body for one in github.comment_history(number, comment.id)],
        "delete_comment": github.delete_comment(comment.id),
        "pull_request": github.pull_request(number).head,
        "file": (github.file("a/b.yaml"), github.file("b.yaml")),
        "delete_deployment": github.delete_deployment(held.deployments[0].id),
    }
    assert (found["comments"], found["comment_history"]) == (["new"], ["new", "old"])
    assert (found["pull_request"], found["file"]) == (held.branches["topic"], (b"c: d", None))
    assert (github.comments(number), held.deployments) == ([], [])
    return found
