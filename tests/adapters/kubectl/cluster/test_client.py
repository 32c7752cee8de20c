from pathlib import Path
from stat import S_IMODE

import pytest

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests import documents
from tests.adapters.kubectl.made import kubectl_for, workplace
from tests.strategies import between, builds, for_all, some, text_of

SET = "# first\na: 1\n---\na: 2\n---\n# nothing\n---\na: 3\n"


def read(content: str) -> list[str]:
    return [document.text for document in documents.split("the set", content) if document.separator]


def test_documents_go_to_the_parts_in_turn_as_they_stand() -> None:
    assert documents.deal(SET, 2) == ["---\n# first\na: 1\n---\na: 3\n", "---\na: 2\n---\n# nothing\n"]


def test_no_part_is_empty() -> None:
    assert len(documents.deal(SET, 64)) == 3


def test_what_looks_like_nothing_is_in_a_part_all_the_same() -> None:
    assert documents.deal("# c\n--- # d\n", 2) == ["---\n# c\n--- # d\n"]


@for_all(some(builds(lambda text: text.replace("---", "-"), text_of("ab: -#{}\"'\n\r\t|é", 12, 1)), 8), between(1, 9))
def test_together_the_parts_are_the_set(texts: list[str], count: int) -> None:
    content = "".join(f"---\n{text}\n" for text in texts)
    assert sorted(found for part in documents.deal(content, count) for found in read(part)) == sorted(read(content))


@pytest.fixture
def kubectl(tmp_path: Path) -> Kubectl:
    (tmp_path / "manifests.yaml").write_text(SET)
    return kubectl_for(workplace(None, tmp_path, {"concurrency": 4}))


def test_the_parts_are_private_and_there_only_as_long_as_they_are_asked_about(kubectl: Kubectl, tmp_path: Path) -> None:
    with kubectl.in_parts():
        files = sorted((tmp_path / "parts").iterdir())
        assert [file.name for file in files] == ["00.yaml", "01.yaml", "02.yaml"]
        assert S_IMODE((tmp_path / "parts").stat().st_mode) == 0o700
        assert {S_IMODE(file.stat().st_mode) for file in files} == {0o600}
    assert not (tmp_path / "parts").exists()


def test_they_go_when_something_fails_too(kubectl: Kubectl, tmp_path: Path) -> None:
    with pytest.raises(KeyError), kubectl.in_parts():
        raise KeyError
    assert not (tmp_path / "parts").exists()


@pytest.mark.parametrize("concurrency", [None, 1])
def test_a_stack_that_asks_in_turn_has_none(tmp_path: Path, concurrency: int | None) -> None:
    with kubectl_for(workplace(None, tmp_path, {"concurrency": concurrency})).in_parts():
        assert list(tmp_path.iterdir()) == []
