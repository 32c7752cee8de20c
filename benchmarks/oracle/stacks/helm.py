"""A release of a local chart."""

import json
from pathlib import Path
from typing import Any

import yaml

from benchmarks.oracle.stacks.base import Code, Place
from benchmarks.oracle.stacks.kubernetes import HOUR, KubernetesStack, Manifest, job
from benchmarks.oracle.stage import Stage
from tests.recorded import VERSIONS

HELM_3, HELM_4 = (version.removeprefix("v") for version in VERSIONS["helm"])

_VALUE_KEYS = ("note", "image", "word")


class HelmStack(KubernetesStack):
    """A release that Helm 4 applies server-side, or one from Helm 3, which either version patches client-side."""

    checks_drift = False  # That would need the diff plugin.

    @classmethod
    def prepare(cls, stage: Stage) -> None:
        stage.put_on_path(stage.toolbox.find("helm", HELM_3 if stage.happens(0.3) else HELM_4))

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        super().__init__(name, stage, is_new=is_new)
        self.helm_3 = stage.toolbox.find("helm", HELM_3)
        if stage.environment["PATH"].startswith(str(self.helm_3.parent)):
            self.traits.append("Helm 3")
        else:
            self.overwrites_others = not is_new and self.has_trait("from Helm 3", 0.4)
        self.code |= {"banner": stage.marker()}
        self.places["banner"] = Place(self.address("ConfigMap", "settings"), ("data", "banner"))
        if self.has_trait("hook", 0.3):
            self.code |= {"word": stage.marker()}
            self.hook_events = stage.chance.choice(("pre-install,pre-upgrade", "post-install,post-upgrade"))
            self.hook_settings = {"ttlSecondsAfterFinished": HOUR} if self.has_trait("hook with ttl", 0.5) else {}

    def entry(self) -> dict[str, Any]:
        options = {"release": self.name, "namespace": self.namespace, "chart": "./", "wait": False}
        return super().entry() | {"options": options}

    def manifests(self, code: Code) -> list[Manifest]:
        manifests = super().manifests(code)
        if "word" in code:
            hook = job("migrate", code["word"], **self.hook_settings)
            hook["metadata"]["annotations"] = {"helm.sh/hook": self.hook_events}
            manifests.append(hook)
        return manifests

    def files(self, code: Code) -> dict[str, str]:
        values = {key: code[key] for key in _VALUE_KEYS if key in code}
        references = {key: f"{{{{ .Values.{key} }}}}" for key in values} | {"banner": "{{ .Files.Get `banner.txt` }}"}
        templates = yaml.safe_dump_all(self.manifests({**code, **references}), width=1000)
        return {
            f"{self.path}/Chart.yaml": json.dumps({"apiVersion": "v2", "name": self.name, "version": "1.0.0"}),
            f"{self.path}/values.yaml": f"# {code['comment']}\n{yaml.safe_dump(values)}",
            f"{self.path}/banner.txt": code["banner"],
            f"{self.path}/templates/all.yaml": templates,
        }

    def apply(self, _code: Code, checkout: Path) -> None:
        arguments = ["upgrade", "--install", self.name, ".", f"--namespace={self.namespace}"]
        if self.overwrites_others:
            self.stage.run([self.helm_3, *arguments, "--disable-openapi-validation"], checkout / self.path)
        else:
            self.stage.run(
                ["helm", *arguments, "--disable-openapi-validation", "--force-conflicts"], checkout / self.path
            )
