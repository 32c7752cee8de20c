from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Destination
from tests.strategies import for_each


def advised(text: str, *, is_explicit: bool = True) -> str:
    reason, destination = Reason("tool-error", "it failed", text), Destination("context", "my prod", is_explicit)
    row = Row("web", "helm", "pending", notes=(text,), reason=reason, drift_reason=reason, destination=destination)
    row = add_context_to_commands(row)
    assert row.notes[0] == row.reason.next_step == row.drift_reason.next_step
    return row.notes[0]


def test_each_command_of_a_pipeline_gets_its_own_flag() -> None:
    assert advised("Run `helm get manifest web | kubectl apply -f -` or `helm rollback web 2`.") == (
        "Run `helm get manifest web --kube-context='my prod' | kubectl apply -f - --context='my prod'` "
        "or `helm rollback web 2 --kube-context='my prod'`."
    )


def test_each_command_of_a_subshell_gets_the_flag() -> None:
    steps = (
        "d=$(mktemp -d)",
        "trap 'rm -r \"$d\"' EXIT",
        'helm dependency build "$d"/c',
        'helm template web ./ --dry-run=server --output-dir="$d"{helm}',
        "kubectl apply --server-side -f \"$d\"/'a && (b).yaml'{kubectl}",
    )
    script = f"`({' && '.join(steps)})`"
    with_flags = script.format(helm=" --kube-context='my prod'", kubectl=" --context='my prod'")
    assert advised(script.format(helm="", kubectl="")) == with_flags


@for_each(["kubectl auth can-i --list", "kubectl get apiservices", "kubectl describe crd", "kubectl edit secret"])
def test_commands_that_read_or_edit_get_the_flag_too(command: str) -> None:
    assert advised(f"`{command}`") == f"`{command} --context='my prod'`"


@for_each(["`helm repo add a b`", "`kubectl config get-contexts`", "`helm get values`", "kubectl delete pod a"])
def test_other_commands_and_plain_text_are_unchanged(text: str) -> None:
    assert advised(text) == text


def test_the_current_context_is_not_added() -> None:
    assert advised("`kubectl delete pod a`", is_explicit=False) == "`kubectl delete pod a`"
