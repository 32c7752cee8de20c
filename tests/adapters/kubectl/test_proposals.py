from pathlib import Path

import pytest

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.kubectl.proposals import propose
from tests.adapters.kubectl.manifests.test_inputs import write
from tests.adapters.kubernetes.random_trees import seeded_random, seeds
from tests.strategies import builds, one_of, text_of, tuples_of


def manifest(kind: str, name: str, namespace: str = "", version: str = "v1") -> str:
    return f"---\napiVersion: {version}\nkind: {kind}\nmetadata: {{name: '{name}', namespace: '{namespace}'}}\n"


def app(name: str = "web", namespace: str = "") -> str:
    return (
        manifest("Service", name, namespace)
        + manifest("Deployment", name, namespace, "apps/v1")
        + "spec:\n  selector: {}\n"
    )


def found(root: Path, files: dict[str, str]) -> tuple[dict[str, Proposal], dict[str, str]]:
    """Return the stacks, and why each other path is left out. A name that ends in a slash is a kustomization."""
    for name, text in files.items():
        write(root, f"{name}kustomization.yaml" if name.endswith("/") else name, text)
    every = propose(root)
    return {one.path: one for one in every if not one.left_out}, {
        one.path: one.left_out for one in every if one.left_out
    }


BASE = {"base/": "resources: [web.yaml]", "base/web.yaml": app()}
SHOP = manifest("Namespace", "shop")


def test_plain_manifests_are_proposed_and_values_and_charts_are_not(tmp_path: Path) -> None:
    write(tmp_path, "app/all.yaml")
    write(tmp_path, "values/a.yaml", "replicas: 2\n")
    write(tmp_path, "chart/Chart.yaml", "apiVersion: v2\nname: a\nversion: 1.0.0\n")
    write(tmp_path, "chart/templates/all.yaml")
    write(tmp_path, ".hidden/all.yaml")
    write(tmp_path, "broken/all.yaml", "{")
    assert [one.path for one in propose(tmp_path)] == ["app"]


@pytest.mark.parametrize("before", ["---\n", "# Whose it is\n---\n", "\n---\n", "---\n# Nothing\n---\n", "\ufeff"])
def test_manifests_are_found_behind_documents_of_comments(tmp_path: Path, before: str) -> None:
    write(tmp_path, "app/all.yaml", f"{before}apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\n")
    assert [one.path for one in propose(tmp_path)] == ["app"]


@pytest.mark.parametrize(
    ("version", "kind"),
    [
        ("backstage.io/v1alpha1", "Component"),
        ("skaffold/v4beta13", "Config"),
        ("kind.x-k8s.io/v1alpha4", "Cluster"),
        ("kubelet.config.k8s.io/v1beta1", "KubeletConfiguration"),
        ("v1", "Config"),
    ],
)
def test_config_files_of_known_programs_are_not_manifests(tmp_path: Path, version: str, kind: str) -> None:
    write(tmp_path, "catalog-info.yaml", f"apiVersion: {version}\nkind: {kind}\nmetadata: {{name: a}}\n")
    write(tmp_path, "app/all.yaml")
    assert [one.path for one in propose(tmp_path)] == ["app"]


@pytest.mark.parametrize("name", [".linter.yml", "linter.yml", "tools/.linter.yml"])
def test_config_of_an_unknown_program_is_not_a_stack(tmp_path: Path, name: str) -> None:
    assert found(tmp_path, {name: manifest("Config", "a", version="linter.example/v1")}) == ({}, {})


