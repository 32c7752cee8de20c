"""One stack for each tool, with secrets from every source and unmarked copies of them in every form.

Each scene has two sides. Side 0 is deployed. Side 1 changes every value, so the secrets of side 0 are no longer known.
"""

import json
import shlex
import subprocess
from base64 import b64encode
from collections.abc import Mapping
from hashlib import sha256
from typing import Any
from urllib.parse import quote

from canaries import Flock
from leak_scenes import encoded, env_file, secret

from tests.live.helm_repo import HelmRepo
from tests.live.opentofu.repo import TofuRepo, need
from tests.live.pulumi.repo import STACK, PulumiRepo
from tests.live.repo import SECONDS, Repo, config_map, deployment, documents
from tests.live.test_decryption import Sops

ORDINARY = "ordinary"
"""Starts the place of each canary that ``--values`` must show. All others are secret."""

SHAPES = ("plain", "lines", "unicode", "number", "short")

Texts = dict[str, str]


def list_copies(secrets: Mapping[str, str], side: int) -> Texts:
    """Return texts that contain the secrets, under keys that give no hint of it."""
    copies = {}
    for shape, text in secrets.items():
        forms = {
            "whole": text,
            "inside": f"log in with {text} please",
            "long": f"{'.' * 3995}{text}{'.' * 300}",
            "query": f"https://example.com/?a={quote(text, safe='')}",
            "encoded": b64encode(text.encode()).decode(),
            "login": b64encode(f"me:{text}".encode()).decode(),
            "json": json.dumps({"a": [{"b": text}]}),
            "json_map": json.dumps({text: 1}),
            "json_items": json.dumps([{"name": text, "level": 1}]),
            "yaml": documents({"a": {"b": text}, "c": 1}),
            "script": f"#!/bin/sh\nlogin {text}\nexit\n",
            "sum": sha256(text.encode()).hexdigest(),
            f"moved_{side}": text,
        }
        copies |= {f"{shape}_{form}": copy for form, copy in forms.items()}
    return copies


