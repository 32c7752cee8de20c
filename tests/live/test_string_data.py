"""A key that is taken out of ``stringData`` stays: a note says so just as long as it does."""

from typing import Any

import pytest

from tests.live.repo import Repo, documents

pytestmark = pytest.mark.live


def test_only_a_key_that_stays_is_told(repo: Repo) -> None:
    def state(**content: Any) -> None:
        repo.write(
            "app/s.yaml", documents({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, **content})
        )

    repo.only()
    state(stringData={"kept": "one-value", "along": "two-value"}, data={"goes": "aGk="})
    repo.put_out()
    state(stringData={"kept": "one-value"})
    assert repo.put_out().notes == ""
    assert repo.live("Secret", "s")["data"].keys() == {"kept"}  # all of data went with its last held key

    state(stringData={"kept": "one-value", "c4n4ry": "two-value"}, data={"goes": "aGk="})
    assert repo.put_out().notes == ""
    repo.server.patch("v1", "Secret", repo.namespace, "s", {"data": {"theirs": "aGk="}})
    state(stringData={"kept": "one-value"})

    for seen in (repo.put_out(), repo.preview()):
        assert "1 key that the manifest no longer sets stays" in seen.notes
        assert "c4n4ry" not in seen.out + seen.err

    assert repo.live("Secret", "s")["data"].keys() == {"kept", "c4n4ry", "theirs"}
    repo.server.patch("v1", "Secret", repo.namespace, "s", {"data": {"c4n4ry": None}})
    assert repo.preview().notes == ""