def test_environments_are_stacks_but_their_parts_are_not(tmp_path: Path) -> None:
    files = {
        "overlays/test/": "{resources: [../../base], namePrefix: test-}",
        "overlays/dev/": "{resources: [../../base], namespace: dev, patches: [{path: ../../tweaks/a.yaml}]}",
        "overlays/staging/": "resources: [../../base]",
        "overlays/prod/": "resources: [../staging]",
        "overlays/prod-ha/": "resources: [../../base]",
        "tweaks/a.yaml": app(),
        "unused/": "{kind: Component, resources: [a.yaml]}",
        "unused/a.yaml": app("cache"),
    }
    stacks, left_out = found(tmp_path, BASE | files)
    assert {path: one.unsure.partition(":")[0] for path, one in stacks.items()} == {
        "overlays/dev": "needs the namespace dev in the cluster",
        "overlays/prod": "",
        "overlays/staging": "shares objects with overlays/prod",
        "overlays/test": "",
    }
    assert list(left_out) == ["base", "overlays/prod-ha", "tweaks", "unused"]
    assert stacks["overlays/dev"].options == {"prune": True, "forceConflicts": True}


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["test", "docs", "examples", "hack", "config/samples", "src/smoke-tests", "e2e"])
def test_samples_are_proposed_only_if_there_is_nothing_else(tmp_path: Path, sample: str) -> None:
    assert list(found(tmp_path, {f"{sample}/one/a.yaml": app()})[0]) == [f"{sample}/one"]
    stacks, left_out = found(tmp_path, BASE | {"tests/": "resources: [../base]"})
    assert (list(stacks), list(left_out)) == (["base"], [sample])


@pytest.mark.parametrize("path", ["apps/docs", "k8s/test", "envs/test", "latest"])
def test_name_that_only_resembles_a_sample_is_a_stack(tmp_path: Path, path: str) -> None:
    assert path in found(tmp_path, {f"{path}/a.yaml": app("other"), "k8s/prod/a.yaml": app()})[0]


def test_only_one_of_alternative_files_is_a_stack(tmp_path: Path) -> None:
    stacks, left_out = found(
        tmp_path, {"m/core.yaml": app(), "m/install.yaml": app() + app("ui"), "m/ha/a.yaml": app()}
    )
    assert list(stacks) == ["m/install.yaml"]
    assert left_out == dict.fromkeys(["m/core.yaml", "m/ha"], "alternatives to m/install.yaml")


def test_file_shared_by_the_alternatives_is_a_stack_too(tmp_path: Path) -> None:
    stacks, _ = found(tmp_path, {"install.yaml": app(), "other.yaml": app(), "rights.yaml": manifest("Role", "web")})
    assert sorted(stacks) == ["install.yaml", "rights.yaml"]


def test_alternatives_need_more_than_one_shared_workload(tmp_path: Path) -> None:
    runs = {"install": ["web", "redis"], "blog": ["blog", "redis"], "full": ["web", "redis", "x", "y"]}
    files = {f"{path}/a.yaml": "".join(map(app, names)) for path, names in runs.items()}
    stacks, left_out = found(tmp_path, files | {"blog/b.yaml": manifest("ConfigMap", "blog")})
    assert stacks["blog"].unsure.startswith("shares objects with install")
    assert left_out == {"full": "alternatives to install"}


def test_manifests_among_other_files_are_stacks_by_themselves(tmp_path: Path) -> None:
    assert list(found(tmp_path, {"compose.yaml": "services: {}", "k8s.yaml": app()})[0]) == ["k8s.yaml"]


def test_a_file_of_comments_does_not_split_a_directory(tmp_path: Path) -> None:
    assert list(found(tmp_path, {"a/off.yaml": "\ufeff# later\r\n---\r\n", "a/web.yaml": app()})[0]) == ["a"]


@pytest.mark.parametrize(
    ("name", "text", "why"),
    [
        ("b.yaml", manifest("ConfigMap", "a"), "declares the same object twice"),
        ("b.yaml", app() + "  image: web:${TAG}\n", "b.yaml is a template"),
        ("b.yaml", app() + "  replicas: {{ count }}\n", "b.yaml is a template"),
        ("b.yaml", manifest("Deployment", "a", version="apps/v1"), "b.yaml is a patch"),
        ("b.yaml", manifest("Secret", "a") + "sops: {}\n", "b.yaml is encrypted"),
        ("b.yaml", manifest("Ingress", "a", version="extensions/v1beta1"), "no longer serves"),
        ("b.yaml", manifest("Secret", "a") + "data: [\n", "b.yaml can't be read as YAML"),
        ("", "resources: [a.yaml, gone.yaml]", "not in the repo"),
        ("", "secretGenerator: [{name: a, envs: [.env]}]", "not in the repo"),
        ("", "resources: [..]", "has no kustomization"),
        ("", "helmCharts: [{name: a}]", "helmCharts"),
        ("", "resources: [", "no readable objects"),
        ("", "resources: [.]", "parts of"),
    ],
)
def test_unappliable_directory_is_left_out_with_a_reason(tmp_path: Path, name: str, text: str, why: str) -> None:
    stacks, left_out = found(tmp_path, {"app/a.yaml": manifest("ConfigMap", "a"), f"app/{name}": text})
    assert not stacks
    assert why in left_out["app"]


