"""Runs the cases for the kubelet, kube-proxy and the client library."""

from dataclasses import replace
from importlib import import_module
from operator import attrgetter

from orrery.client.correlator import Correlator
from orrery.client.workqueue import WorkQueue
from orrery.kernel import SECOND, Kernel
from orrery.machinery.workloads.image_references import parse_reference
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.machinery.writing.defaults import pull_policy
from orrery.node.cri import CREATED, EXITED, RUNNING, SANDBOX_NOTREADY, SANDBOX_READY, ContainerStatus, SandboxStatus
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.pods.actions import compute_actions
from orrery.node.kubelet.pods.status import StatusInputs, pod_status
from orrery.node.kubelet.view import PodRuntime
from orrery.node.proxy import Netfilter, build_rules
from orrery.node.proxy.rules import chain_name

UID = "0000-1"


def build(case):
    """The Pod, its runtime, the probes' verdicts and the waiting reasons that a case's letters stand for."""
    spec, found, verdicts, waiting = (
        {"restartPolicy": case["policy"], "containers": [], "initContainers": []},
        [],
        {},
        {},
    )
    for prefix, text, where in (("i", case["init"], "initContainers"), ("m", case["main"], "containers")):
        for at, code in enumerate(text.split()):
            name = f"{prefix}{at}"
            container = {"name": name, "image": "docker.io/library/nginx:1.27"}
            sidecar = code.startswith("*")
            code = code.lstrip("*")
            if sidecar:
                container["restartPolicy"] = "Always"
                container["startupProbe"] = {"tcpSocket": {"port": 1}}
            spec[where].append(container)
            if code in "W-":
                continue
            state = CREATED if code == "C" else RUNNING if code in "RS" else EXITED
            more = {} if state != EXITED else {"finished_ns": 3, "exit_code": int(code[1]), "reason": "Error"}
            found.append(
                ContainerStatus(
                    f"{name}-id",
                    "sandbox",
                    UID,
                    "default/p",
                    name,
                    0,
                    container["image"],
                    "sha256:a",
                    state,
                    1,
                    started_ns=2,
                    **more,
                )
            )
            if sidecar and code == "S":
                verdicts[f"{name}-id", "startup"] = True
            if code[0] == "B":
                waiting[name] = ("CrashLoopBackOff", "back-off")
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "p", "namespace": "default", "uid": UID},
        "spec": spec,
        "status": {},
    }
    return pod, found, verdicts, waiting


def status_of(case):
    pod, found, verdicts, waiting = build(case)
    if case.get("terminal"):
        pod["metadata"].update(deletionTimestamp="2026-01-01T00:00:00Z", deletionGracePeriodSeconds=30)
    if case.get("gates"):
        pod["spec"]["readinessGates"] = [{"conditionType": gate} for gate in case["gates"]]
    pod["status"]["conditions"] = [{"type": k, "status": v} for k, v in case.get("extra", {}).items()]
    for name in case.get("unready", ()):
        for container in [*pod["spec"]["containers"], *pod["spec"]["initContainers"]]:
            if container["name"] == name:
                container["readinessProbe"] = {"tcpSocket": {"port": 1}}
    sandbox = SandboxStatus("sandbox", UID, "default", "p", 0, SANDBOX_READY, 1, "10.244.1.2")
    around = StatusInputs(
        now="2026-01-01T00:00:00Z", host_ips=("10.0.0.1",), start_time="2026-01-01T00:00:00Z", waiting=waiting
    )
    return pod_status(pod, PodRuntime((sandbox,), tuple(found)), verdicts, around)


def phase(case):
    return status_of(case)["phase"]


def condition(case):
    one = next(c for c in status_of(case)["conditions"] if c["type"] == case["condition"])
    return [one["status"], one.get("reason", ""), one.get("message", "")]


