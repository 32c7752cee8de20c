"""Generates root modules for ``seal_opentofu.py``.

A program is a few flows. Each takes a value from a source, through carriers, to a sink where a deploy writes it. Every
source, and some carriers and sinks, have a knob with two positions. A mutant differs in one knob.
"""

import json
import random
from collections.abc import Callable
from dataclasses import dataclass, field

WORDS = ("reader", "admin")
PROVIDERS = 'terraform {\n  required_providers {\n    shelf = { source = "example.test/acme/shelf" }\n  }\n}\n'
NEW_ID = "terraform_data.new.id"
"""Known only after the apply."""
WRITES_TO = '>> \\"$RESULTS/ran\\"'

DEPLOYED = {
    "seed": 'resource "terraform_data" "seed" {}',
    "old": 'resource "terraform_data" "old" {}',
    "kept": 'resource "terraform_data" "kept" {\n  input = "before"\n}',
    "db": 'resource "terraform_data" "db" {\n  triggers_replace = 1\n}',
}
"""The blocks that are deployed before the program. A flow may take one over."""
DEPLOYED_ITEM = """resource "shelf_item" "by_hand" {
  name   = "by-hand"
  region = "before"
  lifecycle {
    ignore_changes = [region]
  }
}"""


@dataclass
class Checkout:
    """What a job sees. Names of files are relative to the top; the root module is ``app``."""

    tool: str
    remote_url: str
    turned: int
    """The number of the knob that is in its second position, or 0."""
    knobs: list[str] = field(default_factory=list)
    blocks: list[str] = field(default_factory=list)
    deployed: dict[str, str] = field(default_factory=DEPLOYED.copy)
    files: dict[str, str] = field(default_factory=dict)
    untracked: set[str] = field(default_factory=set)
    links: dict[str, str] = field(default_factory=dict)
    environment: dict[str, str] = field(default_factory=dict)
    items: dict[str, dict[str, str]] = field(default_factory=dict)
    """What is on the shelf by hand."""
    remote_files: dict[str, str] = field(default_factory=dict)
    var_file: str = ""
    uses_shelf: bool = False
    _names: int = 0

    def knob(self, what: str, first: str = WORDS[0], second: str = WORDS[1]) -> str:
        """Add a knob, and return its position."""
        self.knobs.append(what)
        return second if len(self.knobs) == self.turned else first

    def name(self) -> str:
        """Return a new name."""
        self._names += 1
        return f"n{self._names}"

    def variable(self, body: str = "") -> str:
        """Declare a variable, and return its name."""
        name = self.name()
        self.blocks.append(f'variable "{name}" {{\n  {body}\n}}')
        return name

    def local(self, expression: str) -> str:
        """Declare a local, and return the reference to it."""
        name = self.name()
        self.blocks.append(f"locals {{\n  {name} = {expression}\n}}")
        return f"local.{name}"

    def file(self, name: str, content: str, chance: random.Random) -> None:
        """Add a file, which git may not track."""
        self.files[name] = content
        if chance.random() < 0.5:  # noqa: PLR2004 - half of them
            self.untracked.add(name)

    def resource(self, body: str, kind: str = "terraform_data") -> None:
        """Declare a new object."""
        name = self.name()
        self.uses_shelf |= kind == "shelf_item"
        own_name = f'name = "{name}"\n  ' if kind == "shelf_item" else ""
        self.blocks.append(f'resource "{kind}" "{name}" {{\n  {own_name}{body}\n}}')


Source = Callable[[Checkout, random.Random], str]
Step = Callable[[Checkout, random.Random, str], str | None]


def from_code(checkout: Checkout, chance: random.Random) -> str:
    """Return a value that is written in the code, in one of its rarer spellings."""
    spelling = chance.choice(("string", "heredoc", "escape", "sign", "operator", "key order", "comment marks"))
    if spelling == "string":
        return f'"{checkout.knob("a string")}"'
    if spelling == "heredoc":
        lines = chance.choice(("  # {}\n", '  ${{\n"x"\n}} // {}\n', '  EOT "\n  /* {} */\n'))
        return checkout.local(f"<<-EOT\n{lines.format(checkout.knob('a heredoc'))}  EOT")
    if spelling == "escape":
        return f'"{checkout.knob("an escape", "$$", "$")}{{var.{checkout.variable("default = 1")}}}"'
    if spelling == "sign":
        return f'"x${{-var.{checkout.variable("default = " + checkout.knob("a number", "1", "9"))}}}"'
    if spelling == "operator":
        return f'"x${{7 {checkout.knob("an operator", "+", "-")} 2}}"'
    if spelling == "key order":
        entries = checkout.knob("the order of equal keys", 'k = "a", "k" = "b"', '"k" = "b", k = "a"')
        return f"{{ {entries} }}.k"
    return f'"a /* ${{"#"}} {checkout.knob("a string with comment marks")} */"'


