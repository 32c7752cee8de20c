"""Runs the cases in ``cases/*.yaml``: what a ``sluiceway.yaml`` may hold, and the words for what it may not.

Each file maps the name of a group of cases to:

- ``file``: the text of a ``sluiceway.yaml``. Each value of the group is put in as JSON for ``$value``, or as it is for
  ``$text``. A file without either is one case, with its ``problems``.
- ``valid``: values that make no problem. Options must then reach the stack as they were written.
- ``invalid``: ``values`` with the ``problem`` (or the list of them) that each makes, as ``line key: words``.
- ``at``: how all problems of the group begin.
- ``editorAccepts``: the invalid values that the JSON Schema lets pass. On all other values it must agree with us.
"""

import json
from pathlib import Path

import pytest
import yaml
from jsonschema import Draft202012Validator

from sluiceway.config.reading import read_config
from sluiceway.config.schema import json_schema

GROUPS = {
    f"{file.stem}: {name}": group
    for file in sorted(Path(__file__).with_name("cases").glob("*.yaml"))
    for name, group in yaml.load(file.read_bytes(), yaml.CSafeLoader).items()
}


@pytest.fixture(scope="module")
def editor():
    return Draft202012Validator(json_schema())


def cases(group):
    yield from ((value, []) for value in group.get("valid", ()))
    for invalid in group.get("invalid", ()):
        problems = [invalid["problem"]] if isinstance(invalid["problem"], str) else invalid["problem"]
        yield from ((value, [group.get("at", "") + problem for problem in problems]) for value in invalid["values"])
    if "problems" in group:
        yield "", group["problems"]


@pytest.mark.parametrize("name", GROUPS)
def test_case(name, editor, tmp_path):
    group = GROUPS[name]
    assert list(cases(group))
    for value, problems in cases(group):
        text = group["file"].replace("$value", json.dumps(value)).replace("$text", str(value))
        (tmp_path / "sluiceway.yaml").write_text(text, encoding="utf-8")
        reading = read_config(tmp_path)
        assert [f"{problem.line} {problem.key}: {problem.problem}" for problem in reading.problems] == problems, text
        assert all(problem.file == "sluiceway.yaml" for problem in reading.problems)
        if not problems:
            written = [entry.get("options", {}) for entry in reading.root.data.get("stacks", ())]
            assert [entry.stack.options for entry in reading.config.entries] == written, text
        if "problems" not in group:
            assert editor.is_valid(reading.root.data) is (not problems or value in group.get("editorAccepts", ())), text
