from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest

from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.adapters.registry import find_adapter
from sluiceway.config import validation_errors
from sluiceway.config.keys import DashboardKeys, FileKeys, ScanKeys, StackKeys
from sluiceway.config.model import Config, Entry
from sluiceway.config.reading import read_config
from sluiceway.config.validation_errors import list_keys
from sluiceway.model.stacks import Problem, Stack
from tests.fakes import FakeAdapter

ProblemLines = Callable[[str], list[str]]


@pytest.fixture
def load(tmp_path: Path) -> Callable[[str], Config | tuple[Problem, ...]]:
    def loaded(text: str) -> Config | tuple[Problem, ...]:
        (tmp_path / "sluiceway.yaml").write_text(text, encoding="utf-8")
        reading = read_config(tmp_path, lambda tool: FakeAdapter() if tool == "fake" else find_adapter(tool))
        return reading.problems or reading.config

    return loaded


@pytest.fixture
def config(load: Callable[[str], Config | tuple[Problem, ...]]) -> Callable[[str], Config]:
    def right(text: str) -> Config:
        result = load(text)
        assert isinstance(result, Config), result
        return result

    return right


@pytest.fixture
def problem_lines(load: Callable[[str], Config | tuple[Problem, ...]]) -> ProblemLines:
    def wrong(text: str) -> list[str]:
        result = load(text)
        assert isinstance(result, tuple), result
        assert {problem.file for problem in result} == {"sluiceway.yaml"}
        return [f"{problem.line} {problem.key}: {problem.problem}" for problem in result]

    return wrong


def test_every_key_is_read(config: Callable[[str], Config]) -> None:
    text = """
stacks:
  - path: ./apps/web/
    name: prod
    id: web@prod
    tool: kubectl
    options:
      context: arn:aws:eks:eu-west-1:1:cluster/prod
      namespace: shop
      recursive: true
      prune: true
      forceConflicts: true
      allowEmpty: true
      fieldManager: sluiceway
      concurrency: 64
    inputs: [base/**, "*.yaml"]
    previewTimeout: 5
    deployTimeout: 30
    dependsOn: ["."]
    drift: {enabled: false}
    envFile: apps/web.env
    environment: production
    tickers: [octocat, hubot_acme]
  - {path: ., tool: kubectl}
drift: {enabled: true}
ignore:
  - sandbox/**
  - {glob: "legacy/*", reason: Moves to Helm first}
deploys: false
tickers: maintain
scan: {unrelated: [docs/**], logDiff: true}
dashboard:
  title: Deploys
  label: deploys
  pin: true
  redact: true
  readOnly: true
  showValues: [spec.replicas]
  recentlyDeployed: 0
  timeZone: Europe/Berlin
  inSyncSection: false
"""
    assert config(text) == Config(
        file="sluiceway.yaml",
        drift=True,
        entries=(
            Entry(
                0,
                Stack(
                    id="web@prod",
                    path="apps/web",
                    tool="kubectl",
                    options={
                        "context": "arn:aws:eks:eu-west-1:1:cluster/prod",
                        "namespace": "shop",
                        "recursive": True,
                        "prune": True,
                        "forceConflicts": True,
                        "allowEmpty": True,
                        "fieldManager": "sluiceway",
                        "concurrency": 64,
                    },
                    name="prod",
                    inputs=("base/**", "*.yaml"),
                    preview_timeout=5,
                    deploy_timeout=30,
                    depends_on=(".",),
                    drift_enabled=False,
                    env_file="apps/web.env",
                ),
                environment="production",
                tickers=("octocat", "hubot_acme"),
            ),
            Entry(1, Stack(id=".", path=".", tool="kubectl", drift_enabled=True), tickers="maintain"),
        ),
        ignore=("sandbox/**", "legacy/*"),
        deploys=False,
        tickers="maintain",
        scan=ScanKeys.model_construct(unrelated=["docs/**"], log_diff=True),
        dashboard=DashboardKeys.model_construct(
            title="Deploys",
            label="deploys",
            pin=True,
            redact=True,
            read_only=True,
            recently_deployed=0,
            time_zone="Europe/Berlin",
            in_sync_section=False,
            show_values=["spec.replicas"],
        ),
    )


def test_all_keys_are_optional(config: Callable[[str], Config]) -> None:
    assert config("stacks: []") == Config(file="sluiceway.yaml")


