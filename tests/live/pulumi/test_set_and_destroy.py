"""``set`` and ``destroy``, held against the backend's files and the provider's items."""

import json
import signal
import time

import pytest

from tests.live.pulumi.repo import STACK, PulumiRepo, item, shown
from tests.live.repo import SECRET
from tests.live.test_ending import until

pytestmark = pytest.mark.live

ENTRY = {"path": "app", "name": "dev", "tool": "pulumi"}
TEXT = '\n\t"quoted" {{ x }} ${y} $(z) é\n'


def test_a_secret_of_set_is_approved_by_value_and_is_nowhere_in_clear(repo: PulumiRepo) -> None:
    repo.project(db=item(token="${password}", text="${banner}"))  # noqa: S106 - a reference
    repo.configure({**ENTRY, "set": {"password": {"env": "PASSWORD", "secret": True}, "banner": {"env": "BANNER"}}})
    checkout = {file: file.read_bytes() for file in repo.root.rglob("*") if file.is_file()}
    job = {"BANNER": TEXT, "SLUICEWAY_SEAL_KEY": "0f8c1d7e52b94a36c7d0e1f2a3b49586"}

    approved = repo.preview(**job, PASSWORD=f"{SECRET}\n").row["hash"]
    assert repo.preview(**job, PASSWORD=f"{SECRET}-2").row["hash"] != approved
    # This encrypts the secret anew.
    assert repo.deploy(approved, **job, PASSWORD=f"{SECRET}\n").row["outcome"] == "deployed"

    stored = repo.items()["db-1"]
    assert (stored["token"], stored["text"]) == (f"{SECRET}\n", TEXT)
    assert {file: file.read_bytes() for file in repo.root.rglob("*") if file.is_file()} == checkout
    history = list(repo.machine.glob("backend/.pulumi/history/**/*.history.json"))
    assert "app:password" in history[0].read_text()
    for file in (repo.machine / "calls", *repo.machine.glob("backend/**/*"), *repo.machine.glob("pulumi-home/**/*")):
        assert not file.is_file() or SECRET.encode() not in file.read_bytes(), file


def test_strings_that_look_like_json_stay_strings_in_a_yaml_program(repo: PulumiRepo) -> None:
    strings = {"tag": "1.10", "exponent": "1e10", "quoted": '"a"', "nothing": "null", "defaulted": "true"}
    values = {**strings, "count": "3", "size": "4"}
    config = {
        "tag": {"type": "string"},
        "defaulted": {"default": "a"},
        "count": {"type": "integer"},
        "size": {"default": 1},
    }
    outputs = {name: f"${{{name}}}" for name in values}
    repo.write("app/Pulumi.yaml", json.dumps({"name": "app", "runtime": "yaml", "config": config, "outputs": outputs}))
    repo.configure({**ENTRY, "set": {name: {"env": name.upper()} for name in values}})

    repo.put_out(**{name.upper(): value for name, value in values.items()})
    assert repo.state()["app-dev"]["outputs"] == {**strings, "count": 3, "size": 4}


def test_an_interrupted_destroy_leaves_what_the_next_row_lists(repo: PulumiRepo) -> None:
    repo.python(
        "import pathlib, time",
        "def wait(_arguments):",
        "    busy = pathlib.Path(os.environ['SHELF_DIR'], 'hook.busy')",
        "    busy.write_text('1')",
        "    while busy.exists(): time.sleep(0.05)",
        "def declare(name, **options):",
        "    return pulumi.CustomResource('shelf:index:Item', name, {}, pulumi.ResourceOptions(**options))",
        "last = declare('last', depends_on=[declare('retained', retain_on_delete=True)])",
        "hooks = pulumi.ResourceHookBinding(after_delete=[pulumi.ResourceHook('wait', wait)])",
        "declare('first', depends_on=[last], hooks=hooks)",
    )
    repo.up()
    repo.configure({**ENTRY, "destroy": True})
    whole = repo.preview()
    assert shown(whole) == {"first": ("delete",), "last": ("delete",), "retained": ("forget",)}

    with repo.start("deploy", STACK, f"--hash={whole.row['hash']}", "--format=json") as process:
        until(repo.busy)
        process.send_signal(signal.SIGTERM)
        # Pulumi prints nothing to show that the signal has reached it.
        time.sleep(2)
        repo.busy()[0].unlink()
        interrupted = repo.ended(process)

    assert (interrupted.row["outcome"], repo.locks()) == ("failed", [])
    assert sorted(repo.items()) == ["last-1", "retained-1"]
    rest = repo.preview()
    assert shown(rest) == {"last": ("delete",), "retained": ("forget",)}
    assert repo.deploy(rest.row["hash"]).row["outcome"] == "deployed"
    assert (list(repo.items()), repo.state()) == (["retained-1"], {})
