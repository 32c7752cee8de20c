import pytest

from tests.commands.conftest import Program


def test_text(program: Program) -> None:
    program.declare("web", "db", more=", options: {loud: true}")
    ended = program("stacks")
    assert ended.code == 0
    assert ended.out == "db\n  path: db\n  tool: fake\nweb\n  path: web\n  tool: fake\n  loud: true\n"
    assert program.adapter.calls == []


def test_json(program: Program) -> None:
    program.declare("web", more=", options: {loud: true}, name: eu")
    assert program("stacks", "--format", "json").json == {
        "version": 1,
        "stacks": [{"stack": "web:eu", "path": "web", "tool": "fake", "options": {"loud": True}}],
    }


def test_markdown(program: Program) -> None:
    assert program("stacks", "--format", "markdown").out == (
        "- `db`: tool `fake`, path `db`\n- `web`: tool `fake`, path `web`\n"
    )


def test_problems(program: Program) -> None:
    program.declare("web", more=", colour: red")
    ended = program("stacks")
    assert (ended.code, ended.out) == (2, "")
    assert "sluiceway.yaml:2: error: stacks[0].colour: unknown key" in ended.err


def test_all_ignored(program: Program) -> None:
    program.declare("web", extra="ignore: [web]\n")
    assert program("stacks").out == "No stacks in sluiceway.yaml: all its stacks are ignored.\n"


def test_expansion_is_listed_without_secrets(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(program.adapter, "check_settings", lambda *_arguments: [], raising=False)
    monkeypatch.setenv("TAG", "hunter2")
    settings = '{count: "${count}", tag: {env: TAG}, db.password: hunter2, urls: {value: ["https://a:hunter2@b"]}}'
    targets = "targets: {prod: {vars: {count: 3}, hold: freeze}}\n"
    program.declare("web", more=f", targets: [prod], set: {settings}", extra=targets)

    (stack,) = program("stacks", "--format", "json").json["stacks"]
    assert (stack["stack"], stack["target"], stack["hold"]) == ("web:prod", "prod", "freeze")
    assert stack["set"] == {
        "count": 3,
        "tag": {"env": "TAG"},
        "db.password": "(secret)",
        "urls": {"value": ["(secret)"]},
    }
    assert "  set count: 3\n  set tag: {env: TAG}\n  set db.password: (secret)\n" in program("stacks").out
