"""The command line, `orrery COMMAND`.

Each command is one file in `commands/` and one line of the table in `application.py`. It is imported only when it is
used, so that `orrery --help` is quick. `clips/` renders video clips for `orrery lesson export`.

- A wrong argument or file gives one sentence on stderr that names the place and what to do, and exit code 2. A bug in
  Orrery gives one sentence and exit code 70; ORRERY_TRACEBACK=1 shows the traceback.
- Results go to stdout and progress to stderr, so that `orrery run … | tail -1` and `orrery kubeconfig > FILE` work.
- Files are written through `output_files`.
- Commands contain no simulation of their own: they combine what the layers below offer.
"""

import atexit
import gc
import sys

from orrery.system.python import exclude_current_folder


def main() -> None:
    """The `orrery` script: runs the command in `sys.argv` and exits with its code."""
    exclude_current_folder()  # before anything but built-in modules is imported
    import warnings

    from orrery.cli.application import run
    from orrery.cli.interrupts import repeat_dropped_interrupts
    from orrery.runner.process.collector import collect_rarely

    # A run may end between an action and its first step.
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)
    repeat_dropped_interrupts()
    collect_rarely()
    atexit.register(gc.freeze)  # otherwise Python frees every simulated cluster, object by object, before it exits
    sys.exit(run(sys.argv[1:]))
