"""What a unit adds to an approval, from its files and from a copy laid out as Terragrunt does."""

import os
import time
from types import SimpleNamespace

import pytest

from sluiceway.adapters.file_use import FileUse, Mention
from sluiceway.adapters.opentofu.terragrunt.approval import describe_wrapping
from sluiceway.adapters.opentofu.terragrunt.file_use import describe_file_use
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles
from sluiceway.adapters.opentofu.terragrunt.hooks import find_hooks
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.adapters.opentofu.terragrunt.working_copy import inspect_copy
from tests.messages.catalog import lay

IS_APPLY = 'get_terraform_command() == "apply"'
FIRST, SECOND = "1" * 12, "2" * 12
COPY = "scratch/cache/unit/source"


def role(account, name="deploy"):
    return f"arn:aws:iam::{account}:role/{name}"


def prepare(top, text, tree=None, environment=None):
    """Return a unit whose apply goes through Terragrunt. ``tree`` is what ``render`` printed."""
    lay({"repo/unit/terragrunt.hcl": text}, top)
    files, rendered = UnitFiles(top / "repo/unit"), Rendered(top / "repo/unit", tree or {})
    workplace = SimpleNamespace(root=top / "repo", environment=environment or {})
    sources = SimpleNamespace(files=files, workplace=workplace, notes=[], seal_outputs=lambda _: "outputs")
    hooks = tuple(find_hooks(files, rendered))
    return SimpleNamespace(
        files=files,
        hooks=hooks,
        wrapping=describe_wrapping(sources, rendered, hooks, top / "scratch", rereads=True),
        copy=inspect_copy(
            files, rendered, top / "scratch/cache", (top / COPY / "app").relative_to(top / "scratch/cache")
        ),
        wrapped_subcommands={"apply"},
        terragrunt=SimpleNamespace(start_time=time.time()),
    )


def render_hook(*words, commands=("apply",)):
    return {"terraform": {"after_hook": {"a": {"name": "a", "commands": list(commands), "execute": list(words)}}}}


@pytest.mark.parametrize(
    ("expression", "rendered", "environment", "account"),
    [
        ("local.role", role(FIRST), {}, FIRST),
        ("local.role", role(FIRST), {"TERRAGRUNT_IAM_ROLE": role(SECOND)}, SECOND),
        ("null", "", {"TG_IAM_ASSUME_ROLE": role(FIRST), "TERRAGRUNT_IAM_ROLE": role(SECOND)}, FIRST),
        ("null", "", {}, None),
        (f'{IS_APPLY} ? "{role(FIRST)}" : "{role(FIRST, "read")}"', role(FIRST, "read"), {}, FIRST),
        (f'{IS_APPLY} ? "{role(SECOND)}" : "{role(FIRST)}"', role(FIRST), {}, f"{FIRST} or {SECOND}"),
        (f'{IS_APPLY} ? file("role") : ""', "", {}, "the one that iam_role gives for apply"),
    ],
)
def test_account(tmp_path, expression, rendered, environment, account):
    unit = prepare(tmp_path, f"iam_role = {expression}", {"iam_role": rendered}, environment)
    assert [effect.name for effect in unit.wrapping.effects] == ([account] if account else [])


@pytest.mark.parametrize(("condition", "counts"), [("true", False), (IS_APPLY, True)])
def test_text_of_the_role_counts_only_if_render_may_not_show_it(tmp_path, condition, counts):
    first, second = (prepare(tmp_path, f'iam_role = {condition} ? "{name}" : ""').wrapping.sealed for name in "ab")
    assert (first != second) == counts


@pytest.mark.parametrize(
    ("word", "names"),
    [
        ("local.plain", {"$A"}),
        ('get_env("B", get_env("A"))', {"$A", "$B"}),
        ('get_env("${upper("a")}B")', {"$B", "$AB"}),
        ("local.read.locals.other", {"$B"}),
        ("local.read.inputs.any", {"$AB"}),
        ('local.read["inputs"].any', {"$AB"}),
        ("dependency.net.outputs.id", {"the dependencies' outputs"}),
        ('"inputs"', set()),
    ],
)
def test_word_that_only_apply_gets_is_sealed_by_its_origins(tmp_path, word, names):
    lay({"repo/read.hcl": 'locals { other = get_env("B") }\ninputs = { any = get_env("AB") }'}, tmp_path)
    text = f"""
        locals {{
          plain = get_env("A")
          read  = read_terragrunt_config("../read.hcl")
        }}
        terraform {{
          after_hook "a" {{ execute = [{IS_APPLY} ? {word} : ""] }}
        }}"""
    sealed = prepare(tmp_path, text, render_hook(""), dict.fromkeys(("A", "B", "AB", "C"), "value")).wrapping.sealed
    assert sealed.keys() - prepare(tmp_path, "").wrapping.sealed.keys() == names


