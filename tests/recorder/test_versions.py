from itertools import permutations
from pathlib import Path

import pytest

from recorder import tools, versions
from recorder.yaml_lines import ScenarioError

SERVERS = "servers: {helm: {v3: '1.34', v4: '1.37'}}\n"
IMAGE = f"kindest/node:v1.99.0@sha256:{'0' * 64}"


@pytest.fixture
def written(tmp_path: Path):
    def write(text: str) -> Path:
        (tmp_path / "versions.yaml").write_text(text)
        return tmp_path

    return write


def test_versions_are_sorted_by_their_numbers(written) -> None:
    for order in permutations(["v4.10.0", "v4.3.0", "v3.18.0", "v4.3.0"]):
        here = written(f"helm: [{', '.join(order)}]\n{SERVERS}")
        assert versions.all_versions(here) == {"helm": ("v3.18.0", "v4.3.0", "v4.10.0")}
        assert (versions.newest(here, "helm"), versions.newest(here, "helm", "v3")) == ("v4.10.0", "v3.18.0")


@pytest.mark.parametrize(
    ("servers", "expected"),
    [
        ("{v3: 1.34, v4: 1.40}", ["1.34", "1.40", "1.40", "1.40"]),
        ("{v4.1: 1.35, v3: 1.34, v4: 1.37, v5: 1.38}", ["1.34", "1.35", "1.37", "1.38"]),
        ("{v3.18.0: '1.34', v4.3.0: '1.37'}", ["1.34", "1.37", "1.37", "1.37"]),
        ("none", [None] * 4),
    ],
)
def test_a_version_takes_the_server_of_the_nearest_entry(written, servers: str, expected: list) -> None:
    here = written(f"servers:\n  helm: {servers}\n")
    assert [versions.server_minor(here, "helm", it) for it in ("v3.19.0", "v4.1.0", "v4.10.0", "v5.0.0")] == expected


def test_the_minors_are_those_of_kubectl_and_of_the_servers(written) -> None:
    here = written(f"kubectl: [v1.100.1, v1.34.3, v1.34.0]\nhelm: [v4.3.0]\n{SERVERS}")
    assert versions.minors(here) == ["1.34", "1.37", "1.100"]


@pytest.mark.parametrize(
    "text",
    [
        "kubectl: [v1.37.1, v1.34.0, v1.37.0]\nhelm: [v3.17.0, v3.18.0, v4.3.0]\n",
        "kubectl: [v1.37.2, v1.38.0]\nhelm: [v3.19.0, v4.3.0]\noutside: [kubectl-1.37.1, helm-3.18.0]\n",
    ],
)
def test_an_outside_step_runs_the_pinned_version_or_else_the_newest(written, text: str) -> None:
    here = written(text + SERVERS)
    meant = [versions.outside_tool(here, name, "helm", "v4.3.0") for name in ("helm", "helm-3", "kubectl", "helm-3.1")]
    assert meant == [("helm", "v4.3.0"), ("helm", "v3.18.0"), ("kubectl", "v1.37.1"), None]


def test_a_file_adds_its_images_to_ours_and_each_of_our_minors_has_one(written) -> None:
    images = versions.images(written(f"images: {{1.99: '{IMAGE}'}}"))
    for minor in [*versions.minors(versions.BUILTIN_DIRECTORY), "1.99"]:
        assert images.get(minor, "").startswith(f"kindest/node:v{minor}."), f"add {minor} to images in versions.yaml"


@pytest.mark.parametrize(
    ("read", "text", "problem"),
    [
        (lambda here: versions.versions(here, "helm"), "kubectl: [v1.34.0]", "1: the versions of helm are missing"),
        (versions.all_versions, "kubectl:\n- 1.34", "2: expected a full version"),
        (lambda here: versions.server_minor(here, "helm", "v4.3.0"), "{}", "1: the server of helm is missing"),
        (versions.minors, "helm: [v4.3.0]\nservers: {helm: {v4: next}}", "2: expected a Kubernetes minor"),
        (versions.minors, "helm: [v4.3.0]\nservers: {helm: {new: 1.37}}", "2: expected a version or its"),
        (versions.all_tools, "outside:\n- helm-3", "2: expected a tool with its full version"),
        (versions.images, "images:\n  1.38: kindest/node:v1.38.0", "2: expected an image with its digest"),
    ],
)
def test_a_mistake_is_told_with_its_line(written, read, text: str, problem: str) -> None:
    with pytest.raises(ScenarioError, match=f"versions.yaml:{problem}"):
        read(written(text))


def test_another_packages_tool_may_count_with_two_numbers(written, tmp_path) -> None:
    here = written("jq: [v1.10, v1.7]\nkubectl: [v1.34]")
    assert versions.versions(here, "jq") == ("v1.7", "v1.10")
    with pytest.raises(ScenarioError, match="expected a full version"):
        versions.versions(here, "kubectl")
    (tmp_path / "jq").write_text("#!/bin/sh\necho jq-1.7")
    (tmp_path / "jq").chmod(0o755)
    assert tools.need("jq", "1.7", {"PATH": str(tmp_path)}).version == "v1.7"