def test_missing_file_means_no_stacks(tmp_path: Path) -> None:
    reading = read_config(tmp_path)
    assert (reading.config, reading.problems) == (Config(file=None), ())


def test_minimal_entry_has_the_defaults(config: Callable[[str], Config]) -> None:
    (entry,) = config("stacks: [{path: web, tool: kubectl}]").entries
    assert entry == Entry(
        0, Stack(id="web", path="web", tool="kubectl", options={}, preview_timeout=10, deploy_timeout=None)
    )


def test_default_options_are_omitted(config: Callable[[str], Config]) -> None:
    (entry,) = config("stacks: [{path: web, tool: kubectl, options: {prune: false, recursive: true}}]").entries
    assert entry.stack.options == {"recursive": True}
    off = "{prune: false, recursive: false, forceConflicts: false, allowEmpty: false}"
    assert config(f"stacks: [{{path: web, tool: kubectl, options: {off}}}]").entries[0].stack.options == {}
    release = "{release: a, namespace: b, chart: ./, valuesFiles: [], createNamespace: false}"
    (entry,) = config(f"stacks: [{{path: web, tool: helm, options: {release}}}]").entries
    assert entry.stack.options == {"release": "a", "namespace": "b", "chart": "./"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("keys", "stack_id"),
    [
        ("path: web", "web"),
        ("path: ./web/", "web"),
        ("path: web, name: eu", "web:eu"),
        ("path: .", "."),
        ("path: ./", "."),
        ("path: ., name: eu", ".:eu"),
        ("path: web, id: a/b:c@d+e-f_g.h", "a/b:c@d+e-f_g.h"),
        ("path: web, name: eu, id: x", "x"),
        ('path: "my apps/é"', "my apps/é"),
    ],
)
def test_the_id_of_a_stack(config: Callable[[str], Config], keys: str, stack_id: str) -> None:
    (entry,) = config(f"stacks: [{{{keys}, tool: kubectl}}]").entries
    assert entry.stack.id == stack_id


@pytest.mark.parametrize(
    ("everywhere", "here", "enabled"),
    [
        ("", "", False),
        ("drift: {enabled: true}", "", True),
        ("drift: {enabled: true}", ", drift: {enabled: false}", False),
        ("drift: {enabled: false}", ", drift: {enabled: true}", True),
        ("drift: {enabled: true}", ", drift: {}", True),
    ],
)
def test_entry_overrides_top_level_drift(
    config: Callable[[str], Config], everywhere: str, here: str, *, enabled: bool
) -> None:
    (entry,) = config(f"stacks: [{{path: web, tool: kubectl{here}}}]\n{everywhere}").entries
    assert entry.stack.drift_enabled is enabled


def test_an_unknown_tool_lists_the_known_ones(problem_lines: ProblemLines) -> None:
    (problem,) = problem_lines("stacks:\n  - path: web\n    tool: kubctl\n    options: {whatever: 1}\n")
    assert problem.startswith("3 stacks[0].tool: no tool has the name `kubctl`; did you mean `kubectl`? Known tools: ")
    assert "kubectl" in problem.rpartition(":")[2]


@pytest.mark.parametrize("tool", ["''", "' '", "kubectl2/../x", '"a\\nb"'])
def test_invalid_tool_name(problem_lines: ProblemLines, tool: str) -> None:
    (problem,) = problem_lines(f"stacks: [{{path: web, tool: {tool}}}]")
    assert problem.startswith("1 stacks[0].tool: no tool has the name `")


def test_options_are_validated_by_the_tool(problem_lines: ProblemLines) -> None:
    assert problem_lines("stacks: [{path: web, tool: fake, options: {prune: true}}]") == [
        "1 stacks[0].options.prune: unknown key. Known here: loud"
    ]


def test_long_cycle_is_abbreviated(problem_lines: ProblemLines) -> None:
    """It is longer than Python lets a function recurse."""
    text = "stacks:\n" + "".join(
        f"  - {{path: s{at}, tool: kubectl, dependsOn: [s{(at + 1) % 1100}]}}\n" for at in range(1100)
    )
    circle = "s0 → s1 → s2 → s3 → s4 → s5 → s6 → (1093 more) → s0"
    assert problem_lines(text) == [
        f"1101 stacks[1099].dependsOn[0]: forms a cycle. Remove one of these dependencies: {circle}"
    ]


