"""Copies of the process."""

import gc

from orrery.run.trials.forks import in_fork


def test_a_copy_does_not_finalize_the_garbage_of_its_original(request):
    finalized = []

    class Garbage:
        def __del__(self):
            finalized.append(self)

    def collect():
        gc.collect()
        return len(finalized)

    request.addfinalizer(gc.enable)
    gc.disable()  # so that the original does not collect before the fork
    circle = Garbage()
    circle.itself = circle
    del circle
    assert in_fork(collect) == 0
    assert collect() == 1
