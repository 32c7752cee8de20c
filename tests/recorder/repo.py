"""A small repository with scenarios in it, for tests of the recorder."""

import json
import textwrap
from dataclasses import dataclass, replace
from pathlib import Path

from recorder import store
from sluiceway.recordings import load_recording

VERSION = "v1.34.0"
OTHER = "v1.37.1"
HELM = "v3.18.0"
HELM_4 = "v4.3.0"
PLUGIN = "3.15.11"

SCENARIO = """\
description: kubectl says its version.
example: small
repository: octo-org/small
steps:
  - check_version: recorded
"""

CONFIG = """\
stacks:
  - path: app
    tool: kubectl
"""

MANIFEST = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  value: CANARY
"""


@dataclass
class Repo:
    """A repository in ``root``, and ``cache``, where the recorder get_case the tools that a test writes."""

    root: Path
    cache: Path

    def set_up(self) -> None:
        """Write an example, the versions and one scenario that needs no cluster."""
        self.write("examples/small/sluiceway.yaml", CONFIG)
        self.write("examples/small/app/settings.yaml", MANIFEST)
        self.write("examples/small/README.md", "What this is.\n")
        self.versions(VERSION)
        self.scenario("version", SCENARIO)

    def write(self, path: str, text: str) -> Path:
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def versions(self, *versions: str) -> None:
        self.write(
            "scenarios/versions.yaml",
            f"kubectl: [{', '.join(versions)}]\n"
            f"helm: [{HELM}, {HELM_4}]\nservers:\n  helm: {{{HELM}: '1.34', {HELM_4}: '1.37'}}\n",
        )

    def scenario(self, name: str, text: str, *, tool: str = "kubectl") -> Path:
        return self.write(f"scenarios/{tool}/{name}.yaml", textwrap.dedent(text))

    def recording(self, name: str = "version", version: str = VERSION) -> Path:
        return self.root / "recordings" / "kubectl" / version / f"{name}.yaml"

    def edit_recorded_version(self, reported: str, version: str = VERSION) -> None:
        """Let the recorded kubectl of ``version`` report another one."""
        recording = load_recording(self.recording(version=version))
        command = replace(
            recording.steps[0].commands[0], stdout=json.dumps({"clientVersion": {"gitVersion": reported}}).encode()
        )
        store.save(replace(recording, steps=(replace(recording.steps[0], commands=(command,)),)))

    def kubectl(self, version: str = VERSION, *, reports: str = "", script: str = "") -> Path:
        """Write a kubectl of ``version`` that ``reports`` another one, and runs ``script`` for other commands."""
        answer = json.dumps({"clientVersion": {"gitVersion": reports or version}})
        live = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}})
        get_case = f"case \"$*\" in get*--show-managed-fields*) echo '{live}';; esac\n"
        return self._tool(f"kubectl/{version}/kubectl", answer, get_case + script)

    def helm(self, version: str, *, script: str = "") -> Path:
        """Write a helm of ``version`` that runs ``script`` for all commands but ``version``."""
        return self._tool(f"helm/{version}/helm", version, script)

    def plugin(self, version: str = PLUGIN) -> Path:
        """Write a diff plugin of ``version``, as it is unpacked."""
        return self._tool(f"helm-plugins/{version}/diff/bin/diff", version)

    def _tool(self, place: str, answer: str, script: str = "") -> Path:
        path = self.cache / "sluiceway" / "assets" / place
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\nif [ \"$1\" = version ]; then echo '{answer}'; exit 0; fi\n{script}\n")
        path.chmod(0o755)
        return path
