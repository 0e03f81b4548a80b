"""Makes sure that Ctrl-C stops a command. Python drops it if it arrives in a finalizer or a collector's callback."""

from __future__ import annotations

import _thread
import sys
import threading

AGAIN_S = 0.01


def repeat_dropped_interrupts() -> None:
    """Interrupts the main thread again shortly after Python has dropped a KeyboardInterrupt."""
    def handle(dropped: sys.UnraisableHookArgs) -> None:
        if dropped.exc_type is KeyboardInterrupt:
            threading.Timer(AGAIN_S, _thread.interrupt_main).start()
        else:
            sys.__unraisablehook__(dropped)

    sys.unraisablehook = handle
