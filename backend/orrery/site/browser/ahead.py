"""Boots the main run's cluster before there is a server. At that moment Python has no tasks and no open files, so the
worker can keep its memory for the next visit (`frontend/src/backends/site/snapshot.ts`)."""

import gc
import time
from contextlib import suppress
from pathlib import Path

from orrery.run.documents import RunDocument
from orrery.runner.process.live_run import LiveRun, boot
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.run_store import SERVER


class BootedAhead:
    def __init__(self) -> None:
        self._run: LiveRun | None = None

    @property
    def epoch_s(self) -> int | None:
        return None if self._run is None else self._run.kernel.epoch_s

    def prepare(self, new: RunDocument, data: Path) -> bool:
        """Boots the main run in the data folder, or else a `new` one that begins now. False if that was done before."""
        wanted = _kept_main(data) or new.model_copy(update={"epoch_s": int(time.time())})
        if self._has(wanted):
            return False
        self._run = None
        gc.collect()  # a cluster is one large cycle
        self._run = boot(wanted)
        return True

    def take(self, document: RunDocument) -> LiveRun:
        run, self._run = self._run if self._has(document) else None, None
        return run or boot(document)

    def _has(self, document: RunDocument) -> bool:
        run = self._run
        wanted = (document.seed, document.epoch_s, document.cluster(), document.to_restore().restored)
        return run is not None and (run.seed, run.kernel.epoch_s, run.config, run.kernel.choices.recorded) == wanted


def _kept_main(data: Path) -> RunDocument | None:
    for path in sorted(data.glob(f"runs/*/{SERVER}")):
        with suppress(OSError, ValueError):  # the server tells about damage
            return RunFolder(path.parent).outline_with_placements()
    return None
