"""The server at work: with a class of viewers, beside a run at full speed, and when somebody acts in the past.

The clients share the machine with the server, unlike those in a classroom, so the figures are a worst case.
"""

import asyncio
import base64
import json
import ssl
import time
import urllib.request
from collections.abc import Callable, Iterator
from statistics import median, quantiles
from typing import IO

import psutil
import yaml
from websockets.asyncio.client import connect
from websockets.typing import Origin

from orrery.bench.measure import BenchRow
from orrery.bench.server import PATIENCE_S, Server
from orrery.bench.server_viewers import delays_ms, page, shows_s

Say = Callable[[str], object]

VIEWERS = 300
STALLED = 30  # of them read nothing
DELAY_MS = 100.0
CLICKS = 10
REQUESTS = 100
LATENCY_RATIO = 1.5
PODS = 300
LONG_RUN_S = 7_200
IDLE_S = 1_200
IDLE_SPEED = 60.0  # a minute in a second
ACTION_S = 1.0
FLOOD = 2_000  # messages
FLOODED_S = 2.0
ENDING_S = 2.0
AGO_S = (10, 60, 180, 360, 590)
CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\nmetadata: {name: busy}\ncontrolPlanes: 3\nworkers: 10\n"
DEPLOYMENT = f"""
{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: many}}, spec: {{replicas: {PODS},
  selector: {{matchLabels: {{app: many}}}}, template: {{metadata: {{labels: {{app: many}}}},
  spec: {{containers: [{{name: web, image: "nginx:1.27"}}]}}}}}}}}
"""
LOOK_S = 0.01  # between two looks at a new branch
SCHEDULER = "cp-3/kube-scheduler"


def viewers(server: Server, say: Say) -> Iterator[BenchRow]:
    """How long after a click on Pause or Play the pages know it."""
    say("connecting one viewer ...")
    alone = asyncio.run(delays_ms(server, 1, 0, CLICKS))
    say(f"connecting {VIEWERS} viewers ...")
    crowd = asyncio.run(delays_ms(server, VIEWERS, STALLED, CLICKS))
    yield BenchRow("delay of one viewer, median", "ms", DELAY_MS, median(alone))
    yield BenchRow(f"of {VIEWERS}, {STALLED} of them stalled, median", "ms", DELAY_MS, median(crowd))
    yield BenchRow("99th percentile of these", "ms", DELAY_MS, quantiles(crowd, n=100)[98], 1.0)


def beside_busy_run(server: Server, say: Say) -> Iterator[BenchRow]:
    """How long answers take while another run computes as fast as it can."""
    ask_kubernetes = _kubernetes(server)
    asked: dict[str, Callable[[], object]] = {"the page": lambda: server.get("info"), "kubectl": ask_kubernetes}
    say("measuring response times alongside idle runs ...")
    server.pace("real-time", 1)
    busy = fork(server, server.now_s())
    server.post(f"control?branch={busy}", {"action": "pause"})
    idle_ms = {who: _median_ms(ask) for who, ask in asked.items()}
    say("measuring response times alongside a busy run ...")
    server.post(f"control?branch={busy}", {"action": "mode", "mode": "fastest"})
    server.post(f"control?branch={busy}", {"action": "play"})
    for who, ask in asked.items():
        yield BenchRow(f"{who}: response time alongside a busy run",
                       "ms", LATENCY_RATIO * idle_ms[who], _median_ms(ask), 1.0)
    server.post("branch", {"id": busy, "action": "close"})


def idle(server: Server, say: Say) -> Iterator[BenchRow]:
    """The speed that people get at the fastest pace: with digest, records, recording and checkpoints."""
    say("an idle cluster at the fastest pace ...")
    server.post("run", {"seed": 1})
    server.pace("fastest")
    from_s, begun_s = server.now_s(), time.perf_counter()
    server.run_until(from_s + IDLE_S, say, "an idle cluster")
    speed = (server.now_s() - from_s) / (time.perf_counter() - begun_s)
    yield BenchRow("an idle cluster at the fastest pace", "virtual s/s", speed, IDLE_SPEED, 1.0)


