import json

import pytest

from sluiceway.workflows import Stacks, check_workflows


def list_causes(root, value=None, earlier=None):
    step = {"uses": "octo/sluiceway@v1", "env": {"TAG": value} if value else {}}
    job = {"env": {"SHA": "${{ github.sha }}"}, "steps": [earlier or {"run": "true"}, step]}
    workflow = root / ".github/workflows/sluiceway.yml"
    workflow.parent.mkdir(parents=True)
    workflow.write_text(json.dumps({"on": ["push", "issues"], "jobs": {"dashboard": job}}))

    report = check_workflows(root, lambda: "main", Stacks(variables=("TAG",)))
    messages = [warning.problem for warning in report.warnings if "`set` reads TAG" in warning.problem]
    return [message.split("comes from ")[1].split(". A tick")[0] for message in messages]


@pytest.mark.parametrize(
    ("value", "earlier", "causes"),
    [
        ("${{ vars.TAG }}", None, []),
        ("github.sha-${{ github.event.repository.name }}", None, []),
        ("v-${{ github.sha }}", None, ["`github.sha`"]),
        ("${{ inputs.tag || vars.TAG }}", None, ["`inputs.tag`"]),
        ("${{ env.SHA }}", None, ["`github.sha`"]),
        ("${{ steps.tag.outputs.tag }}", {"id": "tag", "run": "echo tag=$(date +%s)"}, ["`date`"]),
        (None, {"run": 'echo "TAG=$(cat VERSION)" >> "$GITHUB_ENV"'}, []),
        (None, {"run": 'echo "TAG=${GITHUB_SHA::7}" >> "$GITHUB_ENV"'}, ["`GITHUB_SHA`"]),
        (
            None,
            {"if": "github.event_name == 'push'", "run": "echo TAG=1 >> $GITHUB_ENV"},
            ["a step that only some events run"],
        ),
    ],
)
def test_variable_that_depends_on_the_run(tmp_path, value, earlier, causes):
    assert list_causes(tmp_path, value, earlier) == causes
