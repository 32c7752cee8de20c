"""SOPS ciphertext never reaches the cluster, unless its object is meant to hold it. The job has no key."""

import pytest

from sluiceway.adapters.kubernetes.ciphertext import ALLOW_ANNOTATION
from tests.adapters.test_encrypted_files import CHART, write
from tests.live.helm_repo import HelmRepo
from tests.live.repo import Repo

pytestmark = pytest.mark.live

TEMPLATE = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {password: {{ %s | b64enc }} }\n"


def check_refused(repo: Repo, places: dict[str, str]) -> None:
    """Check that a deploy of each stack fails with a reason that names its place, and creates nothing."""
    hashes = (f"--hash={stack}={'0' * 16}" for stack in places)
    answer = repo.run("deploy", *places, *hashes, "--format=json")
    reasons = {stack: row["reason"]["text"] for stack, row in answer.rows.items()}
    assert reasons.keys() == places.keys()
    for stack, place in places.items():
        assert place in reasons[stack]
        assert "sops" in reasons[stack].lower()
    assert (answer.code, repo.live("Secret", "db")) == (1, None)


def test_kubectl_refuses_ciphertext(repo: Repo) -> None:
    generator = "secretGenerator: [{name: %s, envs: [x], options: {disableNameSuffixHash: true, annotations: {%s}}}]"
    write(repo.root / "generated", {"kustomization.yaml": generator % ("db", ""), "x": "token.env"})
    write(
        repo.root / "app",
        {"kustomization.yaml": generator % ("meant", f"{ALLOW_ANNOTATION}: 'true'"), "x": "token.env"},
    )
    write(repo.root, {"part/x.yaml": "secret.yaml", "whole/x.yaml": "whole-secret.yaml"})
    repo.configure(*map(repo.stack, ("app", "generated", "part", "whole")))
    check_refused(repo, {"generated": "generated/x", "part": "part/x.yaml", "whole": "whole/x.yaml"})
    # `check` runs no sops, and these files could be decrypted.
    assert repo.run("check").code == 0
    assert repo.deploy(repo.preview("app").row["hash"]).row["outcome"] == "deployed"


def test_helm_refuses_ciphertext(shop: HelmRepo) -> None:
    write(shop.root / "given", {**CHART, "templates/a.yaml": TEMPLATE % ".Values.password", "x.yaml": "values.yaml"})
    write(shop.root / "read", {**CHART, "templates/a.yaml": TEMPLATE % '.Files.Get (print "x")', "x": "password.bin"})
    write(shop.root / "whole", {**CHART, "templates/x.yaml": "whole-secret.yaml"})
    shop.configure(shop.stack("given", valuesFiles=["x.yaml"]), shop.stack("read"), shop.stack("whole"))
    check_refused(shop, {"given": "given/x.yaml", "read": "app/templates/a.yaml:", "whole": "whole/templates/x.yaml"})
    assert shop.run("check").code == 2