def actions(case):
    pod, found, verdicts, _ = build(case)
    for name, (probe, good) in case["probes"].items():
        verdicts[f"{name}-id", probe] = good
        for container in [*pod["spec"]["containers"], *pod["spec"]["initContainers"]]:
            if container["name"] == name:
                container[f"{probe}Probe"] = {"tcpSocket": {"port": 1}}
    for container in [*pod["spec"]["containers"], *pod["spec"]["initContainers"]]:
        if container["name"] == case["image"]:
            container["image"] = "docker.io/library/nginx:1.28"
    boxes = (
        ()
        if case["sandbox"] == "none"
        else (
            SandboxStatus(
                "sandbox",
                UID,
                "default",
                "p",
                case["attempt"],
                SANDBOX_NOTREADY if case["sandbox"] == "dead" else SANDBOX_READY,
                1,
                "10.244.1.2",
            ),
        )
    )
    did = compute_actions(pod, PodRuntime(boxes, tuple(found)), verdicts)
    if did.kill_pod and not did.create_sandbox and any(c.state == RUNNING for c in found):
        # Go kills and creates in one pass, this takes two: compute again after the kill
        ended = [replace(c, state=EXITED, exit_code=137, finished_ns=3) if c.state == RUNNING else c for c in found]
        after = compute_actions(pod, PodRuntime(boxes, tuple(ended)), verdicts)
        did = after if case["sandbox"] == "dead" else did
    kill = sorted(k.container.name for k in did.kill)
    # Go also lists killed containers as ones to start; Orrery starts them in the next pass
    return {
        "start": sorted(set(did.start) - set(kill)),
        "kill": kill,
        "kill_pod": did.kill_pod,
        "create": did.create_sandbox,
        "attempt": did.attempt if did.create_sandbox else 0,
    }


def reference(case):
    try:
        got = parse_reference(case["name"])
    except ValueError:
        return None
    if case["expected"] is None:
        return str(got)
    text = case["expected"]
    name, _, digest = text.partition("@")
    tagged = ":" in name.rpartition("/")[2]
    return got.name + (f":{got.tag}" if tagged else "") + (f"@{got.digest}" if digest else "")


def proxy(case):
    kernel = Kernel(1)
    host = kernel.add_host("n1", ip="10.0.0.1", role="worker")
    port = {"name": "p", "port": 80, "protocol": "TCP", **({"nodePort": 30080} if case["node_port"] else {})}
    service = {
        "metadata": {"name": "s", "namespace": "d"},
        "spec": {
            "type": "NodePort" if case["node_port"] else "ClusterIP",
            "clusterIP": "10.96.0.9",
            "ports": [port],
            "internalTrafficPolicy": case["itp"],
            **({"externalTrafficPolicy": case["etp"]} if case["node_port"] else {}),
        },
    }
    how = {
        "ready": (True, True, False),
        "unready": (False, False, False),
        "leaving": (False, True, True),
        "gone": (False, False, True),
    }
    endpoints = []
    for ip, where, state, *zone in case["endpoints"]:
        entry = {
            "addresses": [f"10.1.0.{ip}"],
            "nodeName": "n1" if where == "local" else "n2",
            "conditions": dict(zip(("ready", "serving", "terminating"), how[state], strict=True)),
        }
        if zone:
            entry["hints"] = {"forZones": [{"name": zone[0]}]}
        endpoints.append(entry)
    piece = {
        "metadata": {"name": "s-1", "namespace": "d", "labels": {"kubernetes.io/service-name": "s"}},
        "addressType": "IPv4",
        "ports": [{"name": "p", "port": 8080, "protocol": "TCP"}],
        "endpoints": endpoints,
    }
    kernel_rules = Netfilter(host)
    kernel_rules.restore(build_rules([service], [piece], "n1", case.get("zone", "")))

    def reached(**how):
        seen = [kernel_rules.route("10.244.9.9", "10.96.0.9", 30080 if how else 80, **how) for _ in range(80)]
        if seen[0].action != "DNAT":
            return seen[0].action
        return sorted({one.ip.rpartition(".")[2] for one in seen})

    outside = reached(at_node=True, from_outside=True) if case["node_port"] else None
    return [reached(), outside]