@pytest.mark.parametrize(
    "files",
    [
        {"k8s/common/a.yaml": SHOP, "k8s/web/a.yaml": app("web", "shop"), "k8s/db/a.yaml": app("db", "shop")},
        {"k8s/a.yaml": app(), "k8s/config-maps/a.yaml": manifest("ConfigMap", "a")},
    ],
)
def test_one_application_in_several_directories_is_one_stack(tmp_path: Path, files: dict[str, str]) -> None:
    stacks, _ = found(tmp_path, files)
    assert {path: one.options["recursive"] for path, one in stacks.items()} == {"k8s": True}
    stacks, _ = found(tmp_path, {"k8s/examples/a.yaml": app("other", "shop")})
    assert ["recursive" in one.options for one in stacks.values()] == [False] * len(files)


def test_stack_depends_on_the_stack_that_provides_its_namespace_or_crd(tmp_path: Path) -> None:
    definition = manifest("CustomResourceDefinition", "cats.pets.example", version="apiextensions.k8s.io/v1")
    files = {
        "apps/pets/a.yaml": definition + "spec:\n  group: pets.example\n",
        "apps/shop/a.yaml": SHOP,
        "apps/cat/a.yaml": manifest("Cat", "tom", "shop", "pets.example/v1"),
        "apps/blog/a.yaml": app("blog", "blog"),
    }
    stacks, _ = found(tmp_path, files)
    assert (stacks["apps/cat"].depends_on, stacks["apps/cat"].unsure) == (("apps/pets", "apps/shop"), "")
    assert stacks["apps/blog"].unsure == "needs the namespace blog in the cluster"


def test_mutual_needs_create_no_dependency_cycle(tmp_path: Path) -> None:
    files = {"a/a.yaml": SHOP + app("a", "blog"), "b/b.yaml": manifest("Namespace", "blog") + app("b", "shop")}
    assert [one.depends_on for one in found(tmp_path, files)[0].values()] == [(), ()]


@pytest.mark.parametrize(
    ("command", "stack"),
    [
        ("Run `kubectl -n a apply -k ./k/plain/`.", "k/plain"),
        ("kubectl create \\\r\n  --kustomize=k/plain\r\n", "k/plain"),
        ("kubectl kustomize k/plain | kubectl apply -f -\nkubectl apply -k k/job", "k/plain"),
        ('kustomize build "https://git.example/octo/shop//k/plain?ref=v1"', "k/plain"),
        ("kubectl delete -k k/plain", "k/job"),
    ],
)
def test_path_that_the_readme_applies_is_preferred(tmp_path: Path, command: str, stack: str) -> None:
    files = {"k/plain/": "resources: [a.yaml]", "k/plain/a.yaml": app(), "k/job/": "resources: [../plain]"}
    assert list(found(tmp_path, files | {"README.md": command})[0]) == [stack]


@pytest.mark.parametrize(
    ("applied", "names"),
    [
        ("base", ["acme", "default", "prod"]),
        ("overlays/default", ["acme", "default", "prod"]),
        ("git.example/octo/shop/overlays/default", ["default", "prod"]),
    ],
)
def test_overlays_stay_unless_they_vary_a_published_default(tmp_path: Path, applied: str, names: list[str]) -> None:
    files = {f"overlays/{name}/": "resources: [../../base]" for name in ("default", "prod", "samples")}
    files |= {"overlays/acme/": "resources: [../default]", "docs/install.md": f"kubectl apply -k {applied}"}
    assert list(found(tmp_path, BASE | files)[0]) == [f"overlays/{name}" for name in names]


