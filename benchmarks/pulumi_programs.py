"""Generates Pulumi programs in YAML and Python for ``seal_pulumi.py``.

A program has one to three flows. A flow takes a value from a source, such as a file or the config, and sends it to a
sink, such as a secret input or a hook. Its variants differ in the source's value, or in one token at the sink.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from random import Random
from typing import Any

import yaml

VALUES = ("1a2b3c4", "deadbee", "0099ff7")
"""What a source gives. They look like commit ids, and like the random suffix of a name."""
TOKENS = ("red", "green", "blue")

_SHARED_SOURCES = (
    *("literal", "config", "secret config", "project default", "reference", "secret reference"),
    *("file", "untracked file", "outside file", "computed file name", "file named by config"),
)
SOURCES = {
    "yaml": _SHARED_SOURCES,
    "python": (
        *_SHARED_SOURCES,
        *("module", "module in build", "untracked module", "outside module", "linked module", "module above main"),
        *("file by pieces", "listed directory", "environment"),
    ),
}
_SHARED_SINKS = (
    *("text", "unknown", "unknown json", "secret", "unknown secret", "name", "random name"),
    *("string asset", "asset archive", "output", "secret output", "unknown output", "trigger", "option"),
)
SINKS = {
    "yaml": _SHARED_SINKS,
    "python": (*_SHARED_SINKS, "exported resource", "exported component", "hook", "dynamic provider"),
}
_FILE_SINKS = ("file asset", "file archive")
"""These are their own source."""
_CODE_SINKS = {"yaml": (), "python": ("hook", "dynamic provider")}
_NEEDS_PLAIN_VALUE = ("string asset", "asset archive", "hook", "dynamic provider", "trigger")
_SEALS_ANY_SOURCE = ("text", "secret", "name", "output", "secret output", "exported resource", "trigger")
"""Behind other sinks an environment variable is not covered, as the row says."""
_OPTIONS = ("protect", "retainOnDelete", "deletedWith", "dependsOn", "ignoreChanges", "replaceOnChanges", "replaceWith")

_PYTHON_HEAD = """import json, os, sys
from pathlib import Path
import pulumi
from pulumi import dynamic
config = pulumi.Config()
def item(name, properties, **options):
    return pulumi.CustomResource("shelf:index:Item", name, properties, pulumi.ResourceOptions(**options))
def note(name, value):
    with open(os.environ["SHELF_DIR"] + "/" + name, "w") as stream:
        json.dump(value, stream)
class Run(dynamic.Resource): pass
join = pulumi.Output.concat
seed = item("seed", {"text": "seed"}, additional_secret_outputs=["token"])
"""


@dataclass(frozen=True)
class Flow:
    """A value on its way from a source to a sink. ``value`` and ``token`` are indexes."""

    source: str
    sink: str
    option: str
    value: int = 0
    token: int = 0


@dataclass(frozen=True)
class Program:
    """A program, and how its checkout is laid out."""

    runtime: str
    flows: tuple[Flow, ...]
    main: str
    has_git: bool
    history: str
    """What the state has: ``nothing`` but a seed, an ``older`` variant, or the ``same`` program."""

    def mutants(self) -> Iterator[tuple[str, "Program"]]:
        """Yield each variant that differs in one thing, after its description."""
        for index, flow in enumerate(self.flows):
            for knob, mutant in (("value", replace(flow, value=1)), ("token", replace(flow, token=1))):
                if (flow.sink, knob) != ("option", "value"):
                    flows = (*self.flows[:index], mutant, *self.flows[index + 1 :])
                    sink = flow.option if flow.sink == "option" else flow.sink
                    yield f"{knob} of {flow.source} -> {sink}", replace(self, flows=flows)

    def older(self) -> "Program":
        """Return a variant that differs from this one and all its mutants."""
        return replace(self, flows=tuple(replace(flow, value=2, token=2) for flow in self.flows))


@dataclass
class Checkout:
    """The files of a program, and what else its job has."""

    files: dict[str, str] = field(default_factory=dict)
    untracked: set[str] = field(default_factory=set)
    links: dict[str, str] = field(default_factory=dict)
    config: dict[str, str] = field(default_factory=dict)
    secret_config: dict[str, int] = field(default_factory=dict)
    """The index of each secret's value."""
    environment: dict[str, str] = field(default_factory=dict)
    referenced: tuple[int, int] = (0, 0)
    """The indexes of the plain and of the secret output of the other stack."""


