"""Describes what a unit adds to its module: the effects of a deploy, and the values to seal."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.json_trees import as_string, canonical_string
from sluiceway.adapters.opentofu.code.digests import block_digest, digest
from sluiceway.adapters.opentofu.code.evaluator import Evaluator
from sluiceway.adapters.opentofu.options import is_credential
from sluiceway.adapters.opentofu.terragrunt.dependencies import Sources
from sluiceway.adapters.opentofu.terragrunt.files import ConfigFile, Term, UnitFiles, is_known
from sluiceway.adapters.opentofu.terragrunt.hooks import Hook, may_call_run_cmd
from sluiceway.adapters.opentofu.terragrunt.origins import Origins, trace
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.adapters.opentofu.wrapping import Wrapping
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.text import join_names, make_visible
from sluiceway.repo_files import real_path

ROLE_VARIABLES = ("TG_IAM_ASSUME_ROLE", "TERRAGRUNT_IAM_ROLE")
"""They override ``iam_role``, and the first wins."""

# These say who deploys. Only the account in the role says where to.
_IDENTITY_ATTRIBUTES = (
    "iam_role", "iam_assume_role_duration", "iam_assume_role_session_name", "iam_web_identity_token",
)  # fmt: skip
_ACCOUNT = re.compile(r"(?:^|:iam::)(\d{12})(?::|$)")
_UNSTABLE_FUNCTIONS = frozenset({"timestamp", "uuid", "bcrypt"})
_MAX_NAMES = 3


def describe_wrapping(
    sources: Sources, rendered: Rendered, hooks: Sequence[Hook], scratch: Path, *, rereads: bool
) -> Wrapping:
    """``rereads`` says that the apply goes through Terragrunt, which evaluates the unit again."""
    files, environment = sources.files, sources.workplace.environment
    outputs = sources.seal_outputs(rendered)
    sealed = {
        "the unit's files": digest_unit(files),
        "the hooks": canonical_string([hook.block for hook in hooks], keep_null=True),
        "the env_vars of extra_arguments": ascii(_list_apply_variables(files, rendered)),
    }

    of_hooks = trace(files, _list_open_hook_terms(hooks))
    of_others = trace(files, _list_other_unrendered_terms(files) if rereads else ())
    variables = of_hooks.select_variables(environment)
    variables |= _drop_credentials(of_others.select_variables(environment))
    sealed |= {f"${name}": value for name, value in variables.items()}
    if "dependency" in of_hooks.words | of_others.words:
        sealed["the dependencies' outputs"] = outputs

    return Wrapping(
        scratch=scratch,
        checkout=find_checkout_top(files.directory) or real_path(sources.workplace.root),
        unit_directory=files.directory,
        sealed=sealed,
        target=outputs,
        notes=(*dict.fromkeys(sources.notes), *_describe_commands(files, hooks)),
        effects=tuple(_list_effects(files, rendered, hooks, environment)),
        uncovered=tuple(_name_values_of_job(files, environment)),
    )


def digest_unit(files: UnitFiles) -> str:
    """Digest the unit's files without their comments and layout."""
    ignored = set(_IDENTITY_ATTRIBUTES)
    if _trace_role(files).depends_on_command:
        ignored.remove("iam_role")

    def digest_file(file: ConfigFile) -> str:
        body = file.body
        attributes = {name: value for name, value in body.attributes.items() if name not in ignored}
        return block_digest(replace(body, attributes=attributes)) if body.is_complete else file.text

    return digest(sorted(map(digest_file, files.all_files)))


def list_unrendered_files(files: UnitFiles, hooks: Sequence[Hook]) -> Iterator[Path]:
    """Yield the files that an apply through Terragrunt reads for values that we don't have."""
    terms = [*_list_open_hook_terms(hooks), *_list_other_unrendered_terms(files)]
    if (role := _trace_role(files)).depends_on_command:
        terms += role.terms
    return trace(files, terms).list_data_files()


def _name_values_of_job(files: UnitFiles, environment: Mapping[str, str]) -> list[str]:
    """Name what the unit takes from the job. Without a key, that is not covered."""
    if not any(map(files.mentions, ("get_env", "run_cmd", "feature"))):
        return []

    terms: list[Term] = []
    for file in files.merged:
        attributes = file.body.attributes
        terms += [
            (file, attributes[name]) for name in attributes.keys() - set(_IDENTITY_ATTRIBUTES)
        ]
        for block in file.body.blocks_of_type("terraform", "generate", "remote_state"):
            terms += [(file, expression) for _, expression in block.all_attributes()]

    origins = trace(files, terms)
    names = [f"${name}" for name in sorted(origins.select_variables(environment))]
    return names + ["run_cmd"] * ("run_cmd" in origins.words)


