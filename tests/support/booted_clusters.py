"""Lets test servers begin their runs with clusters that the template process has booted before it forked them.

All their runs get the same epoch, as if they had been paused since the template started. Runs with the usual seed and
an equal configuration are then equal until their first input. Any other run boots as usual.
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
        """Boots the cluster that a server with these arguments probably needs, unless it is there already."""
        from orrery.cluster import default_config, parse
        from orrery.run.simulation import Simulation

        config = parse(SMALL_CLUSTER_FILE.read_text()) if SMALL_CLUSTER in arguments else default_config()
        if all(each.config != config for each in self._unused):
            self._unused.append(Simulation(SEED, config, epoch_s=self._epoch_s))

    def lend(self):
        """From now on, this process and each of its forks can take each booted cluster once."""
        from orrery.run.placements import RunPlacements
        from orrery.run.simulation import Simulation
        from orrery.server.branches import run_manager

        new_run, boot = run_manager.new_run, Simulation.__init__
        usual = {"epoch_s": self._epoch_s, "on_line": None, "placements": RunPlacements()}

        def take_or_boot(simulation, seed, config, **options):
            booted = next((each for each in self._unused if (each.seed, each.config) == (seed, config)), None)
            if booted is None or options != usual:
                boot(simulation, seed, config, **options)
            else:
                self._unused.remove(booted)
                vars(simulation).update(vars(booted))

        Simulation.__init__ = take_or_boot
        run_manager.new_run = lambda seed, config, _, name="": new_run(seed, config, self._epoch_s, name)
