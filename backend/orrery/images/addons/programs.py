"""The add-ons' programs by the name of their executable."""

from __future__ import annotations

from orrery.images.addons.alertmanager import Alertmanager, Pager
from orrery.images.addons.coredns import CoreDns
from orrery.images.addons.coredns.forward import READ_NS, Question
from orrery.images.addons.dashboard import Dashboard
from orrery.images.addons.metrics_server import MetricsServer
from orrery.images.addons.pod_certificate_signer import PodCertificateSigner
from orrery.images.addons.prometheus import Prometheus, Scraper
from orrery.images.addons.proportional_autoscaler import ProportionalAutoscaler
from orrery.kernel import Address, Process
from orrery.node import PodNetwork
from orrery.node.traffic.datagram import ask_name_server
from orrery.userland.dns import DnsAnswer, DnsQuery
from orrery.userland.program import Launch, Program, account_client


def addon_programs(endpoint: Address, network: PodNetwork) -> dict[str, Program]:
    """For the containers of one host. ``endpoint`` is the address of the API."""

    async def metrics_server(process: Process, launch: Launch) -> int:
        await MetricsServer(process, account_client(process, endpoint, launch, "metrics-server"), launch).run()
        return 0

    async def coredns(process: Process, launch: Launch) -> int:
        async def ask(server: str, question: Question) -> DnsAnswer | None:
            query = DnsQuery(question.name, (question.kind,))
            ip = launch.ip if server.startswith("127.") else server
            return await ask_name_server(network, process, launch.ip, ip, query, READ_NS)

        await CoreDns(process, account_client(process, endpoint, launch, "coredns"), launch, ask).run()
        return 0

    async def dashboard(process: Process, launch: Launch) -> int:
        await Dashboard(process, account_client(process, endpoint, launch, "dashboard"), launch).run()
        return 0

    async def prometheus(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, "Prometheus")
        await Prometheus(process, api, launch, Scraper(network, process, api, launch)).run()
        return 0

    async def alertmanager(process: Process, launch: Launch) -> int:
        await Alertmanager(process, network, launch).run()
        return 0

    async def proportional_autoscaler(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, "cluster-proportional-autoscaler")
        await ProportionalAutoscaler(process, api, launch).run()
        return 0

    async def signer(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, "pod-certificate-signer")
        await PodCertificateSigner(process, api, launch).run()
        return 0

    async def pager(process: Process, launch: Launch) -> int:
        await Pager(process, launch).run()
        return 0

    return {
        "alertmanager": alertmanager,
        "cluster-proportional-autoscaler": proportional_autoscaler,
        "coredns": coredns, "dashboard": dashboard, "metrics-server": metrics_server,
        "pager": pager, "pod-certificate-signer": signer, "prometheus": prometheus,
    }