@pytest.mark.parametrize(
    ("name", "expression", "commands", "counts"),
    [
        ("REGION", 'file("region")', ["plan", "apply"], True),
        ("PROFILE", 'get_env("PROFILE")', ["plan", "apply"], False),
        ("TARGET", 'get_env("TARGET")', ["apply"], True),
        ("API_TOKEN", 'get_env("TOKEN")', ["apply"], False),
    ],
)
def test_env_vars_of_apply(tmp_path, name, expression, commands, counts):
    text = f'terraform {{\nextra_arguments "a" {{ env_vars = {{ {name} = {expression}, B = get_env("B") }} }}\n}}'
    trees = [{"extra_arguments": {"a": {"commands": commands, "env_vars": {name: value}}}} for value in "ab"]
    first, second = (prepare(tmp_path, text, {"terraform": tree}).wrapping.sealed for tree in trees)
    assert (first != second) == counts


def list_covered(top, use):
    """Name each covered file by its place, and give the content of those that were exported."""
    names = {os.path.relpath(os.path.normpath(item.base / item.text), top) for item in use.mentions}
    for path in use.paths:
        if path.parent == top / "scratch":
            names |= {f"{file.relative_to(path)}: {file.read_text()}" for file in path.rglob("*") if file.is_file()}
        else:
            names.add(os.path.relpath(path, top))
    return names


@pytest.mark.parametrize(
    ("value", "covered"),
    [
        ("own.txt", {"repo/unit/own.txt"}),
        ("../shared.txt", {"repo/modules/shared.txt"}),
        ("assets", {"repo/modules/app/assets/a.txt", "assets/built.txt: in <checkout>"}),
        (".", {"repo/unit", "repo/modules/app"}),
        ("absent.txt", set()),
    ],
)
def test_value_in_the_copy_of_a_local_module_stands_for_the_original(tmp_path, value, covered):
    originals = {"repo/unit/own.txt": "own", "repo/modules/shared.txt": "shared", "repo/modules/app/assets/a.txt": "a"}
    copies = {"app/own.txt": "own", "shared.txt": "shared", "app/assets/a.txt": "a", ".terragrunt-source-manifest": ""}
    lay(originals, tmp_path)
    lay(copies | {"app/assets/built.txt": f"in {tmp_path}/repo"}, tmp_path / COPY)
    unit = prepare(tmp_path, 'terraform { source = "../modules//app" }')
    use = describe_file_use(unit, {}, FileUse(mentions=[Mention(value, unit.copy.directory)]))
    assert list_covered(tmp_path, use) == covered


@pytest.mark.parametrize(
    ("commands", "covered"),
    [
        (["plan"], {f"{COPY}/app/hook.sh"}),
        (["plan", "apply"], {f"{COPY}/app/hook.sh", f"{COPY}/lib.sh", "made.sh: made"}),
        (["apply"], {f"{COPY}/app/hook.sh", f"{COPY}/lib.sh", "made.sh: made", "out.txt: out"}),
    ],
)
def test_download_counts_as_it_was_before_the_hooks(tmp_path, commands, covered):
    lay({"repo/unit/job.log": "log"}, tmp_path)
    lay({"app/hook.sh": "", "lib.sh": "", "app/job.log": "log", "app/made.sh": "made"}, tmp_path / COPY)
    tree = render_hook("sh", "hook.sh", "out.txt", commands=commands) | {"generate": {"a": {"path": "made.sh"}}}
    unit = prepare(tmp_path, 'generate "a" { disable_signature = true }', tree)
    lay({"app/out.txt": "out", "app/unnamed.txt": ""}, tmp_path / COPY)

    use = describe_file_use(unit, {}, FileUse())
    assert (list_covered(tmp_path, use), bool(use.unstated)) == (covered, "apply" in commands)
