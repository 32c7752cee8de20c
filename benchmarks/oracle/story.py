"""Plays the story of one seed."""

import subprocess
from pathlib import Path
from typing import Any

from benchmarks.oracle import events
from benchmarks.oracle.approved_row import ApprovedRow
from benchmarks.oracle.judge import Approval, find_violations, is_all_done
from benchmarks.oracle.product import StoryError
from benchmarks.oracle.repo import Repo
from benchmarks.oracle.results import StackResult, StoryResult, Violation
from benchmarks.oracle.stacks.base import BYSTANDER, Stack
from benchmarks.oracle.stage import Stage, Toolbox
from benchmarks.oracle.world import World
from recorder.clusters.base import ClusterError
from tests.live.server import ServerError

SHARE_WITH_TWO_STACKS = 0.1
SHARE_OF_FIRST_DEPLOYS = 0.12
SHARE_OF_DRIFT_REPORTS = 0.2


def play(toolbox: Toolbox, stack_class: type[Stack], seed: int, directory: Path) -> StoryResult:
    result = StoryResult(toolbox.tool, seed)
    cpu_seconds_before = toolbox.cpu_seconds()
    try:
        Story(Stage(toolbox, seed, directory), stack_class, result).play()
    except (StoryError, ClusterError, ServerError, subprocess.TimeoutExpired) as error:
        result.error = str(error)
    result.cpu_seconds = round(toolbox.cpu_seconds() - cpu_seconds_before, 2)
    return result


class Story:
    """One or two stacks that are approved and deployed together, in a repo that has a third."""

    def __init__(self, stage: Stage, stack_class: type[Stack], result: StoryResult) -> None:
        self.stage, self.result = stage, result
        stack_class.prepare(stage)
        names = ("app", "api") if stage.happens(SHARE_WITH_TWO_STACKS) else ("app",)
        self.stacks = [stack_class(name, stage, is_new=stage.happens(SHARE_OF_FIRST_DEPLOYS)) for name in names]
        self.bystander = stack_class(BYSTANDER, stage, is_new=True)
        self.repo = Repo(stage, [*self.stacks, self.bystander])
        self.repairs = stack_class.checks_drift and stage.happens(SHARE_OF_DRIFT_REPORTS)
        self.report = stage.directory / "approved.json"

    def play(self) -> None:
        for stack in self.stacks:
            self._arrange(stack)
        approvals = self._preview()

        approved_files = self.repo.files()
        affected_stacks = set()
        for name, stack, matters in events.play_after_approval(self.stacks, self.bystander, self.repo):
            self.result.events.append(f"{stack.name}: {name}")
            if matters:
                affected_stacks.add(stack)
        edited_files = [path for path, content in self.repo.files().items() if content != approved_files[path]]
        for stack in self.stacks:
            if any(stack.is_affected_by(path) for path in edited_files):
                affected_stacks.add(stack)

        worlds = [stack.read() for stack in self.stacks]
        clone = self.repo.clone("runner/work/shop")
        arguments = ("deploy", f"--approved={self.report}")
        deploy_report = self.stage.directory / "deployed.json"
        rows = self.stage.toolbox.product.run(arguments, clone, self.repo.environment(), deploy_report)
        for stack, approval, before in zip(self.stacks, approvals, worlds, strict=True):
            self.result.stacks.append(_judge(approval, rows[stack.id], before, is_affected=stack in affected_stacks))

    def _arrange(self, stack: Stack) -> None:
        """Deploy a stack, change its code, and let its objects drift."""
        stack.set_up()
        if not stack.is_new:
            stack.deploy_unasked(stack.code)
            stack.code = stack.edit_for_review(stack.code)
        stack.base, stack.approved = stack.deployed, stack.code
        for name in events.play_before_approval(stack, repairs=self.repairs):
            self.result.history.append(f"{stack.name}: {name}")

    def _preview(self) -> list[Approval]:
        worlds = [stack.read() for stack in self.stacks]
        environment = dict(self.repo.environment())
        if cluster := self.stage.toolbox.cluster:
            environment["KUBECONFIG"] = str(cluster.preview_kubeconfig)
        arguments = ("drift" if self.repairs else "preview", "--values", *(stack.id for stack in self.stacks))
        rows = self.stage.toolbox.product.run(arguments, self.repo.clone("review"), environment, self.report)

        approvals = []
        for stack, world in zip(self.stacks, worlds, strict=True):
            row = rows[stack.id]
            if "hash" not in row:
                raise StoryError(f"{stack.name} has no hash: {_explain(row, row['state'])}")
            if stack.read() != world:
                raise StoryError(f"the preview of {stack.name} wrote something")
            approvals.append(Approval(stack, ApprovedRow(row), world))
        return approvals


def _judge(approval: Approval, row: dict[str, Any], before: World, *, is_affected: bool) -> StackResult:
    stack, outcome = approval.stack, row["outcome"]
    result = StackResult(stack.name, stack.describe(), outcome, is_affected)
    after = stack.read()
    result.violations += find_violations(approval, before, after)
    if outcome not in ("deployed", "failed") and after != before:
        result.violations.append(Violation("written without a deploy", f"the outcome is {outcome}"))
    if outcome != "deployed" and not is_affected:
        result.violations.append(Violation("not deployed", _explain(row, outcome)))
    if outcome == "deployed" and not is_affected and not is_all_done(approval, before, after):
        result.violations.append(Violation("not done", "the deploy left out a change of the row"))
    if outcome in ("failed", "refused"):
        result.reason = _explain(row, outcome)

    if outcome == "moved" and not stack.is_surely_outdated():
        stack.deploy_unasked(stack.code)
        after = stack.read()
        is_as_approved = not any(find_violations(approval, before, after)) and is_all_done(approval, before, after)
        result.moved_without_need = is_as_approved
    return result


def _explain(row: dict[str, Any], ending: str) -> str:
    return f"{ending}: {row['reason']['text']}" if "reason" in row else f"{ending}: {' | '.join(row['notes'])}"
