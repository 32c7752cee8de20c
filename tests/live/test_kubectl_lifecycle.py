"""``set``, SOPS, ``replace`` and ``destroy`` of kubectl stacks, held against what is in the cluster afterwards."""

import signal
from base64 import b64decode

import pytest

from tests.live.repo import SECRET, Repo, config_map, documents, secret
from tests.live.test_decryption import Sops
from tests.live.test_ending import until

pytestmark = pytest.mark.live

TEXT = "'a: {{ b }} # ${TEXT}\nc=\"d\"'"


def test_values_and_decrypted_files_arrive_as_they_are(repo: Repo) -> None:
    repo.configure(repo.stack(entry={"set": {"TEXT": {"env": "TEXT"}}}))
    generator = "{name: generated, literals: ['literal=${TEXT}'], envs: [a.env], files: [file]}"
    kustomization = (
        f"resources: [../base]\ngeneratorOptions: {{disableNameSuffixHash: true}}\nsecretGenerator: [{generator}]"
    )
    repo.write("app/kustomization.yaml", kustomization)
    repo.write("app/file", "${TEXT}")
    repo.write("base/kustomization.yaml", "resources: [secret.yaml]")
    sops = Sops(repo.root)
    repo.program("sops", f'exec {sops.program} "$@"')
    environment = {"TEXT": TEXT, "SOPS_AGE_KEY": sops.environment["SOPS_AGE_KEY"]}

    def encrypt_and_preview(password: str) -> str:
        sops.encrypt("app/a.env", f"password={password}\nenv=${{TEXT}}\n")
        sops.encrypt("base/secret.yaml", documents(secret("of-base", password=SECRET)))
        return str(repo.preview(**environment).row["hash"])

    other_hash, first_hash = encrypt_and_preview("another one"), encrypt_and_preview(SECRET)
    assert other_hash != first_hash == encrypt_and_preview(SECRET)
    checkout = {path: path.read_bytes() for path in repo.root.rglob("*") if path.is_file()}

    assert repo.deploy(first_hash, **{**environment, "TEXT": "another"}).row["outcome"] == "moved"
    assert repo.deploy(first_hash, **environment).row["outcome"] == "deployed"

    def data_of(name: str) -> dict[str, str]:
        return {key: b64decode(value).decode() for key, value in repo.live("Secret", name)["data"].items()}

    assert data_of("generated") == {"literal": TEXT, "env": TEXT, "file": TEXT, "password": SECRET}
    assert data_of("of-base") == {"password": SECRET}
    assert {path: path.read_bytes() for path in repo.root.rglob("*") if path.is_file()} == checkout


def test_an_interrupted_destroy_is_continued(repo: Repo) -> None:
    repo.only(prune=True)
    kept = config_map("kept", annotations={"sluiceway.dev/prune": "disabled"})
    repo.write("app/all.yaml", documents(config_map("quick"), config_map("slow", finalizers=["a.example/hold"]), kept))
    repo.put_out()
    repo.configure(repo.stack(entry={"destroy": True}, prune=True))
    repo.remove("app/all.yaml")
    (inventory,) = repo.inventories()

    def deleted_names() -> set[str]:
        return {change["name"].rpartition("/")[2] for change in repo.preview().row["changes"]}

    assert deleted_names() == {"quick", "slow", inventory}
    with repo.start("deploy", "app", f"--hash={repo.preview().row['hash']}", "--format=json") as process:
        until(lambda: "deletionTimestamp" in repo.live("ConfigMap", "slow")["metadata"])
        process.send_signal(signal.SIGINT)
        assert repo.ended(process).row["outcome"] == "failed"
    assert deleted_names() == {"slow", inventory}

    repo.by_hand("patch", "configmap", "slow", "--type=merge", "-p", '{"metadata": {"finalizers": null}}')
    repo.put_out()
    assert (repo.config_maps(), repo.inventories()) == ({"kept"}, {})
    assert repo.preview().row["state"] == "in-sync"


def test_a_job_is_replaced_beside_a_new_namespace_and_a_prune(repo: Repo) -> None:
    def job(image: str) -> dict[str, object]:
        pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": image}]}
        metadata = {"name": "migrate", "namespace": repo.namespace}
        return {
            "apiVersion": "batch/v1",
            "kind": "Job",
            "metadata": metadata,
            "spec": {"suspend": True, "template": {"spec": pod}},
        }

    repo.configure({"path": "app", "tool": "kubectl", "options": {"prune": True, "replace": ["Job"], "wait": True}})
    repo.write("app/all.yaml", documents(job("app:1"), config_map("old", repo.namespace)))
    repo.put_out()
    old_uid = repo.live("Job", "migrate", "batch/v1")["metadata"]["uid"]
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": f"{repo.namespace}-new"}}
    repo.write("app/all.yaml", documents(job("app:2"), namespace, config_map("new", f"{repo.namespace}-new")))

    (change,) = (change for change in repo.put_out().row["changes"] if change["type"] == "Job")

    new_job = repo.live("Job", "migrate", "batch/v1")
    assert (change["op"], change["replaceKeys"]) == ("replace", ["spec.template.spec.containers[0].image"])
    assert new_job["metadata"]["uid"] != old_uid
    assert new_job["spec"]["template"]["spec"]["containers"][0]["image"] == "app:2"
    assert (repo.config_maps(), repo.config_maps(f"{repo.namespace}-new")) == (set(), {"new"})
    assert repo.preview().row["state"] == "in-sync"
