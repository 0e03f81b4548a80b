"""Alertmanager: takes the alerts of Prometheus, and notifies people once for each group of them.

server      the program and its API
config      alertmanager.yml: routes, receivers, inhibition
matchers    conditions on labels (pure)
alerts      what it knows about alerts
silences    alerts that nobody wants to hear about for a while
muting      which alerts are silenced or inhibited
dispatcher  groups alerts, and decides when to notify
notifying   sends one notification to a receiver
pages       web pages that show the same
amtool      the command that asks the server
pager       a receiver that writes notifications to its log
"""

from __future__ import annotations

from orrery.images.addons.alertmanager.amtool import amtool
from orrery.images.addons.alertmanager.pager import Pager
from orrery.images.addons.alertmanager.server import Alertmanager
from orrery.images.building import program_image
from orrery.kernel import Process
from orrery.node.traffic.network import PodNetwork
from orrery.userland.container_image import Executable, Imitation, ServerUsage
from orrery.userland.program import Launch


async def _main(process: Process, launch: Launch) -> int:
    await Alertmanager(process, launch.parts[PodNetwork], launch).run()
    return 0


async def _pager(process: Process, launch: Launch) -> int:
    await Pager(process, launch).run()
    return 0


_PROGRAM = Executable("alertmanager", _main, (9093,), flags="config.file storage.path")
IMAGES = (
    *(program_image(
        f"{where}/alertmanager", 32, _PROGRAM, entrypoint=("/bin/alertmanager",),
        cmd=("--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"), tags=tags,
        base="busybox", system="busybox", user="nobody", tools=("amtool",), commands={"amtool": amtool},
        imitation=Imitation(usage=ServerUsage(22, 14, 1, 500)),
    ) for where, tags in (("docker.io/prom", "v0.1-29+.0-4"), ("quay.io/prometheus", ""))),
    program_image("orrery.dev/pager", 6, Executable("pager", _pager, (8080,))),
)
