"""Starts a run's process: ``python -m orrery.runner.start KEY SERVER_PID``. The last argument labels it for `ps`."""

import gc
import signal
import sys

if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the server gets the same signal, and decides what happens
    gc.disable()  # importing leaves no garbage, but looking for it would take a sixth of the time
    from orrery.runner.main import main
    from orrery.system.connections import LocalAddress

    main(LocalAddress.from_environment(), sys.argv[1])
