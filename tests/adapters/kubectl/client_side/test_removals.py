"""What the dry run hides, where the diff can't be read whole: that fails the preview, and nothing is concluded."""

from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.preview.preview import preview_stack
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome
from tests.adapters.kubectl.cluster.test_diff_output import HEAD
from tests.adapters.kubectl.factories import entry, live, owned_by
from tests.adapters.kubectl.preview.test_reading import Answers, objects

CANARY = "c4n4ry-v4lue"


@returns_failure
def previewed(tmp_path: Path, equal: str) -> Preview | Failure:
    """Preview a ConfigMap that was applied client-side; ``equal`` is a line that both sides of the diff hold."""
    text = f"-a: 1\n+a: 2\n apiVersion: v1\n {equal}\n kind: ConfigMap\n metadata:\n   name: a\n   namespace: t\n"
    shown = (HEAD + f"@@ -1,7 +1,7 @@\n{text}").encode()
    note: dict[str, Any] = {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}
    once = entry("kubectl-client-side-apply", {"f:data": {"f:old": {}}, **note})
    found = live(metadata=owned_by(once, annotations={LAST_APPLIED: "{}"}), data={"old": "1"})
    directory = tmp_path / "web"
    directory.mkdir()
    (directory / "a.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: t}\n")
    answers = Answers([Outcome("exited", 1, shown)], objects(found))
    place = Workplace(Stack("web", "web", "kubectl"), tmp_path, answers, tmp_path)
    return preview_stack(place, keep=False)


def test_unreadable_unchanged_part_of_the_diff_fails_the_preview(tmp_path: Path) -> None:
    result = previewed(tmp_path, f"data: !odd {{old: {CANARY}}}")

    assert isinstance(result, Failure)
    assert result.reason.kind == "unreadable-output"
    assert CANARY not in f"{result!r} {result.reason.text}"


def test_readable_unchanged_part_of_the_diff_reveals_removed_fields(tmp_path: Path) -> None:
    result = previewed(tmp_path, f'data: {{old: "{CANARY}"}}')

    assert isinstance(result, Preview)
    (change,) = result.diff.changes
    assert set(change.changed_keys) >= {"a", "data.old"}