def from_variable(checkout: Checkout, chance: random.Random) -> str:
    """Return a variable that is set in one of the ways there are."""
    way = chance.choice(("default", "auto.tfvars", "tfvars.json", "var file", "environment", "optional", "override"))
    word = checkout.knob(f"a variable's {way}")
    if way == "optional":
        body = f'type = object({{ role = optional(string, "{word}") }})\n  default = {{}}'
        return f"var.{checkout.variable(body)}.role"
    other = WORDS[word == WORDS[0]]
    name = checkout.variable(f'default = "{word if way == "default" else other if way == "override" else "unset"}"')
    if way == "auto.tfvars":
        checkout.file(f"app/{name}.auto.tfvars", f'{name} = "{word}"\n', chance)
    elif way == "tfvars.json":
        checkout.file(f"app/{name}.auto.tfvars.json", json.dumps({name: word}), chance)
    elif way == "var file":
        checkout.var_file += f'{name} = "{word}"\n'
    elif way == "environment":
        checkout.environment[f"TF_VAR_{name}"] = word
    elif way == "override":
        checkout.files[f"app/{name}_override.tf"] = f'variable "{name}" {{\n  default = "{word}"\n}}\n'
    return f"var.{name}"


def from_json_code(checkout: Checkout, chance: random.Random) -> str:
    """Return a local of a file in the JSON syntax."""
    name, word = checkout.name(), checkout.knob("a local in JSON")
    body = f'"locals": {{"{name}": "{word}"}}'
    layouts = (f"{{{body}}}", f"[{{{body}}}]", f'{{{body}, "locals": {{"{name}x": 1}}}}')
    checkout.files[f"app/{name}.tf.json"] = chance.choice(layouts)
    return f"local.{name}"


def from_file(checkout: Checkout, chance: random.Random) -> str:
    """Return the content of a file, whose path is written in one of several ways."""
    name, word = checkout.name(), checkout.knob("a file")
    folder = chance.choice(("", "conf/", "../common/", "linked/"))
    if folder == "linked/":
        checkout.links["app/linked"] = "../elsewhere"
    real_folder = {"../common/": "common/", "linked/": "elsewhere/"}.get(folder, f"app/{folder}")
    way = chance.choice(("plain", "module path", "variable", "local", "format", "function", "fileset", "template"))
    checkout.file(f"{real_folder}{name}.cfg", f"${{id}}{word}" if way == "template" else word, chance)
    if way == "variable":
        return f'file("{folder}${{var.{checkout.variable(f"default = {json.dumps(name)}")}}}.cfg")'
    if way == "local":
        return f"file({checkout.local(json.dumps({'path': f'{folder}{name}.cfg'}))}.path)"
    return {
        "plain": f'file("{folder}{name}.cfg")',
        "module path": f'filebase64("${{path.module}}/{folder}{name}.cfg")',
        "format": f'file(format("%s/{folder}%s.cfg", path.root, "{name}"))',
        "function": f'filesha256("{folder}${{lower("{name.upper()}")}}.cfg")',
        "fileset": f'join(",", [for f in fileset("./{folder}", "{name}*.cfg") : file("./{folder}${{f}}")])',
        "template": f'templatefile("{folder}{name}.cfg", {{ id = {NEW_ID} }})',
    }[way]


def from_data(checkout: Checkout, chance: random.Random) -> str:
    """Return what a data source reads."""
    name, word = checkout.name(), checkout.knob("what a data source reads")
    outputs = {"role": {"value": word, "type": "string"}}
    state = {"version": 4, "terraform_version": "1.11.0", "serial": 1, "lineage": "x", "outputs": outputs}
    checkout.file(f"net/{name}.tfstate", json.dumps(state), chance)
    data = f"data.terraform_remote_state.{name}"
    repeat, use = chance.choice(
        (
            ("", f"{data}.outputs.role"),
            ("", f'{data}.outputs["role"]'),
            ("", f"[for key, value in {data}.outputs : value][0]"),
            ("", f"[{data}][0].outputs.role"),
            ("", f"one({data}[*].outputs.role)"),
            ("count = 1", f"{data}.0.outputs.role"),
            ("count = 1", f"one({data}.*.outputs).role"),
            ('for_each = toset(["backend"])', f'{data}["backend"].outputs.role'),
            ('for_each = toset(["a"])', f'{data}[lower("A")].outputs.role'),
        )
    )
    config = f'backend = "local"\n  config = {{ path = "../net/{name}.tfstate" }}'
    checkout.blocks.append(f'data "terraform_remote_state" "{name}" {{\n  {repeat}\n  {config}\n}}')
    return use


