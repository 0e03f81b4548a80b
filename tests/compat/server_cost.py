"""What a server costs with an open page, today and in an earlier release: `make bench-release ARGS=--server`.

The releases take turns, and each figure is the median of its rounds. Below 1, today's figure is the smaller one.
"""

import subprocess
import sys
import time
from statistics import median

from measured_server import demo_server, wait_for

WATCHED_S = 20
SOME_PODS = {"cart": 10, "api": 20, "frontend": 30, "visitors": 20}
MANY_PODS = {"cart": 163, "api": 327, "frontend": 490, "visitors": 20}
NOTICED_S = 70  # after a crash; by then the node is NotReady, and every node has new rules
CUT_OFF = [f"worker-{number}" for number in range(50, 70)]
BRANCHES_AGO_S = (1, 60, 150, 300, 450, 590)


def demo(source):
    with demo_server(source) as server:
        yield "from the command to the first page, s", server.first_page_s
        yield "until the shop is up, CPU s in the run", server.cpu_since_s({}, with_web=False)
        for _ in range(3):
            server.move_clock(virtual_s=10)
        _watch(server, 6)
        before = server.cpu_s()
        _watch(server, WATCHED_S)
        yield "the idle demo in real time, % of a core", 100 * server.cpu_since_s(before) / WATCHED_S
        before = server.cpu_s()
        for _ in range(30):
            server.move_clock(virtual_s=10)
        yield "its top speed, times real time", 300 / server.cpu_since_s(before, with_web=False)


def pods(source):
    with demo_server(source, 40) as server:
        yield "starting 72 shop Pods on 40 workers, CPU s", _scale(server, SOME_PODS)


def large(source):
    with demo_server(source, 200) as server:
        yield "starting 1,000 Pods on 200 workers, CPU s", _scale(server, MANY_PODS, step_s=0.2)
        for _ in range(20):
            server.move_clock(virtual_s=1)
        server.ask("control", action="mode", mode="real-time")
        server.ask("control", action="play")
        _watch(server, 2)
        yield "that cluster when idle, times real time", WATCHED_S / _watch(server, WATCHED_S)
        server.page.longest_gap_s = 0.0
        server.ask("fault", fault="crash-host", host=server.page.ready_pods("cart")[0]["node"])
        yield "after a crash, times real time", NOTICED_S / _watch(server, NOTICED_S)
        yield "its longest freeze, s", server.page.longest_gap_s
        server.ask("fault", fault="crash-host", host="cp-3")
        _watch(server, 5)
        yield "the same when cp-3 starts again, s", _freeze_s(server, fault="restart-host", host="cp-3")
        hosts = [each["name"] for each in [*server.page.records.values()] if each.get("type") == "host"]
        groups = [CUT_OFF, [name for name in hosts if name not in CUT_OFF]]
        yield "the same when 20 workers are cut off, s", _freeze_s(server, fault="partition", groups=groups)


def hour(source, seconds=3600):
    with demo_server(source) as server:
        _watch(server, seconds)
        server.ask("control", action="pause")
        yield "the idle demo after an hour, MB", server.memory_mb()
        ago_s = [each for each in BRANCHES_AGO_S if each < seconds]
        yield "its slowest branch from the last ten minutes, s", max(_branch_s(server, each) for each in ago_s)


PARTS = {"demo": (demo, 3), "pods": (pods, 3), "large": (large, 1), "hour": (hour, 1)}
USUAL = ("demo", "pods")


def _watch(server, virtual_s):
    """Waits while so much virtual time passes. Returns the real time."""
    begin_s, end_ns = time.monotonic(), server.page.now_ns + virtual_s * 1e9
    wait_for(lambda: server.page.now_ns >= end_ns, "the clock")
    return time.monotonic() - begin_s


def _freeze_s(server, **fault):
    """Returns the longest time in which the clock stands in the seconds after a fault."""
    server.page.longest_gap_s = 0.0
    server.ask("fault", **fault)
    _watch(server, 10)
    return server.page.longest_gap_s


def _scale(server, replicas, step_s=1):
    """Returns the run's CPU time until the Pods are ready. A step that computes for a minute counts as a hang."""
    server.ask("control", action="pause")
    for name, count in replicas.items():
        server.begin("scale", namespace="shop", name=name, replicas=count)
    before = server.cpu_s()
    while len(server.page.ready_pods()) < sum(replicas.values()):
        server.move_clock(virtual_s=step_s)
    return server.cpu_since_s(before, with_web=False)


def _branch_s(server, ago_s):
    begin_s = time.monotonic()
    made = server.ask("fork", t_ns=server.page.now_ns - ago_s * 10**9)["id"]
    wait_for(lambda: any((each["id"], each["state"]) == (made, "ready") for each in server.ask("branches")), "a branch")
    taken_s = time.monotonic() - begin_s
    server.ask("branch", id=made, action="close")
    return taken_s


def compare_servers(today, before, parts):
    """Prints the figures of the code in each of two `backend` folders."""
    subprocess.run([sys.executable, "-m", "compileall", "-q", today, before], check=True)
    print(f"{'':50}{'today':>9}{'before':>9}{'ratio':>7}")
    for measure, rounds in map(PARTS.get, parts):
        figures = {}
        for source in (today, before) * rounds:
            for title, figure in measure(source):
                figures.setdefault(title, []).append(figure)
        for title, taken in figures.items():
            ours, theirs = median(taken[::2]), median(taken[1::2])
            print(f"{title:50}{ours:9.2f}{theirs:9.2f}{ours / theirs:7.2f}", flush=True)
