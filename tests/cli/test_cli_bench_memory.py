"""The memory benchmark, with few reads and a short time."""

import pytest

from orrery.bench import memory


@pytest.mark.integration
@pytest.mark.parametrize("work", [memory.read, memory.break_things])
def test_memory_is_measured_at_the_beginning_in_the_middle_and_at_the_end(work: object) -> None:
    begun, half, end = work(0.002)  # type: ignore[operator]
    assert 20e6 < begun <= half * 1.2 and half <= end * 1.2
