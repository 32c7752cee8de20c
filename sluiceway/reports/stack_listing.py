"""Collects the keys that ``sluiceway stacks`` lists for a stack, apart from its options."""

from typing import Any

from sluiceway.model.settings import Setting
from sluiceway.model.stacks import AutoDeployRule, Stack


def describe_stack(stack: Stack) -> dict[str, Any]:
    """Return the keys that are set, with what the stack inherits, as in ``sluiceway.yaml``."""
    keys = {
        "dependsOn": list(stack.depends_on),
        "envFiles": list(stack.env_files),
        "set": {setting.key: _describe_setting(setting) for setting in stack.settings},
        "protect": list(stack.rules.protect),
        "unprotect": list(stack.rules.unprotect),
        "hold": stack.rules.hold,
        "autoDeploy": [_describe_rule(rule) for rule in stack.rules.auto_deploy or ()],
        "destroy": stack.destroy,
    }
    return _omit_unset(keys)


def _describe_setting(setting: Setting) -> Any:
    if setting.is_literal:
        is_collection = isinstance(setting.literal, (dict, list))
        return {"value": setting.literal} if is_collection else setting.literal
    return _omit_unset(
        {
            "env": setting.env,
            "stack": setting.stack,
            "output": setting.output,
            "secret": setting.is_secret,
        }
    )


def _describe_rule(rule: AutoDeployRule) -> dict[str, Any]:
    return _omit_unset({"op": list(rule.ops), "type": rule.type, "paths": list(rule.paths or ())})


def _omit_unset(keys: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in keys.items() if value}
