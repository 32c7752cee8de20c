import pytest

from sluiceway.adapters.helm import errors as helm
from sluiceway.adapters.kubectl import errors as kubectl
from tests.adapters.helm.answering import exited


@pytest.mark.parametrize(
    ("kind", "advice"),
    [
        ("PersistentVolumeClaim", "Do not delete"),
        ("PersistentVolume", "Do not delete"),
        ("CustomResourceDefinition", "Do not delete"),
        ("StatefulSet", "--cascade=orphan"),
        ("Secret", "save what it holds"),
        ("Database", "loses all that it holds"),
        ("Deployment", "Or delete it by hand"),
    ],
)
def test_the_way_past_an_immutable_field_loses_nothing_unsaid(kind: str, advice: str) -> None:
    said = f'{kind} "a" is invalid: spec.a: Invalid value: "b": field is immutable\n'
    assert advice in kubectl.failed(exited(f"The {said}"), "kubectl diff").next_step
    assert advice in helm.failed(exited(f"Error: {said}"), "helm upgrade").next_step
