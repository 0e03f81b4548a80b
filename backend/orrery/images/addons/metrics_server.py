"""metrics-server: asks every kubelet for the usage of its containers, and serves it as the API ``metrics.k8s.io``.

It keeps nothing but the last two readings. ``--metric-resolution`` is the time between them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from urllib.parse import parse_qs, urlsplit

import orjson

from orrery.client import ApiClient, Informer
from orrery.images.addons.exposition import parse
from orrery.images.addons.usage_metrics import UsageMetrics
from orrery.images.addons.usage_store import Scrape, Usage, UsageStore, scrape
from orrery.images.building import program_image
from orrery.kernel import NO_CAUSE, SECOND, Address, Channel, Fatal, Process, RpcError, sleep
from orrery.machinery.objects import Document, dig, labels_of, name_of
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.selectors import parse_label_selector
from orrery.machinery.time import format_time, go_duration, parse_go_duration
from orrery.machinery.wire import ApiResponse, StatusError
from orrery.userland.container_image import EVERY_PORT, Executable
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

GROUP = "metrics.k8s.io/v1beta1"
PORT, KUBELET_PORT = 10250, 10250
RESOLUTION, TIMEOUT_NS = "60s", 10 * SECOND  # the defaults; the published manifest sets 15 s
_VERBS = ["get", "list"]


class MetricsServer:
    """``run`` is the main coroutine of the program. The object answers its requests; ``text`` is its metrics."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch) -> None:
        self._process = process
        self._launch = launch
        self._nodes = Informer(api, NODES, quiet=True)
        self._pods = Informer(api, PODS, quiet=True)
        self._store = UsageStore()
        self._channels: dict[str, Channel] = {}
        self._ready = False
        self._metrics = UsageMetrics(process, api, self._store)
        self.text = self._metrics.text

    async def run(self) -> None:
        resolution_ns = _duration(self._launch)
        port = self._launch.flag("secure-port") or str(PORT)
        self._launch.serve(int(port), self)
        self._process.log(f'"Serving securely" address="[::]:{port}"')
        for informer in (self._nodes, self._pods):
            informer.start()
            await informer.synced()
        while True:
            self._process.kernel.cause = NO_CAUSE
            begin_ns = self._process.now_ns
            await self._read_all()
            await sleep(max(0, begin_ns + resolution_ns - self._process.now_ns))

    async def _read_all(self) -> None:
        nodes = self._nodes.cache.list()
        self._store.forget([name_of(node) for node in nodes])
        found: dict[str, Scrape] = {}

        async def read(node: Document) -> None:
            begin_ns = self._process.now_ns
            answer = await self._read(node)
            self._metrics.count_request(name_of(node), begin_ns, succeeded=answer is not None)
            if answer is not None:
                found[name_of(node)] = answer

        async with self._process.task_group() as group:
            for node in nodes:
                group.spawn(read(node), name=f"scrape {name_of(node)}")
        self._store.put(found)
        self._ready = self._ready or bool(found)

    async def _read(self, node: Document) -> Scrape | None:
        """The readings of one node; None if its kubelet does not answer."""
        name, address = name_of(node), _address(node)
        port = int(dig(node, "status", "daemonEndpoints", "kubeletEndpoint", "Port", default=KUBELET_PORT))
        channel = self._channels.get(name)
        if channel is None:
            channel = self._channels[name] = self._process.dial(Address(address, port), protocol="api")
        url = f"https://{address}:{port}/metrics/resource"
        try:
            answer = await channel.call(
                "GET /metrics/resource", {"path": "/metrics/resource"}, quiet=True, timeout_ns=TIMEOUT_NS
            )
        except RpcError as error:
            self._process.log(f'"Failed to scrape node" err="Get \\"{url}\\": {error}" node="{name}"', level="error")
            return None
        if not isinstance(answer, ApiResponse) or answer.code != 200:
            code = answer.code if isinstance(answer, ApiResponse) else "none"
            self._process.log(f'"Failed to scrape node" err="request failed, status: {code}" node="{name}"', "error")
            return None
        return scrape(parse(str(answer.body)))

    # -- the API

    async def __call__(self, request: Request) -> HttpPage:
        """Answers a request, most of which come from the API servers."""
        parts = urlsplit(request.path)
        if parts.path in ("/livez", "/healthz"):
            return HttpPage(code=200, text="ok")
        if parts.path == "/metrics":
            return HttpPage(code=200, text=self.text())
        if parts.path == "/readyz":
            return HttpPage(code=200, text="ok") if self._ready else HttpPage(
                code=500, text="[-]metric-storage-ready failed: no metrics to serve\nreadyz check failed\n"
            )
        found = self._document(parts.path, {key: value[-1] for key, value in parse_qs(parts.query).items()})
        if found is None:
            error = StatusError.of(404, "NotFound", _missing(parts.path))
            return HttpPage(code=404, text=orjson.dumps(error.status).decode())
        return HttpPage(code=200, text=orjson.dumps(found).decode())

    def _document(self, path: str, query: Mapping[str, str]) -> Document | None:
        if not path.startswith(f"/apis/{GROUP}"):
            return None
        match path.removeprefix(f"/apis/{GROUP}").strip("/").split("/"):
            case [""]:
                return _DISCOVERY
            case ["nodes"]:
                return _list("NodeMetrics", map(self._of_node, _chosen(self._nodes.cache.list(), query)))
            case ["nodes", name]:
                node = self._nodes.cache.get("", name)
                return None if node is None else self._of_node(node)
            case ["pods"]:
                return _list("PodMetrics", map(self._of_pod, _chosen(self._pods.cache.list(), query)))
            case ["namespaces", namespace, "pods"]:
                return _list("PodMetrics", map(self._of_pod, _chosen(self._pods.cache.list(namespace), query)))
            case ["namespaces", namespace, "pods", name]:
                pod = self._pods.cache.get(namespace, name)
                return None if pod is None else self._of_pod(pod)
        return None

    def _of_node(self, node: Document) -> Document | None:
        usage = self._store.nodes.get(name_of(node))
        return None if usage is None else {**self._head("NodeMetrics", node, [usage]), "usage": _amounts(usage)}

    def _of_pod(self, pod: Document) -> Document | None:
        used = self._store.pods.get((pod["metadata"]["namespace"], name_of(pod)))
        if not used or dig(pod, "status", "phase") != "Running":
            return None
        containers = [{"name": name, "usage": _amounts(usage)} for name, usage in used.items()]
        return {**self._head("PodMetrics", pod, [*used.values()]), "containers": containers}

    def _head(self, kind: str, obj: Document, usages: list[Usage]) -> Document:
        earliest = min(usages)
        metadata = {"name": name_of(obj), "creationTimestamp": self._process.timestamp()}
        metadata |= {key: obj["metadata"][key] for key in ("namespace", "labels") if obj["metadata"].get(key)}
        return {"kind": kind, "apiVersion": GROUP, "metadata": metadata,
                "timestamp": format_time(earliest.time_ns), "window": go_duration(earliest.window_ns)}