# Effects


def _list_effects(
    files: UnitFiles, rendered: Rendered, hooks: Sequence[Hook], environment: Mapping[str, str]
) -> Iterator[Effect]:
    for hook in hooks:
        name = f"{hook.block_type}.{make_visible(hook.name)}"
        event = "any command" if "commands" in hook.open_terms else ", ".join(hook.events)
        yield Effect("run", type="hook", name=name, event=event)
    if may_call_run_cmd(files):
        yield Effect("run", type="run_cmd", event="any command")
    if account := _name_account(files, rendered, environment):
        yield Effect("account", name=account)


def _name_account(files: UnitFiles, rendered: Rendered, environment: Mapping[str, str]) -> str:
    roles = [environment[name] for name in ROLE_VARIABLES if environment.get(name)][:1]
    unknown = []
    if not roles:
        roles.append(as_string(rendered.tree.get("iam_role")))
        if (origins := _trace_role(files)).depends_on_command:
            choices = [text for file, value in _list_roles(files) for text in file.evaluate(value)]
            roles += [*choices, *origins.select_variables(environment).values()]
            if not all(is_known(choice) or _ACCOUNT.search(choice) for choice in choices):
                unknown.append("the one that iam_role gives for apply")

    accounts = {account for role in roles for account in _ACCOUNT.findall(role)}
    return " or ".join([*sorted(accounts), *unknown])


def _trace_role(files: UnitFiles) -> Origins:
    return trace(files, _list_roles(files) if files.depends_on_command else ())


def _list_roles(files: UnitFiles) -> Iterator[Term]:
    for file in files.merged:
        if "iam_role" in file.body.attributes:
            yield file, file.body.attributes["iam_role"]


def _describe_commands(files: UnitFiles, hooks: Sequence[Hook]) -> Iterator[str]:
    if hooks:
        names = join_names(sorted({make_visible(hook.name) for hook in hooks}), _MAX_NAMES)
        yield Note(f"Terragrunt runs hooks outside the plan: {names}", REPEATS_EFFECT)
    if may_call_run_cmd(files):
        yield Note("Terragrunt runs commands outside the plan, with run_cmd", REPEATS_EFFECT)

    for hook in hooks:
        blocks = [item for item in files.blocks(hook.block_type) if item[1].labels == (hook.name,)]
        words = [(file, block.attributes.get("execute", ())) for file, block in blocks[-1:]]
        for function in sorted(_UNSTABLE_FUNCTIONS & trace(files, words).words):
            yield (
                f"the hook {make_visible(hook.name)} uses {function}(), so an approval that covers "
                "its words can't last. Let its command work out that value"
            )


# Values that the plan doesn't have


def _list_open_hook_terms(hooks: Sequence[Hook]) -> Iterator[Term]:
    for hook in hooks:
        for terms in hook.open_terms.values():
            yield from terms


def _list_other_unrendered_terms(files: UnitFiles) -> Iterator[Term]:
    """Yield the words of ``run_cmd``, and what else an apply may do without ``render`` saying so."""
    yield from files.list_run_cmd_arguments()
    if not files.depends_on_command:
        return

    terms = []
    for file, block in files.blocks("extra_arguments", "generate"):
        terms += [(file, expression) for expression in block.attributes.values()]
    # The command may decide whether a `run_cmd` runs at all.
    for file in files.all_files:
        expressions = [expression for _, expression in file.body.all_attributes()]
        terms += [(file, tokens) for tokens in expressions if "run_cmd" in " ".join(tokens)]
    yield from (term for term in terms if trace(files, [term]).depends_on_command)


def _list_apply_variables(files: UnitFiles, rendered: Rendered) -> list[tuple[str, str]]:
    """Return the ``env_vars`` of an apply, except credentials and what the plan has from the job."""
    of_plan = rendered.get_extra_arguments("plan").environment
    of_apply = _drop_credentials(rendered.get_extra_arguments("apply").environment)
    return [
        (name, value)
        for name, value in sorted(of_apply.items())
        if of_plan.get(name) != value or not _is_from_job(files, name)
    ]


def _is_from_job(files: UnitFiles, variable: str) -> bool:
    terms = []
    for file, block in files.blocks("extra_arguments"):
        expression = block.attributes.get("env_vars", ())
        entries = Evaluator({}).read_object(expression) if expression[:1] == ("{",) else {}
        terms.append((file, entries.get(variable, ()) if entries else expression))
    return not trace(files, terms).words.isdisjoint(("get_env", "run_cmd"))


def _drop_credentials(variables: Mapping[str, str]) -> dict[str, str]:
    return {
        name: value for name, value in variables.items() if not is_credential(name.lower(), value)
    }