def ending(server: Server) -> Iterator[BenchRow]:
    """Floods the server with messages, and then ends it while a page, a terminal and a watch are open."""
    server.pace("fastest")
    yield BenchRow("response time after a page floods the server",
                   "s", FLOODED_S, asyncio.run(_after_flood_s(server)), 1.0)
    yield BenchRow("from a signal until the server exits", "s", ENDING_S, asyncio.run(_ending_s(server)), 1.0)


async def _after_flood_s(server: Server) -> float:
    async with page(server) as socket:
        for _ in range(FLOOD):
            await socket.send("x" * 1_000)
    begun_s = time.monotonic()
    await asyncio.to_thread(server.get, "info")
    return time.monotonic() - begun_s


async def _ending_s(server: Server) -> float:
    terminal_address = f"{server.address.replace('http', 'ws', 1)}/ws/terminal"
    async with page(server), connect(terminal_address, origin=Origin(server.address), proxy=None) as terminal:
        await terminal.send(json.dumps({"type": "line", "text": "kubectl get pods -A -w"}))
        await terminal.recv()
        with _open_pods(server)("watch=true"):
            process, begun_s = psutil.Process(server.process), time.monotonic()
            process.terminate()
            await asyncio.to_thread(process.wait)
            return time.monotonic() - begun_s


def act_in_past(server: Server, scale: float, say: Say) -> Iterator[BenchRow]:
    """How long an action in the last ten minutes of a long run takes until a page of the new branch shows it."""
    server.post("apply", {"text": DEPLOYMENT})
    end_s = LONG_RUN_S * scale
    server.run_until(end_s, say, f"playing a run with {PODS} Pods")
    server.post("control", {"action": "pause"})
    say("acting in the past ...")
    taken_s = [_seconds_to_act(server, ago_s) for ago_s in AGO_S]
    yield BenchRow(f"an action in the last 10 of {end_s / 60:.0f} minutes, median", "s", ACTION_S, median(taken_s), 1.0)
    yield BenchRow("the slowest of them", "s", ACTION_S, max(taken_s), 1.0)


def fork(server: Server, at_s: float, look_s: float = LOOK_S) -> str:
    """Creates a branch, and waits until people can act in it."""
    made = server.post("fork", {"t_ns": round(at_s * 1e9)})["id"]
    while not any(branch["id"] == made and branch["state"] == "ready" for branch in server.get("branches")):
        time.sleep(look_s)
    return str(made)


def _seconds_to_act(server: Server, ago_s: float) -> float:
    """From a click in the past until a page of the new branch shows the crashed component."""
    at_s = server.now_s() - ago_s
    begun_s = time.perf_counter()
    branch = fork(server, at_s)
    shown_s = asyncio.run(shows_s(server, branch, lambda: _crash(server, branch), SCHEDULER, "crashed"))
    server.post("branch", {"id": branch, "action": "close"})
    return shown_s - begun_s


def _crash(server: Server, branch: str) -> None:
    server.post(f"fault?branch={branch}", {"fault": "crash-process", "component": SCHEDULER})
    server.post(f"control?branch={branch}", {"action": "play"})


def _median_ms(ask: Callable[[], object]) -> float:
    taken = []
    for _ in range(REQUESTS):
        begun_s = time.perf_counter()
        ask()
        taken.append((time.perf_counter() - begun_s) * 1000)
    return median(taken)


def _kubernetes(server: Server) -> Callable[[], object]:
    """Lists Pods as kubectl does, with a new connection each time."""
    open_pods = _open_pods(server)

    def ask() -> None:
        with open_pods("limit=500") as response:
            json.loads(response.read())

    return ask


def _open_pods(server: Server) -> Callable[[str], IO[bytes]]:
    """Gives a function that sends a request for Pods with a query."""
    config = yaml.safe_load(server.text("kubeconfig"))
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    authority = base64.b64decode(cluster["certificate-authority-data"]).decode()
    context = ssl.create_default_context(cadata=authority)
    address = f"{cluster['server']}/api/v1/namespaces/default/pods"
    headers = {"Authorization": f"Bearer {user['token']}"}
    return lambda query: urllib.request.urlopen(
        urllib.request.Request(f"{address}?{query}", headers=headers), timeout=PATIENCE_S, context=context
    )
