"""Lets test servers begin their runs with clusters that the template process has booted before it forked them.

All their new runs get the same epoch, as if they had been paused since the template started. Runs with the usual seed
and an equal configuration are then equal until their first input. Any other run boots as usual.
"""

import time
from pathlib import Path

SEED = 7
SMALL_CLUSTER_FILE = Path(__file__).with_name("small-cluster.yaml")
SMALL_CLUSTER = f"--config={SMALL_CLUSTER_FILE}"  # boots and idles with less CPU time


class BootedClusters:
    def __init__(self):
        self._epoch_s = int(time.time())
        self._unused = []

    def boot_for(self, arguments):
        """Boots the clusters of a server with these arguments and of its lessons, unless they are there already."""
        from orrery.cluster import default_config, parse
        from orrery.kernel import DEFAULT_EPOCH_S
        from orrery.run.simulation import Simulation

        own = parse(SMALL_CLUSTER_FILE.read_text()) if SMALL_CLUSTER in arguments else default_config()
        for config, epoch_s in ((own, self._epoch_s), (default_config(), DEFAULT_EPOCH_S)):
            if self._find(SEED, config, epoch_s) is None:
                self._unused.append(Simulation(SEED, config, epoch_s=epoch_s))

    def lend(self):
        """From now on, this process and each of its forks can take each booted cluster once."""
        from orrery.run.placements import RunPlacements
        from orrery.run.simulation import Simulation
        from orrery.server.branches import run_manager

        new_run, boot = run_manager.new_run, Simulation.__init__

        def take_or_boot(simulation, seed, config, **options):
            booted = self._find(seed, config, options.get("epoch_s"))
            if booted is None or options.get("on_line") or options.get("placements") not in (None, RunPlacements()):
                boot(simulation, seed, config, **options)
            else:
                self._unused.remove(booted)
                vars(simulation).update(vars(booted))

        Simulation.__init__ = take_or_boot
        run_manager.new_run = lambda seed, config, _, name="": new_run(seed, config, self._epoch_s, name)

    def _find(self, *beginning):
        return next((each for each in self._unused if (each.seed, each.config, each.kernel.epoch_s) == beginning), None)