class Scene:
    """What all tools have in common: env files, ``set``, another stack's outputs, and values that look secret."""

    tool: str
    stack = STACK

    def __init__(self, repo: Repo) -> None:
        self.repo = repo
        self.flock = Flock()
        self.sops = Sops(repo.root)
        self.event = repo.machine / "event.json"
        self.event.write_text(json.dumps({"repository": {"private": True, "visibility": "private"}}))
        repo.program("sops", f'exec {shlex.quote(str(self.sops.program))} "$@"')
        if self.tool != "opentofu":
            repo.program("tofu", f'exec {shlex.quote(str(need("opentofu")))} "$@"')
        repo.environment["SOPS_AGE_KEY"] = self.sops.environment["SOPS_AGE_KEY"]
        repo.environment["SLUICEWAY_SEAL_KEY"] = "0f8c1d7e52b94a36c7d0e1f2a3b49586"

    def write(self, side: int) -> None:
        """Write the stack with one side's values."""
        self._copies: dict[str, Texts] = {}
        self.repo.write("plain.env", env_file(self.make_secrets("env", side)))
        encrypted = self.make_secrets("sopsenv", side, ("base64", "number", "short"))
        self.sops.encrypt("sops.env", "".join(f"HIDDEN_{key.upper()}={text}\n" for key, text in encrypted.items()))

        settings: dict[str, Any] = {}
        for shape, text in self.make_secrets("set", side).items():
            self.repo.environment[f"GIVEN_{shape.upper()}"] = text
            settings[f"set_{shape}"] = {"env": f"GIVEN_{shape.upper()}", "secret": True}
        outputs = self.make_secrets("output", side)
        self._deploy_source(outputs)
        settings |= {f"output_{shape}": {"stack": "source", "output": shape} for shape in outputs}

        entry = self.write_code(side, list(settings))
        source = {"path": "source", "tool": "opentofu", "options": {"localState": True}}
        targets = {"dev": {"envFile": "sops.env"}}
        self.repo.configure(
            source, {**entry, "envFile": "plain.env", "set": settings, "targets": ["dev"]}, targets=targets
        )

    def write_code(self, side: int, settings: list[str]) -> dict[str, Any]:
        """Write code that uses the ``settings`` and has the :meth:`maps`. Return the stack's entry."""
        raise NotImplementedError

    def edit_by_hand(self, name: str, texts: Texts) -> None:
        """Change one of the :meth:`maps` outside the code."""
        raise NotImplementedError

    def make_secrets(self, place: str, side: int, shapes: tuple[str, ...] = SHAPES) -> Texts:
        """Return secrets by shape. Their copies are then among the :meth:`maps`."""
        secrets = self.flock.texts(place, side, shapes)
        self._copies[place] = list_copies(secrets, side)
        return secrets

    def maps(self, side: int) -> dict[str, Texts]:
        """Return the maps of strings that become one object each. Nothing in them is marked."""

        def word(place: str, side: int = side) -> str:
            return self.flock.text(place, "word", side)

        guessed = {
            "db_password": word("named like a password"),
            "copy": f"use {word('named like a password')}",
            "url": f"postgres://app:{word('in a URL')}@db/shop",
            "pem": f"-----BEGIN PRIVATE KEY-----\n{word('in a PEM key')}\n-----END PRIVATE KEY-----\n",
            "ini": f"[db]\npassword = {word('in an ini file')}\n",
            "json": json.dumps({"db": {"apiToken": word("in JSON")}}),
            "command": f"run --token {word('in an option')}",
            "context": f"turn {side}\ntoken: {word('in the context of a diff', 0)}\nend\n",
        }
        ordinary = {
            "word": word(f"{ORDINARY} word"),
            "json": json.dumps({"a": [word(f"{ORDINARY} JSON")]}),
            "script": f"first\necho {word(f'{ORDINARY} line')}\nlast\n",
            "edited": "as deployed",
        }
        return {**self._copies, "guessed": guessed, ORDINARY: ordinary}

    def cause_drift(self) -> None:
        """Edit side 0 by hand. A repair alone would bring back a secret of that side."""
        self.edit_by_hand("env", {"plain_whole": "edited", "plain_inside": "edited"})
        self.edit_by_hand("guessed", {"db_password": self.flock.text("password by hand", "word", 1)})
        self.edit_by_hand(ORDINARY, {"edited": self.flock.text(f"{ORDINARY} by hand", "word", 1)})

    def _deploy_source(self, outputs: Texts) -> None:
        blocks = (f'output "{name}" {{\nvalue = {_hcl(text)}\nsensitive = true\n}}\n' for name, text in outputs.items())
        directory = self.repo.write("source/main.tf", "".join(blocks)).parent
        apply = [need("opentofu"), "apply", "-auto-approve"]
        subprocess.run(
            apply, cwd=directory, env=self.repo.environment, capture_output=True, check=True, timeout=SECONDS
        )


class KubectlScene(Scene):
    """Adds a Secret, and a manifest that SOPS encrypted."""

    tool = "kubectl"

    def write_code(self, side: int, settings: list[str]) -> dict[str, Any]:
        encrypted = config_map("encrypted", data=self.make_secrets("sops", side))
        self.repo.write("app/all.yaml", documents(*self.list_objects(side), _with_placeholders(settings)))
        self.sops.encrypt("app/encrypted.yaml", documents(encrypted), "--encrypted-regex=^data$")
        return self.repo.stack(forceConflicts=True)

    def list_objects(self, side: int) -> list[Any]:
        """Return a Secret, the maps, and a Deployment whose password moves into a Secret."""
        data = secret("data", self.make_secrets("data", side))
        literal = {"value": self.flock.text("moved into a Secret", "word", 0)}
        reference = {"valueFrom": {"secretKeyRef": {"name": "data", "key": "plain"}}}
        variable = {"name": "DB_PASSWORD", **(reference if side else literal)}
        web = deployment(container={"env": [variable]}, replicas=0)
        return [data, web, *(config_map(name, data=texts) for name, texts in self.maps(side).items())]

    def edit_by_hand(self, name: str, texts: Texts) -> None:
        self.repo.server.patch("v1", "ConfigMap", self.repo.namespace, name, {"data": texts})

    def cause_drift(self) -> None:
        super().cause_drift()
        data = encoded(self.flock.texts("Secret by hand", 1, SHAPES))
        self.repo.server.patch("v1", "Secret", self.repo.namespace, "data", {"data": data})


def _with_placeholders(settings: list[str]) -> Any:
    return config_map("given", data={name: f"use ${{{name}}}" for name in settings})


_RENDERED_VALUES = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: rendered
  annotations: {checksum/config: {{ .Values | toJson | sha256sum | quote }} }
