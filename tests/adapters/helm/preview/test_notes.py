"""Values that a release was given and the stack lacks."""

from pathlib import Path

import pytest

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.preview import notes
from sluiceway.adapters.helm.release import Release, parse_release
from tests.adapters.helm.builders import kube_object, manifest
from tests.adapters.helm.scripted_runner import helm_stack, printed

IMAGE = '{ ? "image": { ? "tag": ,  },  }'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("given", "file", "is_helm_3", "lost"),
    [
        ("{  }", "", False, ""),
        ('{ ? "empty": {  },  }', "", False, ""),
        (IMAGE, "image: {name: x}", False, "image.tag"),
        (IMAGE, "image: {tag: null}", False, ""),
        (IMAGE, "# ours\n---\nimage: {tag: x}", True, ""),
        (IMAGE, "a: b\n---\nimage: {tag: x}", False, ""),
        (IMAGE, "a: b\n---\nimage: {tag: x}", True, "image.tag"),
        ('{ ? "tcp": { ? "8080": ,  },  }', "tcp: {8080: x}", False, ""),
        ('{ ? "secrets": { ? "HIDDEN": ,  },  }', "", False, "secrets"),
    ],
)
def test_stored_values_missing_from_values_files_are_named(
    tmp_path: Path, given: str, file: str, is_helm_3: bool, lost: str
) -> None:
    workplace = helm_stack(tmp_path, {}, valuesFiles=["ours.yaml"]).workplace
    (workplace.directory / "ours.yaml").write_text(file)
    start = parse_release(
        printed(f"deployed 3 {given}\n{manifest(kube_object('Secret', stringData={'HIDDEN': 'x'}))}").stdout, "shop"
    )
    assert isinstance(start, Release)
    said = "".join(notes.dropped_value_notes(HelmClient.for_stack(workplace), start, is_helm_3=is_helm_3))
    assert said.partition("lack: ")[2].partition(". To keep")[0] == lost