def test_diamond_is_not_a_cycle(config: Callable[[str], Config]) -> None:
    text = """
stacks:
  - {path: a, tool: kubectl, dependsOn: [b, c, b]}
  - {path: b, tool: kubectl, dependsOn: [d]}
  - {path: c, tool: kubectl, dependsOn: [d]}
  - {path: d, tool: kubectl}
"""
    assert config(text).entries[0].stack.depends_on == ("b", "c")


@pytest.mark.parametrize(
    ("text", "line"), [("".join(f"key{at}: 1\n" for at in range(15)), 10), (f"ignore: [{'1, ' * 15}]", 1)]
)
def test_too_many_problems_are_counted(problem_lines, monkeypatch, text, line):
    monkeypatch.setattr(validation_errors, "MAX_FINDINGS", 10)
    assert problem_lines(text)[10:] == [f"{line} : and 5 more problems"]


def test_messages_never_quote_values(load: Callable[[str], Config | tuple[Problem, ...]]) -> None:
    canary = "c4n4ry"
    problems = load(
        f"""
stacks:
  - path: web
    tool: kubectl
    name: "{canary} x"
    envFile: /{canary}
    environment: [{canary}]
    tickers: "{canary}"
    previewTimeout: "{canary}"
    inputs: "{canary}"
    options: {{namespace: "{canary.upper()}", token: {canary}, context: "{canary}\\n", fieldManager: "-{canary}"}}
  - path: chart
    tool: helm
    options: {{release: {canary}_, namespace: {canary}_, chart: {canary}, version: {canary}, createNamespace: {canary},
      valuesFiles: [-{canary}, "{canary}:", /{canary}, "{canary},"]}}
dashboard: {{showValues: ["**{canary}"], timeZone: {canary}}}
"""
    )
    assert len(problems) == 21
    assert canary not in str(problems).lower()


WORDS = (
    *(key for model in (FileKeys, StackKeys, KubectlOptions) for key in list_keys(model)),
    *("enabled", "glob", "showValues", "kubectl", "helm", "web", ".", "..", "~", "true", "1", "-1", "1e999", "0x1"),
    *("<<", "", "*a", "&a", "!x", "é", "'", "\x1b", "\ud800", "\u2028", "#", "\t"),
)


def near_yaml(rng, depth=3):
    """Return text that is near to a config file, so that more than the YAML reader is met."""
    form, size = rng.randrange(3) if depth else 0, range(rng.randrange(5))
    if form == 1:
        return f"[{', '.join(near_yaml(rng, depth - 1) for _ in size)}]"
    if form == 2:
        return "{" + ", ".join(f"{rng.choice(WORDS)}: {near_yaml(rng, depth - 1)}" for _ in size) + "}"
    return rng.choice(WORDS)


@pytest.mark.parametrize("rounds", [50, pytest.param(5000, marks=pytest.mark.slow)])
def test_random_input_never_raises(tmp_path, rounds):
    rng = Random(1)  # noqa: S311 - no secret
    for _ in range(rounds):
        entry = f"{{path: a, tool: kubectl, {rng.choice(WORDS)}: {near_yaml(rng)}}}"
        texts = (near_yaml(rng), f"stacks:\n- {near_yaml(rng)}\n- {near_yaml(rng)}\n", f"stacks: [{entry}]")
        for data in (rng.randbytes(rng.randrange(200)), *(item.encode("utf-8", "surrogatepass") for item in texts)):
            (tmp_path / "sluiceway.yaml").write_bytes(data)
            assert all(
                item.problem.isprintable() and item.key.isprintable() for item in read_config(tmp_path).problems
            ), data


@pytest.mark.slow
def test_id_collisions_are_always_reported(load):
    rng = Random(1)  # noqa: S311 - no secret
    paths, names = ["a", "b", "a:x", "./a", "a/"], ["", "name: x", "name: y", "id: a", "id: 'a:x'", "id: b, name: y"]
    for count in [1, 2, 2, 3, 4, 6] * 20:
        entries = (f"{{path: '{rng.choice(paths)}', tool: kubectl, {rng.choice(names)}}}" for _ in range(count))
        result = load(f"stacks: [{', '.join(entries)}]")
        if isinstance(result, Config):
            assert len({entry.stack.id for entry in result.entries}) == count
            assert len({(entry.stack.path, entry.stack.name) for entry in result.entries}) == count
        else:
            assert all("`stacks[" in problem.problem for problem in result)
