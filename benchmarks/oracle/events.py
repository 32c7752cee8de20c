"""What happens to the code and the world, before an approval and between the approval and its deploy.

An event returns None if it can't happen to the stack, and else whether it matters to it: whether the stack may end as
moved. Edits of files are judged by their paths afterwards, for each stack, in ``Stack.is_affected_by``.
"""

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from benchmarks.oracle.repo import FILE_OF_NO_STACK, UNRELATED_FILE, Repo
from benchmarks.oracle.stacks.base import Stack
from benchmarks.oracle.stacks.kubernetes import KubernetesStack

SHARE_WITH_TWO_EVENTS = 0.2
SHARE_ALREADY_SCALED = 0.3
SHARE_ALREADY_DRIFTED = 0.25
SHARE_ON_APPROVED_KEYS = 0.7
"""How often someone changes what the approved code changes too. The row then looks the same, but for old values."""


@dataclass(frozen=True)
class Scene:
    """The stack that an event happens to, and what is around it."""

    stack: Stack
    bystander: Stack
    repo: Repo


def play_before_approval(stack: Stack, *, repairs: bool) -> Iterator[str]:
    """Let the objects drift in ways that leave the stack a hash. Yield the name of each event."""
    stage = stack.stage
    can_overwrite = stack.overwrites_others or repairs
    if stage.happens(SHARE_ALREADY_SCALED) and (can_overwrite or stack.ignores_count) and autoscale(stack) is not None:
        yield autoscale.__name__
    if stage.happens(SHARE_ALREADY_DRIFTED):
        overwritten = (change_by_hand, scale_stateful_set, shuffle_json) if can_overwrite else ()
        event = stage.chance.choice((delete_by_hand, expire_job, *overwritten))
        if event(stack) is not None:
            yield event.__name__


def play_after_approval(stacks: Sequence[Stack], bystander: Stack, repo: Repo) -> Iterator[tuple[str, Stack, bool]]:
    """Play one or two events. Yield the name of each, its stack, and whether it matters to that."""
    stage = bystander.stage
    weights = _WEIGHT_BY_REPO_EVENT | _WEIGHT_BY_STACK_EVENT
    for _ in range(2 if stage.happens(SHARE_WITH_TWO_EVENTS) else 1):
        matters = None
        while matters is None:
            stack = stage.chance.choice(stacks)
            [event] = stage.chance.choices(list(weights), list(weights.values()))
            matters = event(Scene(stack, bystander, repo)) if event in _WEIGHT_BY_REPO_EVENT else event(stack)
        yield event.__name__, stack, matters


def nothing(_scene: Scene) -> bool:
    return False


def commit_to_another_stack(scene: Scene) -> bool:
    bystander = scene.bystander
    bystander.code = bystander.edit(bystander.code, [bystander.own_key])
    return False


def commit_unrelated_file(scene: Scene) -> bool:
    scene.repo.other_files[UNRELATED_FILE] = scene.stack.stage.marker()
    return False


def commit_file_of_no_stack(scene: Scene) -> bool:
    scene.repo.other_files[FILE_OF_NO_STACK] = scene.stack.stage.marker()
    return False


def edit_script_without_commit(scene: Scene) -> bool | None:
    stack = scene.stack
    if "script" not in stack.code or stack.code != stack.approved:
        return None
    scene.repo.commits_edits = False
    return edit_script(stack)


def commit_comment(stack: Stack) -> bool:
    stack.code = stack.edit(stack.code, ["comment"])
    return False


def edit_code(stack: Stack) -> bool:
    stack.code = stack.edit(stack.code, [_choose_key(stack, stack.code_keys())])
    return True


def edit_script(stack: Stack) -> bool | None:
    if "script" not in stack.code:
        return None
    stack.code = stack.edit(stack.code, ["script"])
    return False


def edit_words_of_command(stack: Stack) -> bool | None:
    if "word" not in stack.code:
        return None
    stack.code = stack.edit(stack.code, ["word"])
    return True


