"""What kubectl and helm wrote to stderr (``<tool>/stderr/*.txt``), and the reasons expected (``<tool>/errors.yaml``).

``CANARY…`` stands where a value stood.
"""

import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm import errors as helm
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.adapters.kubectl import errors as kubectl
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

HERE = Path(__file__).parent
CANARY = "c4n4ry"
"""The value that a test puts in."""


@dataclass(frozen=True)
class Tool:
    name: str
    errors: ErrorTables
    exit_code: int

    @cached_property
    def texts(self) -> dict[str, str]:
        """The captured stderr, by the name of its file."""
        return {path.stem: path.read_text(encoding="utf-8") for path in sorted((HERE / self.name / "stderr").iterdir())}

    @cached_property
    def expected(self) -> dict[str, dict[str, Any]]:
        """The rows of ``errors.yaml``."""
        return goyaml.load((HERE / self.name / "errors.yaml").read_text(encoding="utf-8"))

    def row_of(self, example: str) -> str:
        """Return the name of an example's row: one row serves all versions of a tool that give the same reason."""
        return example if example in self.expected else re.sub(r"-\d+\.\d+\.\d+\Z", "", example)

    def failed(self, outcome: Outcome, example: str = "") -> Reason:
        """Return the reason of an outcome of the command that an example is named after."""
        if self.name == "kubectl":
            return kubectl.explain_failure(outcome, "kubectl diff")
        if example.startswith("dependency-build"):
            return helm.explain_dependency_build_failure(outcome, "web")
        if example.startswith("pull."):
            return helm.explain_pull_failure(outcome, HelmTarget("web", "shop", "app", "9.0.0"))
        doing = "helm diff upgrade" if re.search("diff|three-way|plugin", example) else "helm upgrade"
        return helm.explain_failure(outcome, doing, release="web", namespace="shop")

    def reason(self, stderr: str, example: str = "") -> Reason:
        return self.failed(Outcome("exited", self.exit_code, b"", stderr), example)

    def reason_of(self, example: str) -> Reason:
        return self.reason(self.texts[example], example)


KUBECTL, HELM = Tool("kubectl", kubectl.ERRORS, 2), Tool("helm", helm.ERRORS, 1)


def everything(reason: Reason) -> str:
    """Return all that can be shown of a reason."""
    return f"{reason!r} {reason.text} {dict(reason.names)}"
