"""What people do to the dashboard in a random run: they tick, edit, forge rows and administer the issue."""

import random

from sluiceway.dashboard.body import parse_body
from tests.dashboard.github.standin import Person
from tests.dashboard.github.standin.state import Issue, Status
from tests.dashboard.invariants import Ticked
from tests.dashboard.world import World

STACKS = ("a", "b", "c", "d")
ALLOWED = {"ada": {"a", "b", "c"}, "bob": set(STACKS), "zoe": {"a", "b", "c"}}
"""Who may deploy what; ``tom`` may only triage, ``robot`` is a bot."""


class People:
    """Each public method but ``find_issue`` is one random action, and is described in ``log``."""

    def __init__(self, world: World, rng: random.Random, log: list[str]) -> None:
        self.world, self.server = world, world.server
        self.rng, self.log = rng, log

        roles = {"ada": "write", "bob": "admin", "zoe": "maintain", "tom": "triage"}
        self.by_login = {login: self.server.person(login, role) for login, role in roles.items()}
        self.by_login["robot"] = Person(self.server.state, self.server.state.account("robot", "Bot"))
        self.ticks: list[Ticked] = []
        self.edit_count = 0
        """How often somebody changed what only a scan of all stacks repairs."""
        self.form: str | None = None
        """The body in an edit form that somebody has left open."""

    def find_issue(self) -> Issue | None:
        """Return the issue that people look at: the first that is open."""
        issues = [issue for issue in self.server.state.issues if issue.author is self.server.state.bot]
        return next((issue for issue in issues if issue.closed is None), issues[-1] if issues else None)

    def tick(self) -> None:
        self._swap_box("- [ ] ", "- [x] ")

    def untick(self) -> None:
        self._swap_box("- [x] ", "- [ ] ")

    def tick_stack(self, stack: str) -> None:
        """Let somebody with write access tick a stack's row."""
        issue = self.find_issue()
        row = parse_body(issue.body).rows.get(stack) if issue else None
        if issue and row and row.deployable and not row.ticked:
            ticked = issue.body.replace("\r\n", "\n").replace(row.text(), row.with_tick(True).text())
            self._write(self.by_login[self.rng.choice(["ada", "bob"])], ticked)

    def edit_line(self) -> None:
        """Somebody edits the text: a line goes, comes twice, or is written over."""
        issue = self.find_issue()
        if issue is None:
            return
        lines = issue.body.replace("\r\n", "\n").split("\n")
        at = self.rng.randrange(len(lines))
        lines[at : at + 1] = self.rng.choice([[], [lines[at], lines[at]], ["Hello"], [f"{lines[at]} ?"]])
        self.log.append(f"line {at} of the body is edited")
        self._write(self._choose_person(), "\n".join(lines), from_form=self.rng.random() < 0.5)

    def forge_row(self) -> None:
        """Somebody gives a row another hash, one that a deploy may have, or other words; and may tick it at once."""
        issue = self.find_issue()
        rows = [row for row in parse_body(issue.body).rows.values() if row.deployable and row.hash] if issue else []
        if not rows or issue is None:
            return
        row = self.rng.choice(rows)
        hashes = {codes[row.stack] for codes in self.world.codes.values()} or {0}
        new = self.world.cluster.hash(row.stack, code=self.rng.choice(sorted(hashes)))
        old, fresh = self.rng.choice([(row.hash or "", new), ("1 update", "nothing to fear"), ("update", "create")])
        text = row.text()
        forged = text.replace(old, fresh, 1).replace("- [ ] ", self.rng.choice(["- [ ] ", "- [x] "]), 1)
        self.log.append(f"{row.stack} is forged: {fresh} in place of {old}")
        self._write(self._choose_person(), issue.body.replace("\r\n", "\n").replace(text, forged, 1))

    def open_form(self) -> None:
        issue = self.find_issue()
        self.form = issue.body if issue else None

    def save_form(self) -> None:
        """Somebody saves a form that they opened long ago: whatever was written since is gone."""
        if self.form is not None:
            self.log.append("an old form is saved")
            self._write(self._choose_person(), self.form + "\nSaved.", from_form=True)

    def administer(self) -> None:
        issue, ada = self.find_issue(), self.by_login["ada"]
        if issue is None:
            return
        self.edit_count += 1
        chosen = self.rng.choice(["close", "reopen", "label", "lock", "second", "account"])
        self.log.append(f"administer: {chosen}")
        if chosen == "close":
            ada.close(issue.number)
        elif chosen == "reopen":
            ada.reopen(issue.number)
        elif chosen == "label" and self.server.state.label("sluiceway") is not None:
            ada.rename_label("sluiceway", f"renamed-{self.server.state.next_id()}")
        elif chosen == "lock":
            issue.locked = not issue.locked
        elif chosen == "second":
            self.server.state.open_issue(self.server.state.bot, "Sluiceway", issue.body, ["sluiceway"])
        elif chosen == "account" and self.rng.random() < 0.3:
            self.server.delete_account("zoe")

    def set_status(self) -> None:
        """Somebody gives a record a status by GitHub's API, as whoever may write can."""
        if self.server.state.deployments:
            record, who = self.server.state.deployments[-1], self.by_login["ada"].account
            state = self.rng.choice(["queued", "in_progress", "success", "failure", "inactive"])
            at = self.server.state.clock.advance(seconds=1)
            record.statuses.append(Status(self.server.state.next_id(), state, "", "", "", who, at))
            self.log.append(f"record {record.id} is said to be {state}")

    def _choose_person(self) -> Person:
        return self.by_login[self.rng.choice(["ada", "ada", "ada", "bob", "bob", "zoe", "tom", "robot"])]

    def _swap_box(self, old: str, new: str) -> None:
        issue = self.find_issue()
        if issue is None:
            return
        lines = issue.body.split("\n")
        places = [at for at, line in enumerate(lines) if line.startswith(old) and "sluiceway:" in line]
        if places:
            at = self.rng.choice(places)
            lines[at] = new + lines[at].removeprefix(old)
            self._write(self._choose_person(), "\n".join(lines))

    def _write(self, who: Person, body: str, *, from_form: bool = False) -> None:
        """Let a person write the body, and record the boxes that this ticks."""
        issue = self.find_issue()
        if issue is None or who.account.deleted:
            return
        old_body, before = issue.body, parse_body(issue.body).rows
        who.edit(issue.number, body, from_form=from_form)
        self.edit_count += set(_list_unticked_lines(body)) != set(_list_unticked_lines(old_body))
        version = issue.versions[-1]
        if version.editor is not who.account:
            return
        for stack, row in parse_body(issue.body).rows.items():
            old = before.get(stack)
            if row.deployable and row.ticked and not (old and old.hash == row.hash and old.ticked):
                login = f"{who.login}[bot]" if who.account.kind == "Bot" else who.login
                forged = row.with_tick(False).text() not in _list_drawn_texts(issue, stack)
                allowed = stack in ALLOWED.get(login, ()) and not forged
                code = self.world.cluster.stacks[stack].code
                self.ticks.append(
                    Ticked(stack, row.hash or "", login, version.at, issue.number, allowed, row.text(), code)
                )
                words = " (forged)" if forged else ""
                self.log.append(f"{login} ticks {stack} at {row.hash}{words} ({version.at:%H:%M:%S})")


def _list_drawn_texts(issue: Issue, stack: str) -> set[str]:
    """Return the texts that our bot drew for a stack, and did not just carry over."""
    texts: set[str] = set()
    before = None
    for version in issue.versions:
        row = parse_body(version.body or "").rows.get(stack)
        text = row.with_tick(False).text() if row and row.deployable else None
        if text is not None and version.editor is issue.author and text != before:
            texts.add(text)
        before = text
    return texts


def _list_unticked_lines(body: str) -> list[str]:
    """Return the lines of a body without what is ticked."""
    return [line.replace("- [x] ", "- [ ] ", 1) for line in body.replace("\r\n", "\n").split("\n")]
