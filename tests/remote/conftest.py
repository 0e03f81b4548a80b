"""A Ray cluster for these tests."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from local_ray import LocalRay


@pytest.fixture(scope="package")
def cluster() -> Iterator[str]:
    """Its address. It ends with this folder's tests, because it takes CPU time even when it is idle."""
    ray = LocalRay()
    yield ray.address
    ray.close()