def edit_data_file(stack: Stack) -> bool | None:
    keys = [key for key in stack.data_keys if key in stack.code]
    if not keys:
        return None
    stack.code = stack.edit(stack.code, [stack.stage.chance.choice(keys)])
    return True


def deploy_another_branch(stack: Stack) -> bool:
    branch_point = stack.base or stack.approved
    stack.deploy_unasked(stack.edit(branch_point, [_choose_key(stack, stack.code_keys())]))
    return True


def autoscale(stack: Stack) -> bool | None:
    """Set the count to a new number. That matters only if the approved deploy neither resets nor ignores it."""
    live_count = stack.read_value("count")
    if live_count is None:
        return None
    stack.change_by_hand("count", stack.stage.number())
    is_reset = live_count != stack.approved["count"] == stack.base["count"] if stack.base else False
    return not (is_reset or stack.leaves_count_alone())


def scale_stateful_set(stack: Stack) -> bool | None:
    live_count = stack.read_value("members")
    if live_count is None:
        return None
    counts = [number for number in (1, 2, 3, 4) if number not in (live_count, stack.approved["members"])]
    stack.change_by_hand("members", stack.stage.chance.choice(counts))
    return True


def change_by_hand(stack: Stack) -> bool | None:
    world = stack.read()
    keys = [key for key in stack.hand_keys() if stack.read_value(key, world) is not None]
    if not keys:
        return None
    key = _choose_key(stack, keys)
    value = stack.stage.marker()
    if key == "policy":
        policy = json.loads(stack.read_value(key, world))
        policy["Statement"].append({"Effect": "Deny", "Action": [value]})
        value = json.dumps(policy)
    stack.change_by_hand(key, value)
    return True


def shuffle_json(stack: Stack) -> bool | None:
    """Reverse the lists of a policy. That doesn't matter if the approved code overwrites the policy anyway."""
    live_policy = stack.read_value("policy") if "policy" in stack.hand_keys() else None
    if live_policy is None:
        return None
    statements = [
        {"Effect": statement["Effect"], "Action": statement["Action"][::-1]}
        for statement in reversed(json.loads(live_policy)["Statement"])
    ]
    matters = not stack.overwrites_anyway("policy")
    stack.change_by_hand("policy", json.dumps({"Statement": statements}))
    return matters


def delete_by_hand(stack: Stack) -> bool | None:
    addresses = stack.deletable_addresses()
    if not addresses:
        return None
    stack.delete_by_hand(stack.stage.chance.choice(addresses))
    return True


def expire_job(stack: Stack) -> bool | None:
    if not isinstance(stack, KubernetesStack) or not (addresses := stack.expiring_addresses()):
        return None
    stack.delete_by_hand(stack.stage.chance.choice(addresses))
    return False


def add_key_of_another_manager(stack: Stack) -> bool | None:
    if not isinstance(stack, KubernetesStack) or not stack.add_foreign_key():
        return None
    return False


def _choose_key(stack: Stack, keys: Sequence[str]) -> str:
    approved_keys = [key for key in keys if key in stack.changed_keys()]
    is_on_approved_key = stack.stage.happens(SHARE_ON_APPROVED_KEYS) and approved_keys
    return stack.stage.chance.choice(approved_keys if is_on_approved_key else keys)


_WEIGHT_BY_REPO_EVENT: dict[Callable[..., bool | None], int] = {
    nothing: 1,
    commit_to_another_stack: 2,
    commit_unrelated_file: 1,
    commit_file_of_no_stack: 2,
    edit_script_without_commit: 2,
}
_WEIGHT_BY_STACK_EVENT: dict[Callable[..., bool | None], int] = {
    commit_comment: 1,
    edit_code: 3,
    edit_script: 5,
    edit_words_of_command: 2,
    edit_data_file: 3,
    deploy_another_branch: 5,
    autoscale: 5,
    scale_stateful_set: 5,
    change_by_hand: 5,
    shuffle_json: 2,
    delete_by_hand: 3,
    expire_job: 4,
    add_key_of_another_manager: 2,
}