def backoff(case):
    now, one = 0, Backoff(case["first"] * SECOND, case["most"] * SECOND)
    if case["kind"] == "slow":
        got = []
        for _ in case["expected"]:
            now += SECOND
            got.append(one.current_ns("k") // SECOND)
            one.increase("k", now, now)
        return got
    if case["kind"] == "ticks":
        got, last = [], 0
        for tick in range(max(case["ticks"]) + 1):
            now = tick * SECOND
            if 36 <= tick < 56:
                continue
            held = one.waits_until_ns("k", last, now) is not None and now - last <= 2 * case["most"] * SECOND
            if tick in case["ticks"]:
                got.append(held)
            if not held:
                one.increase("k", now, now)
                last = now
        return got
    for _ in range(case["most"] + 1):
        now += SECOND
        one.increase("k", now, now)
    if case["kind"] == "reset":
        return one.waits_until_ns("k", now, now + (2 * case["most"] + 1) * SECOND) is not None
    now += (case["most"] + 1) * SECOND
    one.increase("k", now, now)
    return one.current_ns("k") // SECOND


def events(case):
    one, now, got = Correlator(), 0, None
    for number, (reason, message, path) in enumerate([*case["before"], case["new"]]):
        now += case["every_s"] * SECOND
        got = one.observe(
            {
                "metadata": {"name": f"p.{number}"},
                "involvedObject": {
                    "kind": "Pod",
                    "namespace": "d",
                    "name": "p",
                    "uid": "1",
                    "apiVersion": "v1",
                    "fieldPath": path,
                },
                "reason": reason,
                "message": message,
                "type": "Normal",
                "count": 1,
                "source": {"component": "kubelet", "host": "n1"},
                "firstTimestamp": str(now),
                "lastTimestamp": str(now),
            },
            now,
        )
    return None if got is None else [got["message"], got["count"]]


def queue(case):
    kernel, seen = Kernel(1), []

    async def main(process):
        work = WorkQueue(process)
        begin = process.now_ns
        keys = range(case.get("keys", 1))
        for key in keys:
            work.add_rate_limited(key)
        for _ in range(len(case.get("expected_ms", ())) or len(keys)):
            key = await work.get()
            seen.append(process.now_ns - begin)
            begin = process.now_ns if case["kind"] == "one" else begin
            work.done(key)
            if case["kind"] == "one":
                work.add_rate_limited(key)
        await process.event().wait()

    kernel.add_host("h", ip="10.0.0.1", role="client").add_process("p", main)
    kernel.run_for(60 * SECOND)
    return [ns // 1_000_000 for ns in seen] if case["kind"] == "one" else seen[-1] / SECOND


def qos(case):
    def made(found):
        return [{"name": f"c{at}", "resources": one} for at, one in enumerate(found)]

    spec = {"containers": made(case["containers"]), "initContainers": made(case["init"])}
    return qos_class({"spec": {**spec, **({"resources": case["pod"]} if case["pod"] else {})}})


RENAMED = {
    "BACKOFF_MOST_NS": "MAX_BACKOFF_NS",
    "ALIKE_MOST": "MAX_SIMILAR",
    "ALIKE_WITHIN_NS": "SIMILAR_WITHIN_NS",
    "KNOWN_MOST": "MAX_KNOWN",
    "MOST_NS": "MAX_NS",
    "MIN_SYNC_PERIOD_NS": "DEFAULTS.min_sync_period_ns",
}


def number(case):
    module, _, name = case["where"].partition(":")
    return attrgetter(RENAMED.get(name, name))(import_module(module))


RUN = {
    "phase": phase,
    "condition": condition,
    "actions": actions,
    "reference": reference,
    "proxy": proxy,
    "backoff": backoff,
    "events": events,
    "qos": qos,
    "number": number,
    "queue": queue,
    "pull policy": lambda c: pull_policy(c["name"]),
    "chain": lambda c: chain_name(*c["args"]),
}


def expected(case):
    if case["group"] == "proxy":
        return [case["internal"], case["external"]]
    if case["group"] == "actions":
        return {**case["expected"], "start": sorted(case["expected"]["start"])}
    if case["group"] == "queue":
        return case.get("expected_ms", case.get("expected_last_s"))
    return case["expected"]


def results(cases):
    for case in cases:
        got, want = RUN[case["group"]](case), expected(case)
        yield got == want, f"{case['group']}, {case['name']}: want {want}, got {got}"
