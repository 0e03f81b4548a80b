"""A slice of virtual time can be interrupted, and otherwise runs as the kernel does."""

import pytest

from orrery.kernel import Kernel, sleep
from orrery.run.pace.slices import STEPS, run_slice


def crowded(stop_at=None):
    """Returns a kernel in which seven tasks wake at each of a thousand instants."""
    kernel = Kernel(1)

    async def wake(number):
        for _ in range(1000):
            await sleep(10)
            if (kernel.now_ns, number) == stop_at:
                kernel.stop()

    for number in range(7):
        kernel.spawn(wake(number), name="wake")
    kernel.run_until(0)
    return kernel


def test_a_late_slice_ends_after_an_instant():
    kernel = crowded()
    run_slice(kernel, 10_000, None, lambda: True)
    assert STEPS <= kernel.steps - 7 < STEPS + 7 and not kernel.is_due_before(kernel.now_ns + 1)


@pytest.mark.parametrize("last_step", [None, 0, *range(STEPS + 6, STEPS + 14), 3 * STEPS])
@pytest.mark.parametrize("stop_at", [None, *((150, number) for number in range(7))])
def test_a_slice_in_time_ends_where_the_kernel_would(last_step, stop_at):
    sliced, whole = crowded(stop_at), crowded(stop_at)
    run_slice(sliced, 5005, last_step, lambda: False)
    whole.run_until(5005, max_steps=last_step)
    assert (sliced.now_ns, sliced.steps) == (whole.now_ns, whole.steps)
