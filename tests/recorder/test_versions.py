from itertools import permutations
from pathlib import Path

import pytest

from recorder import tools, versions
from recorder.yaml_lines import ScenarioError

SERVERS = "servers: {helm: {v3: '1.34', v4: '1.37'}}\n"
IMAGE = f"kindest/node:v1.99.0@sha256:{'0' * 64}"


@pytest.fixture
def write_versions(tmp_path: Path):
    def write(text: str) -> Path:
        (tmp_path / "versions.yaml").write_text(text)
        return tmp_path

    return write


def test_versions_are_sorted_by_their_numbers(write_versions) -> None:
    for order in permutations(["v4.10.0", "v4.3.0", "v3.18.0", "v4.3.0"]):
        directory = write_versions(f"helm: [{', '.join(order)}]\n{SERVERS}")
        assert versions.all_versions(directory) == {"helm": ("v3.18.0", "v4.3.0", "v4.10.0")}
        assert (versions.newest(directory, "helm"), versions.newest(directory, "helm", "v3")) == ("v4.10.0", "v3.18.0")


@pytest.mark.parametrize(
    ("servers", "expected"),
    [
        ("{v3: 1.34, v4: 1.40}", ["1.34", "1.40", "1.40", "1.40"]),
        ("{v4.1: 1.35, v3: 1.34, v4: 1.37, v5: 1.38}", ["1.34", "1.35", "1.37", "1.38"]),
        ("{v3.18.0: '1.34', v4.3.0: '1.37'}", ["1.34", "1.37", "1.37", "1.37"]),
        ("none", [None] * 4),
    ],
)
def test_a_version_takes_the_server_of_the_nearest_entry(write_versions, servers: str, expected: list) -> None:
    directory = write_versions(f"servers:\n  helm: {servers}\n")
    assert [
        versions.server_minor(directory, "helm", version) for version in ("v3.19.0", "v4.1.0", "v4.10.0", "v5.0.0")
    ] == expected


def test_the_minors_are_those_of_kubectl_and_of_the_servers(write_versions) -> None:
    directory = write_versions(f"kubectl: [v1.100.1, v1.34.3, v1.34.0]\nhelm: [v4.3.0]\n{SERVERS}")
    assert versions.minors(directory) == ["1.34", "1.37", "1.100"]


@pytest.mark.parametrize(
    "text",
    [
        "kubectl: [v1.37.1, v1.34.0, v1.37.0]\nhelm: [v3.17.0, v3.18.0, v4.3.0]\n",
        "kubectl: [v1.37.2, v1.38.0]\nhelm: [v3.19.0, v4.3.0]\noutside: [kubectl-1.37.1, helm-3.18.0]\n",
    ],
)
def test_an_outside_step_runs_the_pinned_version_or_else_the_newest(write_versions, text: str) -> None:
    directory = write_versions(text + SERVERS)
    resolved = [
        versions.outside_tool(directory, name, "helm", "v4.3.0") for name in ("helm", "helm-3", "kubectl", "helm-3.1")
    ]
    assert resolved == [("helm", "v4.3.0"), ("helm", "v3.18.0"), ("kubectl", "v1.37.1"), None]


def test_project_images_extend_builtin_images(write_versions) -> None:
    images = versions.images(write_versions(f"images: {{1.99: '{IMAGE}'}}"))
    for minor in [*versions.minors(versions.BUILTIN_DIRECTORY), "1.99"]:
        assert images.get(minor, "").startswith(f"kindest/node:v{minor}."), f"add {minor} to images in versions.yaml"


@pytest.mark.parametrize(
    ("read", "text", "problem"),
    [
        (
            lambda directory: versions.versions(directory, "helm"),
            "kubectl: [v1.34.0]",
            "1: the versions of helm are missing",
        ),
        (versions.all_versions, "kubectl:\n- 1.34", "2: expected a full version"),
        (
            lambda directory: versions.server_minor(directory, "helm", "v4.3.0"),
            "{}",
            "1: the server of helm is missing",
        ),
        (versions.minors, "helm: [v4.3.0]\nservers: {helm: {v4: next}}", "2: expected a Kubernetes minor"),
        (versions.minors, "helm: [v4.3.0]\nservers: {helm: {new: 1.37}}", "2: expected a version or its"),
        (versions.all_tools, "outside:\n- helm-3", "2: expected a tool with its full version"),
        (versions.images, "images:\n  1.38: kindest/node:v1.38.0", "2: expected an image with its digest"),
    ],
)
def test_invalid_entry_is_reported_with_its_line(write_versions, read, text: str, problem: str) -> None:
    with pytest.raises(ScenarioError, match=f"versions.yaml:{problem}"):
        read(write_versions(text))


def test_third_party_version_may_have_two_numbers(write_versions, tmp_path) -> None:
    directory = write_versions("jq: [v1.10, v1.7]\nkubectl: [v1.34]")
    assert versions.versions(directory, "jq") == ("v1.7", "v1.10")
    with pytest.raises(ScenarioError, match="expected a full version"):
        versions.versions(directory, "kubectl")
    (tmp_path / "jq").write_text("#!/bin/sh\necho jq-1.7")
    (tmp_path / "jq").chmod(0o755)
    assert tools.need("jq", "1.7", {"PATH": str(tmp_path)}).version == "v1.7"