def test_a_go_package_is_no_stack_but_a_service_in_go_is(tmp_path: Path) -> None:
    files = {"pkg/apis/v1/a.yaml": app("other"), "pkg/apis/v1/a.go": "", "api/k8s.yaml": app(), "api/main.go": ""}
    assert list(found(tmp_path, files)[0]) == ["api"]


@pytest.mark.parametrize(
    "files",
    [
        {"k8s/production.yaml": app("web", "a"), "k8s/staging.yaml": app("web", "b")},
        {f"k8s/config-{name}.yaml": manifest("ConfigMap", "a") for name in ("dev", "prod")} | {"k8s/web.yaml": app()},
    ],
)
def test_files_of_environments_are_stacks(tmp_path: Path, files: dict[str, str]) -> None:
    assert list(found(tmp_path, files)[0]) == list(files)


def test_an_example_that_would_be_deployed_is_named(tmp_path: Path) -> None:
    stacks, _ = found(tmp_path, {"k8s/web.yaml": app(), "k8s/secret.example.yaml": manifest("Secret", "a")})
    assert stacks["k8s"].unsure.startswith("this deploys k8s/secret.example.yaml")


NAMES = ["README.md", "a/", "a/web.yaml", "a/prod.yaml", "a/b/", "a/b/web.yaml", "overlays/dev/", "web.yaml"]
PIECES = [app(), SHOP, "resources: [web.yaml, ../../a, ..]\n", "kind: Component\n", "kubectl apply -k a", "{{", "- "]


contents = builds("".join, tuples_of(one_of(one_of(*PIECES), one_of(*PIECES), text_of("a:- \n\0é{#", 4)), 3))


@seeds
def test_proposed_stack_always_exists_and_is_not_also_left_out(tmp_path, seed):
    rng = seeded_random(seed)
    for root in (tmp_path / str(number) for number in range(20)):
        root.mkdir()
        stacks, left_out = found(root, {name: contents(rng) for name in rng.sample(NAMES, rng.randint(0, 8))})
        assert all((root / path).exists() and path not in left_out for path in stacks)


@pytest.mark.parametrize(("namespace", "is_told"), [("shop", False), ("", True)])
def test_namespace_option_is_advised_only_if_an_object_has_none(
    tmp_path: Path, namespace: str, *, is_told: bool
) -> None:
    role = manifest("ClusterRole", "reader", "", "rbac.authorization.k8s.io/v1")
    stacks, _ = found(tmp_path, {"k8s/all.yaml": role + app("web", namespace)})
    assert ("objects without a namespace" in repr(stacks["k8s"])) is is_told


JOB = manifest("Job", "remove", version="batch/v1")


@pytest.mark.parametrize(
    "files",
    [
        {"uninstall/uninstall.yaml": JOB},
        {"deploy/web-teardown/a.yaml": JOB},
        {"99-cleanup/a.yaml": JOB},
        {"app/uninstall.yaml": JOB},
        {"destroy/": "resources: [job.yaml]", "destroy/job.yaml": JOB},
        {"stores/base/minio/": "resources: [a.yaml]", "stores/base/minio/a.yaml": app("minio")},
        {"dev/scale/a.yaml": app("scale"), "dev/scripts/run.sh": ""},
    ],
)
def test_uninstallers_unused_bases_and_tooling_are_left_out(tmp_path: Path, files: dict[str, str]) -> None:
    stacks, left_out = found(tmp_path, {"web/all.yaml": app(), "log-cleanup/all.yaml": app("logs"), **files})
    assert set(stacks) == {"web", "log-cleanup"}
    assert len(left_out) == 1


def test_directory_referenced_by_an_uninstaller_is_still_a_stack(tmp_path: Path) -> None:
    files = {"web/": "resources: [a.yaml]", "web/a.yaml": app(), "teardown/": "resources: [../web]"}
    assert set(found(tmp_path, files)[0]) == {"web"}