def draw(seed: int) -> Program:
    """Return the program of a seed."""
    dice = Random(seed)  # noqa: S311 - no secret
    runtime = dice.choice(("yaml", "python", "python"))
    flows: list[Flow] = []
    for _ in range(dice.choice((1, 1, 2, 2, 3))):
        sink = dice.choice((*SINKS[runtime], *_FILE_SINKS, "unknown", "unknown", "option", *_CODE_SINKS[runtime]))
        taken = any("reference" in flow.source for flow in flows)
        sources = [
            source
            for source in SOURCES[runtime]
            if not ("reference" in source and (taken or sink in _NEEDS_PLAIN_VALUE))
            and not (source == "secret config" and sink in _NEEDS_PLAIN_VALUE)
            and not (source == "environment" and sink not in _SEALS_ANY_SOURCE)
        ]
        # Sources that only one language has, or that only some sinks take, would otherwise be rare.
        weights = [4 if source == "environment" else 1 if source in _SHARED_SOURCES else 2 for source in sources]
        source = "literal" if sink in (*_FILE_SINKS, "option") else dice.choices(sources, weights)[0]
        flows.append(Flow(source, sink, dice.choice((*_OPTIONS, "customTimeouts"))))
    needs_main = any(flow.source == "module above main" for flow in flows)
    main = "bin" if runtime == "python" and (needs_main or dice.random() < 1 / 4) else ""
    # The provider's SDK can't read an asset or archive from the state, so those are only ever created.
    has_asset = any("archive" in flow.sink or "asset" in flow.sink for flow in flows)
    history = "nothing" if has_asset else dice.choice(("nothing", "nothing", "older", "same"))
    return Program(runtime, tuple(flows), main, dice.random() < 3 / 4, history)


def write(program: Program, *, other_layout: bool = False) -> Checkout:
    """Return the checkout of a program. ``other_layout`` writes its YAML with comments and in another style."""
    writer = _Writer(program)
    for number, flow in enumerate(program.flows):
        writer.add(number, flow)
    project = writer.project
    if program.runtime == "python":
        project = {key: project[key] for key in ("name", "runtime", "config")} | {"main": f"./{program.main}"}
        writer.checkout.files[f"{writer.directory}/__main__.py"] = _PYTHON_HEAD + "\n".join(writer.lines) + "\n"
    text = yaml.safe_dump(project, sort_keys=other_layout, default_flow_style=other_layout)
    writer.checkout.files["app/Pulumi.yaml"] = f"# reformatted\n{text}" if other_layout else text
    return writer.checkout


def _item(options: Any = None, **properties: Any) -> dict[str, Any]:
    return {"type": "shelf:Item", "properties": properties, **({"options": options} if options else {})}