data:
  all: {{ omit .Values "color" | toYaml | quote }}
  {{- range $key, $value := .Values }}
  {{ $key }}: {{ $value | quote }}
  {{ $key }}.encoded: {{ printf "%v" $value | b64enc | quote }}
  {{- end }}
"""


class HelmScene(KubectlScene):
    """Adds values files, which the chart renders into a ConfigMap and a checksum."""

    tool = "helm"
    repo: HelmRepo

    def write_code(self, side: int, settings: list[str]) -> dict[str, Any]:  # noqa: ARG002 - all values are rendered
        encrypted = {f"sops_{shape}": text for shape, text in self.make_secrets("sops", side).items()}
        named = {f"{shape}_password": text for shape, text in self.make_secrets("values", side).items()}
        self.repo.chart(*self.list_objects(side), text=_RENDERED_VALUES)
        self.repo.write("app/plain.yaml", documents({**named, "color": self.flock.text(ORDINARY, "word", side)}))
        self.sops.encrypt("app/encrypted.yaml", documents(encrypted))
        return self.repo.stack(valuesFiles=["plain.yaml", "encrypted.yaml"])


class OpenTofuScene(Scene):
    """The provider copies ``tags`` to ``tags_all``, and ``terraform_data`` its input, both without the marks."""

    tool = "opentofu"
    repo: TofuRepo

    def write_code(self, side: int, settings: list[str]) -> dict[str, Any]:
        marked = {f"marked_{shape}": text for shape, text in self.make_secrets("marked", side).items()}
        named = {f"{shape}_password": text for shape, text in self.make_secrets("named", side).items()}
        encrypted = {f"sops_{shape}": text for shape, text in self.make_secrets("sops", side).items()}
        password = self.make_secrets("provider", side, ("plain",))["plain"]

        names = [*settings, *marked, *named, *encrypted]
        # A variable that gets a secret from `set` must be declared as sensitive.
        sensitive = {*settings, *marked}
        variables = [f'variable "{name}" {{ sensitive = {_hcl(name in sensitive)} }}' for name in names]
        uses = "{\n" + "".join(f'{name} = "use ${{var.{name}}}"\n' for name in names) + "}"
        items = [_tofu_item(name, f"tags = {_hcl(texts)}") for name, texts in self.maps(side).items()]
        self.repo.module(
            *variables,
            *items,
            _tofu_item("given", f"tags = {uses}\npassword = {_hcl(password)}"),
            f'resource "terraform_data" "copy" {{\ninput = {uses}\n}}',
            f'resource "terraform_data" "turn" {{ input = "{side}" }}',
            _tofu_item("deferred", 'tags = { a = "${var.plain_password} ${terraform_data.turn.output}" }'),
        )
        self.repo.write("app/plain.tfvars", _write_variables(marked | named))
        self.sops.encrypt("app/encrypted.tfvars", _write_variables(encrypted))
        return self.repo.stack(varFiles=["plain.tfvars", "encrypted.tfvars"])

    def edit_by_hand(self, name: str, texts: Texts) -> None:
        self.repo.on_shelf("set", name, tags=self.repo.items()[name]["tags"] | texts)


def _tofu_item(name: str, body: str) -> str:
    return f'resource "shelf_item" "{name}" {{\nname = "{name}"\n{body}\n}}'


def _write_variables(texts: Texts) -> str:
    return "".join(f"{name} = {_hcl(text)}\n" for name, text in texts.items())


def _hcl(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)


class PulumiScene(Scene):
    """Adds a secret of the stack's config, and a property that the provider marks."""

    tool = "pulumi"
    repo: PulumiRepo

    def write_code(self, side: int, settings: list[str]) -> dict[str, Any]:
        self.repo.set_secret(self.make_secrets("config", side, ("plain",))["plain"])
        token = self.make_secrets("provider", side, ("plain",))["plain"]
        uses = {f"use_{index}": f"use ${{{name}}}" for index, name in enumerate((*settings, "password"))}
        properties = {name: {"labels": texts} for name, texts in self.maps(side).items()}
        properties["given"] = {"labels": uses, "token": token}
        resources = {name: {"type": "shelf:Item", "properties": given} for name, given in properties.items()}
        self.repo.project({"copy": "${given.labels}"}, **resources)
        return {"path": "app", "tool": "pulumi"}

    def edit_by_hand(self, name: str, texts: Texts) -> None:
        self.repo.on_shelf("set", f"{name}-1", labels=self.repo.items()[f"{name}-1"]["labels"] | texts)