def from_object(checkout: Checkout, _chance: random.Random) -> str:
    """Return an attribute of an object that somebody sets by hand."""
    checkout.uses_shelf = True
    checkout.items["by-hand"] = {"region": checkout.knob("an object's attribute")}
    return "shelf_item.by_hand.region"


def from_remote_module(checkout: Checkout, chance: random.Random) -> str:
    """Return an output of a module that ``init`` fetches."""
    name, word = checkout.name(), checkout.knob("a fetched module")
    value = chance.choice((f'"{word}"', f'file("${{path.module}}/{name}.txt")'))
    if not checkout.remote_files:
        checkout.blocks.append(f'module "remote" {{\n  source = "{checkout.remote_url}"\n}}')
    checkout.remote_files[f"{name}.tf"] = f'output "{name}" {{ value = {value} }}\n'
    checkout.remote_files[f"{name}.txt"] = word if "file" in value else ""
    return f"module.remote.{name}"


def through_expression(checkout: Checkout, chance: random.Random, value: str) -> str:
    """Pass a value through an expression."""
    return chance.choice(
        (
            checkout.local,
            lambda inner: f'{checkout.local(f"{{ a = {inner} }}")}["a"]',
            lambda inner: f"[for v in [{inner}] : upper(v)][0]",
            lambda inner: f'(true ? {inner} : "no")',
            lambda inner: f'try({inner}, "no")',
            lambda inner: f'"%{{ for v in [{inner}] }}${{v}};%{{ endfor }}"',
            lambda inner: f"jsonencode({{ allow = {inner} }})",
        )
    )(value)


def through_module(checkout: Checkout, chance: random.Random, value: str) -> str:
    """Pass a value through a local module, which adds a word of its own."""
    name = checkout.name()
    folder = chance.choice(("./", "../modules/"))
    code = f'variable "in" {{}}\noutput "out" {{ value = "${{var.in}}-{checkout.knob("a module output")}" }}\n'
    checkout.file(f"{'app' if folder == './' else 'modules'}/{name}/main.tf", code, chance)
    repeat, key = chance.choice(
        (("", ""), ("count = 1", ".0"), ("count = 1", "[0]"), ("for_each = { out = 1 }", ".out"))
    )
    checkout.blocks.append(f'module "{name}" {{\n  source = "{folder}{name}"\n  {repeat}\n  in = {value}\n}}')
    return f"module.{name}{key}.out"


def to_argument(checkout: Checkout, chance: random.Random, value: str) -> None:
    """Write a value to an argument, which the plan mostly does not know."""
    late = f'"${{{NEW_ID}}}:${{{value}}}"'
    way = chance.choice(("known", "unknown", "update", "each", "json", "module", "tag", "dynamic", "write-only"))
    name = checkout.name()
    if way == "update" and "kept" in checkout.deployed:
        del checkout.deployed["kept"]
        checkout.blocks.append(f'resource "terraform_data" "kept" {{\n  input = {chance.choice((late, value))}\n}}')
    elif way == "each":
        checkout.resource(f"for_each = {{ a = {late} }}\n  input = each.value")
    elif way == "json":
        resource = {"terraform_data": {name: {"input": f"${{{checkout.local(late)}}}"}}}
        checkout.files[f"app/{name}.tf.json"] = json.dumps([{"resource": resource}])
    elif way == "module":
        checkout.files[f"app/{name}/main.tf"] = 'variable "in" {}\nresource "terraform_data" "a" { input = var.in }\n'
        checkout.blocks.append(f'module "{name}" {{\n  source = "./{name}"\n  in = {late}\n}}')
    elif way == "tag":
        checkout.resource(f"tags = {{ role = {late} }}", "shelf_item")
    elif way == "dynamic":
        content = "content {\n      note = step.value\n    }"
        checkout.resource(f'dynamic "step" {{\n    for_each = [{late}]\n    {content}\n  }}', "shelf_item")
    elif way == "write-only":
        checkout.resource(f"secret_wo = {value}", "shelf_item")
    else:
        checkout.resource(f"input = {value if way == 'known' else late}")


def to_output(checkout: Checkout, chance: random.Random, value: str) -> None:
    """Write a value to an output."""
    expression = chance.choice((value, f'"${{{NEW_ID}}}:${{{value}}}"'))
    checkout.blocks.append(f'output "{checkout.name()}" {{\n  value = {expression}\n}}')