class _Writer:
    """Writes each flow in both languages. The program's runtime decides which of them is used."""

    def __init__(self, program: Program) -> None:
        self.checkout = Checkout()
        self.directory = f"app/{program.main}".rstrip("/")
        self.lines: list[str] = []
        self.project: dict[str, Any] = {"name": "app", "runtime": program.runtime, "config": {}, "variables": {}}
        self.project |= {"resources": {"seed": _item(text="seed")}, "outputs": {}}
        self._to_top = "../../" if program.main else "../"

    def add(self, number: int, flow: Flow) -> None:
        """Define the variable ``v<number>`` from the flow's source, and send it to its sink."""
        value = VALUES[flow.value]
        python, in_yaml = (
            self._setting(number, flow) or self._file(number, flow.source, value) or self._module(number, flow, value)
        )
        self.lines.append(f"v{number} = {python}")
        self.project["variables"][f"v{number}"] = in_yaml
        self._sink(number, flow)

    def _setting(self, number: int, flow: Flow) -> tuple[str, Any] | None:
        key, value = f"key{number}", VALUES[flow.value]
        match flow.source:
            case "literal":
                return repr(value), value
            case "environment":
                self.checkout.environment[f"RELEASE{number}"] = value
                return f'os.environ["RELEASE{number}"]', None
            case "reference" | "secret reference":
                output = "plain" if flow.source == "reference" else "hidden"
                self.checkout.referenced = (flow.value, 0) if output == "plain" else (0, flow.value)
                reference = {"type": "pulumi:pulumi:StackReference", "properties": {"name": "organization/net/dev"}}
                self.project["resources"]["net"] = reference
                return (
                    f'pulumi.StackReference("organization/net/dev").get_output("{output}")',
                    f"${{net.outputs.{output}}}",
                )
            case "config":
                self.checkout.config[key] = value
                self.project["config"][key] = {"type": "string"}
            case "project default":
                self.project["config"][key] = {"type": "string", "default": value}
            case "secret config":
                self.checkout.secret_config[key] = flow.value
                self.project["config"][key] = {"type": "string", "secret": True}
            case _:
                return None
        return f'config.require{"_secret" * (flow.source == "secret config")}("{key}")', f"${{{key}}}"

    def _put(self, name: str, content: str, *, tracked: bool = True) -> None:
        path = name[1:] if name.startswith("/") else f"{self.directory}/{name}"
        self.checkout.files[path] = content
        if not tracked:
            self.checkout.untracked.add(path)

    def _file(self, number: int, source: str, value: str) -> tuple[str, Any] | None:
        name = f"role{number}.txt"
        match source:
            case "file" | "untracked file":
                self._put(name, value, tracked=source == "file")
            case "outside file":
                self._put(f"/shared/{name}", value)
                name = f"{self._to_top}shared/{name}"
            case "computed file name":
                self._put(f"data{number}/dev.txt", value, tracked=False)
                python = f'open(f"data{number}/{{pulumi.get_stack()}}.txt").read()'
                return python, {"fn::readFile": f"./data{number}/${{pulumi.stack}}.txt"}
            case "file named by config":
                self._put(f"role{number}", value, tracked=False)
                self.checkout.config[f"key{number}"] = f"role{number}"
                self.project["config"][f"key{number}"] = {"type": "string"}
                return f'open(config.require("key{number}")).read()', {"fn::readFile": f"${{key{number}}}"}
            case "file by pieces":
                self._put(f"/common/{name}", value)
                steps_up = ".parent" * (1 + self._to_top.count("/"))
                return f'(Path(__file__).resolve(){steps_up} / "common" / "{name}").read_text()', None
            case "listed directory":
                self._put(f"policies{number}/first", value, tracked=False)
                return f'"".join(file.read_text() for file in Path("policies{number}").iterdir())', None
            case _:
                return None
        return f'open("{name}").read()', {"fn::readFile": name if name.startswith(".") else f"./{name}"}

    def _module(self, number: int, flow: Flow, value: str) -> tuple[str, Any]:
        module, content = f"roles{number}", f"ROLE = {value!r}\n"
        match flow.source:
            case "module" | "untracked module":
                self._put(f"{module}.py", content, tracked=flow.source == "module")
            case "module in build":
                self._put(f"build/{module}.py", content)
                module = f"build.{module}"
            case "outside module":
                self._put(f"/library/{module}.py", content)
                self.lines.append(f'sys.path.append("{self._to_top}library")')
            case "linked module":
                self._put(f"/elsewhere{number}/{module}.py", content)
                self.checkout.links[f"{self.directory}/linked{number}"] = f"{self._to_top}elsewhere{number}"
                module = f"linked{number}.{module}"
            case _:
                self._put(f"/app/lib/{module}.py", content)
                self.lines.append("sys.path.append(os.path.dirname(os.getcwd()))")
                module = f"lib.{module}"
        self.lines.append(f"import {module}")
        return f"{module}.ROLE", None

    def _sink(self, number: int, flow: Flow) -> None:
        name, token = f"r{number}", TOKENS[flow.token]
        python, in_yaml = f'join("{token}:", v{number})', f"{token}:${{v{number}}}"
        plain = f'"{token}:" + v{number}'
        if "unknown" in flow.sink:
            # A replacement's id is unknown too, so that this holds whatever the state has.
            self._resource(f"new{number}", f'{{"shelf": "{flow.value == 2}"}}', _item(shelf=str(flow.value == 2)))  # noqa: PLR2004
            python, in_yaml = f"join(new{number}.id, {python})", f"${{new{number}.id}}{in_yaml}"
        if "secret" in flow.sink:
            python, in_yaml = f"pulumi.Output.secret({python})", {"fn::secret": in_yaml}
        if flow.sink.endswith("output"):
            self.lines.append(f'pulumi.export("{name}", {python})')
            self.project["outputs"][name] = in_yaml
        elif flow.sink in ("text", "unknown", "secret", "unknown secret"):
            self._resource(name, f'{{"labels": {{"a": {python}}}}}', _item(labels={"a": in_yaml}))
        elif flow.sink == "unknown json":
            typed = (1, "1", True)[flow.token]
            python = f"pulumi.Output.json_dumps([new{number}.id, v{number}, {typed!r}])"
            in_yaml = {"fn::toJSON": [f"${{new{number}.id}}", f"${{v{number}}}", typed]}
            self._resource(name, f'{{"text": {python}}}', _item(text=in_yaml))
        elif flow.sink in ("name", "random name"):
            own = (
                (f'join("{name}-", v{number})', f"{name}-${{v{number}}}") if flow.sink == "name" else ('"auto"', "auto")
            )
            name = name if flow.sink == "name" else f"random{number}"
            self._resource(name, f'{{"name": {own[0]}, "text": {python}}}', _item(name=own[1], text=in_yaml))
        elif "asset" in flow.sink or "archive" in flow.sink:
            self._asset(name, flow, plain, in_yaml)
        elif flow.sink == "trigger":
            # The YAML host does not wait for the variables of a trigger, so an input has to refer to this one.
            waits = {"fn::select": [0, ["constant", f"${{v{number}}}"]]}
            triggered = _item({"replacementTrigger": in_yaml}, text=waits)
            self._resource(name, f"{{}}, replacement_trigger={plain}", triggered)
        elif flow.sink == "option":
            self._option(name, flow)
        else:
            self._python_only(name, flow.sink, python, plain, is_older=flow.value == 2)  # noqa: PLR2004

    def _resource(self, name: str, python: str, in_yaml: Any) -> None:
        self.lines.append(f'{name} = item("{name}", {python})')
        self.project["resources"][name] = in_yaml

    def _asset(self, name: str, flow: Flow, python: str, in_yaml: Any) -> None:
        if flow.sink in _FILE_SINKS:
            self._put(f"/payloads/{name}/content", f"{TOKENS[flow.token]}:{VALUES[flow.value]}", tracked=False)
            kind, path = ("Asset", "/content") if flow.sink == "file asset" else ("Archive", "")
            path = f"{self._to_top}payloads/{name}{path}"
            # In Python the path is put together so that no reader of the code could find it.
            python, in_yaml = f"pulumi.File{kind}({path[::-1]!r}[::-1])", {f"fn::file{kind}": path}
        else:
            python, in_yaml = f"pulumi.StringAsset({python})", {"fn::stringAsset": in_yaml}
        if flow.sink == "asset archive":
            python, in_yaml = f'pulumi.AssetArchive({{"a": {python}}})', {"fn::assetArchive": {"a": in_yaml}}
        self._resource(name, f'{{"box": {python}}}', _item(box=in_yaml))

    def _option(self, name: str, flow: Flow) -> None:
        python, in_yaml = {
            "protect": ("protect=True", True),
            "retainOnDelete": ("retain_on_delete=True", True),
            "deletedWith": ("deleted_with=seed", "${seed}"),
            "dependsOn": ("depends_on=[seed]", ["${seed}"]),
            "ignoreChanges": ('ignore_changes=["tags"]', ["tags"]),
            "replaceOnChanges": ('replace_on_changes=["tags"]', ["tags"]),
            "replaceWith": ("replace_with=[seed]", ["${seed}"]),
            "customTimeouts": ('custom_timeouts=pulumi.CustomTimeouts(delete="5m")', {"delete": "5m"}),
        }[flow.option]
        is_set, text = flow.token == 1, str(flow.value)
        options = {flow.option: in_yaml} if is_set else None
        self._resource(name, f"{json.dumps({'text': text})}, {python * is_set}", _item(options, text=text))

    def _python_only(self, name: str, sink: str, output: str, plain: str, *, is_older: bool) -> None:
        properties = f'{{"text": "{is_older}"}}'
        self.lines += {
            "exported resource": [f'pulumi.export("{name}", {{"item": seed, "key": pulumi.Output.secret({output})}})'],
            "exported component": [
                f'{name} = pulumi.ComponentResource("app:index:Box", "{name}")',
                f"{name}.password = pulumi.Output.secret({output})",
                f'pulumi.export("{name}", {name})',
            ],
            "hook": [
                f'hook = pulumi.ResourceHook("{name}", lambda _: note("{name}.hook", {plain}))',
                "hooks = pulumi.ResourceHookBinding(after_create=[hook], after_update=[hook])",
                f'item("{name}", {properties}, hooks=hooks)',
            ],
            "dynamic provider": [
                f"def provider_of_{name}(value):",
                "    class Job(dynamic.ResourceProvider):",
                "        def create(self, inputs):",
                f'            note("{name}.job", value)',
                '            return dynamic.CreateResult("job", {})',
                "        def update(self, _id, _old, _new):",
                f'            note("{name}.job", value)',
                "            return dynamic.UpdateResult({})",
                "    return Job()",
                f'Run(provider_of_{name}({plain}), "{name}", {properties})',
            ],
        }[sink]
