import pytest

from tests.adapters.pulumi.stand_in import Pulumi


@pytest.fixture
def pulumi(tmp_path):
    return Pulumi.at(tmp_path)