def to_provisioner(checkout: Checkout, chance: random.Random, value: str) -> None:
    """Hand a value to a command, or to a script that calls another."""
    name = checkout.name()
    way = chance.choice(("command", "script", "removed"))
    if way == "removed" and checkout.deployed.pop("old", None):
        command = f'when = destroy\n    command = "echo {checkout.knob("a removed block")} {WRITES_TO}"'
        removed = "from = terraform_data.old\n  lifecycle {\n    destroy = true\n  }"
        checkout.blocks.append(f'removed {{\n  {removed}\n  provisioner "local-exec" {{\n    {command}\n  }}\n}}')
    command = f"echo $VALUE {WRITES_TO}"
    if way == "script":
        folder = chance.choice(("", "scripts/", "../scripts/"))
        real_folder = "scripts/" if folder.startswith("..") else f"app/{folder}"
        checkout.file(f"{real_folder}{name}.sh", f'. "$(dirname "$0")/{name}-lib.sh"\n', chance)
        checkout.file(
            f"{real_folder}{name}-lib.sh", f'echo {checkout.knob("a script")} $VALUE >> "$RESULTS/ran"', chance
        )
        # No approval covers an untracked file that only a script names.
        checkout.untracked.discard(f"{real_folder}{name}-lib.sh")
        command = f"sh {chance.choice(('./', '${path.module}/'))}{folder}{name}.sh"
    settings = f'command = "{command}"\n    environment = {{ VALUE = {value} }}'
    checkout.resource(f'provisioner "local-exec" {{\n    {settings}\n  }}')


def to_other_provider(checkout: Checkout, chance: random.Random, value: str) -> None:
    """Write a value with one of two configurations of a provider."""
    name, side = checkout.name(), checkout.knob("the provider", "a", "b")
    checkout.uses_shelf = True

    def provider(alias: str, directory: str, more: str = "") -> None:
        settings = f'alias = "{name}{alias}"\n  dir = "../../results/{directory}"\n  {more}'
        checkout.blocks.append(f'provider "shelf" {{\n  {settings}\n}}')

    ways = ("alias", "module", "setting", "file", *(("instance",) if checkout.tool == "opentofu" else ()))
    way, chosen = chance.choice(ways), f"shelf.{name}{side}"
    if way == "instance":
        provider("", "${each.key}", 'for_each = toset(["a", "b"])')
        variable = checkout.variable()
        checkout.environment[f"TF_VAR_{variable}"] = side
        chosen = f"shelf.{name}[var.{variable}]"
    elif way == "setting":
        variable = checkout.variable()
        checkout.var_file += f'{variable} = "{side}"\n'
        provider("", f"${{{checkout.local(f'var.{variable}')}}}")
        chosen = f"shelf.{name}"
    elif way == "file":
        checkout.files[f"app/{name}.txt"] = side
        provider("", f'${{file("{name}.txt")}}')
        chosen = f"shelf.{name}"
    else:
        provider("a", "a")
        provider("b", "b")
    if way == "module":
        code = f'{PROVIDERS}variable "in" {{}}\nresource "shelf_item" "a" {{\n name = "{name}"\n zone = var.in\n}}\n'
        checkout.files[f"app/{name}/main.tf"] = code
        call = f'source = "./{name}"\n  providers = {{ shelf = {chosen} }}\n  in = {value}'
        checkout.blocks.append(f'module "{name}" {{\n  {call}\n}}')
    else:
        checkout.resource(f"provider = {chosen}\n  zone = {value}", "shelf_item")


def to_replacement(checkout: Checkout, chance: random.Random, value: str) -> None:
    """Replace an object, in one of the two orders."""
    if not checkout.deployed.pop("db", None):
        to_argument(checkout, chance, value)
        return
    lifecycle = (
        f"lifecycle {{\n    create_before_destroy = {checkout.knob('the order of a replace', 'true', 'false')}\n  }}"
    )
    checkout.blocks.append(f'resource "terraform_data" "db" {{\n  triggers_replace = {value}\n  {lifecycle}\n}}')


SOURCES: tuple[Source, ...] = (
    *(from_code, from_variable, from_file, from_data) * 3,
    from_json_code,
    from_object,
    from_remote_module,
)
CARRIERS = (through_expression, through_expression, through_module)
SINKS: tuple[Step, ...] = (
    *(to_argument,) * 5,
    to_output,
    to_provisioner,
    to_provisioner,
    to_other_provider,
    to_replacement,
)


def generate(seed: int, tool: str, remote_url: str, turned: int = 0) -> Checkout:
    """Return the program of a seed, with the knob of that number turned."""
    chance, checkout = random.Random(seed), Checkout(tool, remote_url, turned)  # noqa: S311 - seeded on purpose
    # Few flows, so that one flow's unknown value does not often cover for another's.
    for _ in range(chance.choice((1, 1, 2, 3))):
        value = chance.choice(SOURCES)(checkout, chance)
        for carrier in chance.choices(CARRIERS, k=chance.randrange(3)):
            value = carrier(checkout, chance, value)
        chance.choice(SINKS)(checkout, chance, value)
    checkout.blocks += ['resource "terraform_data" "new" {}', *checkout.deployed.values()]
    checkout.blocks += [PROVIDERS, DEPLOYED_ITEM] if checkout.uses_shelf else []
    return checkout
