"""Runs a slice of virtual time, which may hold more work than a frame: 200 kube-proxies hear of a change at once."""

from collections.abc import Callable

from orrery.kernel import Kernel

STEPS = 100  # of the kernel, between two looks at the clock


def run_slice(kernel: Kernel, end_ns: int, last_step: int | None, is_late: Callable[[], bool]) -> None:
    """Runs as `Kernel.run_until` does, but returns after any instant at which it `is_late`."""
    while True:
        look_step = kernel.steps + STEPS
        if last_step is not None and last_step <= look_step:
            kernel.run_until(end_ns, max_steps=last_step)
            return
        kernel.run_until(end_ns, max_steps=look_step)
        if kernel.steps < look_step or kernel.was_stopped:
            return
        kernel.run_until(kernel.now_ns, max_steps=last_step)  # in one call, or the kernel would not notice a spin
        if is_late() or kernel.was_stopped:
            return