def _missing(path: str) -> str:
    """The message for an object without metrics, or for an unknown path."""
    match path.removeprefix(f"/apis/{GROUP}").strip("/").split("/"):
        case ["nodes", name]:
            return f'nodemetrics.metrics.k8s.io "{name}" not found'
        case ["namespaces", namespace, "pods", name]:
            return f'podmetrics.metrics.k8s.io "{namespace}/{name}" not found'
    return "the server could not find the requested resource"


def _chosen(objects: Iterable[Document], query: Mapping[str, str]) -> Iterable[Document]:
    """The objects with the labels of a request's selector."""
    selector = parse_label_selector(query.get("labelSelector", ""))
    return [one for one in objects if selector.matches(labels_of(one))]


def _list(kind: str, items: Iterable[Document | None]) -> Document:
    return {"kind": f"{kind}List", "apiVersion": GROUP, "metadata": {}, "items": [one for one in items if one]}


def _amounts(usage: Usage) -> dict[str, str]:
    """As metrics-server writes them: CPU in billionths of a core, memory in KiB."""
    return {"cpu": f"{usage.cpu_nano}n" if usage.cpu_nano else "0", "memory": f"{usage.memory_bytes >> 10}Ki"}


def _address(node: Document) -> str:
    addresses = dig(node, "status", "addresses", default=())
    return next((str(one["address"]) for one in addresses if one["type"] == "InternalIP"), name_of(node))


def _duration(launch: Launch) -> int:
    text = launch.flag("metric-resolution") or RESOLUTION
    try:
        duration_ns = parse_go_duration(text)
    except ValueError:
        duration_ns = 0
    if duration_ns < 10 * SECOND:
        raise Fatal(f"metric-resolution should be a time duration at least 10s, but value {text} provided")
    return duration_ns


_DISCOVERY: Document = {
    "kind": "APIResourceList", "apiVersion": "v1", "groupVersion": GROUP, "resources": [
        {"name": "nodes", "singularName": "", "namespaced": False, "kind": "NodeMetrics", "verbs": _VERBS},
        {"name": "pods", "singularName": "", "namespaced": True, "kind": "PodMetrics", "verbs": _VERBS},
    ],
}


async def _main(process: Process, launch: Launch) -> int:
    await MetricsServer(process, launch.client(process, "metrics-server"), launch).run()
    return 0


_PROGRAM = Executable("metrics-server", _main, (10250,), EVERY_PORT, flags=(
    "secure-port metric-resolution cert-dir kubelet-preferred-address-types kubelet-use-node-status-port"
))
IMAGES = (program_image("registry.k8s.io/metrics-server/metrics-server", 22, _PROGRAM, user="1000"),)
