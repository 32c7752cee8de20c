import json
import os
import tempfile
from pathlib import Path

import yaml

from sluiceway.adapters.kubernetes.kubeconfig import current_context, find_destination
from sluiceway.model.stacks import Destination
from tests.strategies import any_text, for_all, for_each, text_of


def context_in(*contents: str | bytes | None) -> str:
    """Return the current context of a KUBECONFIG with a file for each content; None is a file that is missing."""
    with tempfile.TemporaryDirectory() as directory:
        for number, content in enumerate(contents):
            if content is not None:
                Path(directory, str(number)).write_bytes(content if isinstance(content, bytes) else content.encode())
        return current_context({"KUBECONFIG": ":".join(map(str, range(len(contents))))}, Path(directory))


@for_each(
    [
        (["kind: Config\ncurrent-context: prod\nusers: []\n"], "prod"),
        (["current-context: arn:aws:eks:eu-west-1:1:cluster/a\n"], "arn:aws:eks:eu-west-1:1:cluster/a"),
        (["\ufeffcurrent-context: prod\r\nkind: Config\r\n"], "prod"),
        (["current-context: 'my prod' # ours"], "my prod"),
        (["current-context: my\n  prod\n"], "my prod"),
        (["# current-context: old\ncurrent-context: new\n"], "new"),
        (['{\n\t"current-context": "prod"\n}'], "prod"),
        (["{current-context: prod}"], "prod"),
        (["kind: Config\n---\ncurrent-context: second\n"], ""),
        (
            [
                None,
                'current-context: ""\n',
                "",
                "current-context: null\n",
                "current-context: a\n",
                "current-context: b\n",
            ],
            "a",
        ),
        (["current-context: [", "current-context: b\n"], ""),
        ([b"\xff", "current-context: b\n"], ""),
        (["current-context: {a: b}\n"], ""),
    ]
)
def test_first_file_that_sets_a_context_wins(contents, expected) -> None:
    assert context_in(*contents) == expected


@for_all(text_of("aB0-_./:@ #'ä", 8, min_size=1), examples=200)
def test_a_written_name_is_read_back(name: str) -> None:
    config = {"apiVersion": "v1", "current-context": f"c{name}", "kind": "Config"}
    assert context_in(yaml.safe_dump(config)) == context_in(json.dumps(config, indent=2)) == f"c{name}"


@for_all(any_text(30), examples=200)
def test_arbitrary_content_does_not_raise(text: str) -> None:
    assert isinstance(context_in(f"current-context: {text}".encode("utf-8", "surrogatepass")), str)


def test_option_overrides_the_kubeconfig_in_the_home_directory(tmp_path: Path) -> None:
    (tmp_path / ".kube").mkdir()
    (tmp_path / ".kube" / "config").write_text("current-context: home\n")
    environment = {"HOME": str(tmp_path), "KUBECONFIG": ""}
    assert find_destination("named", environment, tmp_path) == Destination("context", "named", is_explicit=True)
    assert find_destination(None, environment, tmp_path) == Destination("context", "home")
    assert find_destination(None, {}, tmp_path) is None


def test_pipe_is_not_read(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "file").write_text("current-context: later\n")
    assert current_context({"KUBECONFIG": "pipe:file"}, tmp_path) == ""
