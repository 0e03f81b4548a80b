"""Prometheus: collects metrics from every component and Pod, and raises alerts.

server      the program: scrapes, evaluates rules, and answers queries
config      prometheus.yml and its rule files
targets     whom to ask: fixed addresses, or nodes, Pods and endpoints of the cluster
scraping    asks one target
series      the values of the last minutes
promql      reads a query
evaluation  computes its result; functions: some of its functions
patterns    regular expressions for labels
alerts      the state of alerts
notifier    sends them to Alertmanager
pages       web pages that show the same
promtool    the command that asks the server
"""

from __future__ import annotations

from orrery.images.addons.prometheus.promtool import promtool
from orrery.images.addons.prometheus.scraping import Scraper
from orrery.images.addons.prometheus.server import Prometheus
from orrery.images.building import program_image
from orrery.kernel import Process
from orrery.node.traffic.network import PodNetwork
from orrery.userland.container_image import Executable, Imitation, ServerUsage
from orrery.userland.program import Launch


async def _main(process: Process, launch: Launch) -> int:
    api = launch.client(process, "Prometheus")
    await Prometheus(process, api, launch, Scraper(launch.parts[PodNetwork], process, api, launch)).run()
    return 0


_PROGRAM = Executable("prometheus", _main, (9090,), flags="config.file storage.tsdb.path web.enable-lifecycle")
IMAGES = tuple(
    program_image(
        f"{where}/prometheus", 115, _PROGRAM, entrypoint=("/bin/prometheus",),
        cmd=("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"), tags=tags,
        base="busybox", system="busybox", user="nobody", tools=("promtool",), commands={"promtool": promtool},
        imitation=Imitation(usage=ServerUsage(70, 35, 6, 3000)),
    ) for where, tags in (("docker.io/prom", "v1.0-8.0-3 v2.0-55.0-9 v3.0-16+.0-9"), ("quay.io/prometheus", ""))
)
