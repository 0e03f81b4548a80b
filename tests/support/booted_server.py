"""Runs `orrery` with a server that boots its default cluster only once, for tests that begin many runs with seed 7.

All runs of the server get the same epoch. Those with that seed and cluster are then equal until their first input, so
the process that they are forked from boots for all of them. Any other run boots as usual.
"""

import gc
import runpy
import sys
import time

SEED = 7
FORK_SERVER = "--fork-server"


def serve() -> None:
    from orrery.cli import main
    from orrery.server.branches import first_process, run_manager

    epoch_s, new_run = int(time.time()), run_manager.new_run
    run_manager.new_run = lambda seed, config, _, name="": new_run(seed, config, epoch_s, name)
    first_process.python_command = lambda *command: [sys.executable, __file__, FORK_SERVER, str(epoch_s), *command]
    main()


def fork_runs(epoch_s: int, module: str, *arguments: str) -> None:
    gc.disable()  # the module enables it again
    from orrery.cluster import default_config
    from orrery.run.documents import new_run
    from orrery.runner import live_run

    def beginning_of(document):
        return document.seed, document.epoch_s, document.config, document.to_restore()

    usual, boot = new_run(SEED, default_config(), epoch_s), live_run.boot
    unused = [boot(usual)]

    def take_or_boot(document):
        return unused.pop() if unused and beginning_of(document) == beginning_of(usual) else boot(document)

    live_run.boot = take_or_boot
    sys.argv[1:] = arguments
    runpy.run_module(module, run_name="__main__")


if __name__ == "__main__" and sys.argv[1] == FORK_SERVER:
    fork_runs(int(sys.argv[2]), *sys.argv[3:])
elif __name__ == "__main__":
    serve()
