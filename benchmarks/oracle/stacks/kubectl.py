"""A directory of manifests."""

import json
from pathlib import Path
from typing import Any

import yaml

from benchmarks.oracle.product import StoryError
from benchmarks.oracle.stacks.base import Code
from benchmarks.oracle.stacks.kubernetes import KubernetesStack
from benchmarks.oracle.stage import Stage, write_files
from benchmarks.oracle.world import FieldPath


class KubectlStack(KubernetesStack):
    """A stack that may force conflicts, and may prune."""

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        super().__init__(name, stage, is_new=is_new)
        self.overwrites_others = self.has_trait("forceConflicts", 0.7)
        # Such a story starts four times as many processes.
        self.prunes = self.overwrites_others and self.has_trait("prune", 0.12)
        self._keys_of_others: set[str] = set()

    def entry(self) -> dict[str, Any]:
        options = {"namespace": self.namespace, "forceConflicts": self.overwrites_others, "prune": self.prunes}
        return super().entry() | {"options": options}

    def files(self, code: Code) -> dict[str, str]:
        return {f"{self.path}/all.yaml": f"# {code['comment']}\n{yaml.safe_dump_all(self.manifests(code))}"}

    def overwrites_anyway(self, key: str) -> bool:
        # The cluster keeps no earlier value. So a field with a new manager is a change by hand, which is an effect.
        return super().overwrites_anyway(key) and key in self._keys_of_others

    def forgot_count(self, address: str, path: FieldPath, approved_old: Any) -> bool:
        """Once an autoscaler has taken the field, the cluster no longer knows what the stack applied."""
        is_count = self.places.get("count") == (address, path)
        return is_count and bool(self.base) and approved_old != self.base["count"]

    def change_by_hand(self, key: str, value: Any) -> None:
        super().change_by_hand(key, value)
        self._keys_of_others.add(key)

    def apply(self, code: Code, checkout: Path) -> None:
        if self.prunes:
            self._deploy_with_inventory(checkout)
            return
        for manifest in self.manifests(code):
            manifest["metadata"]["namespace"] = self.namespace
            self.server.apply(manifest, manager="kubectl", force=True)

    def _deploy_with_inventory(self, checkout: Path) -> None:
        """Only Sluiceway keeps an inventory, so it deploys a preview of its own."""
        write_files(checkout, {"sluiceway.yaml": json.dumps({"stacks": [self.entry()]})})
        product, environment = self.stage.toolbox.product, self.stage.environment
        report = checkout / "approved.json"
        if product.run(["preview"], checkout, environment, report)[self.id]["state"] == "in-sync":
            return
        rows = product.run(["deploy", f"--approved={report}"], checkout, environment, checkout / "deployed.json")
        if rows[self.id]["outcome"] != "deployed":
            raise StoryError(f"a deploy right after its preview ended as {rows[self.id]['outcome']}")
