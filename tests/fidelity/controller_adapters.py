"""Runs the cases for the other controllers. A case's ``what`` names its function."""

from ipaddress import IPv4Network
from types import SimpleNamespace

import workload_adapters
from case_objects import NOW, NOW_NS, Cache, ago, finish, node, pod

from orrery.controllers.garbage import namespace as namespace_
from orrery.controllers.garbage import pod_gc
from orrery.controllers.network import endpointslice, endpointslice_plan, services
from orrery.controllers.nodes import node_ipam, node_taints, taint_eviction
from orrery.controllers.storage import persistent_volumes
from orrery.controllers.workloads import (
    disruption,
)
from orrery.machinery.objects import name_of
from orrery.machinery.resources import lookup

# -- nodes


def zone_rate(given):
    got = node_taints.eviction_period_ns(given["ready"], given["not"])
    return 0 if got is None else 10**9 / got


def taints_of(given):
    n = node({"name": "n", **given})
    there = given.get("taints", [])
    got = node_taints.wanted_taints(
        n, there, may_execute=given.get("mayExecute", False), now=NOW, everything_down=given.get("allDown", False)
    )
    return sorted(f"{t['key'].removeprefix('node.kubernetes.io/')}:{t['effect']}" for t in got)


def tolerated(given):
    return taint_eviction.tolerated_seconds({"spec": {"tolerations": given["tolerations"]}}, given["taints"])


def gc_ended(given):
    return sorted(name_of(p) for p in pod_gc.surplus([pod(p) for p in given["pods"]], given["threshold"]))


def next_free(given):
    got = node_ipam.next_free(IPv4Network(given["cluster"]), given["mask"], given["taken"], given.get("begin", 0))
    return None if got is None else str(node_ipam.part(IPv4Network(given["cluster"]), given["mask"], got))


def free_parts(given):
    cluster, taken, count = IPv4Network(given["cluster"]), list(given["taken"]), 0
    while (index := node_ipam.next_free(cluster, given["mask"], taken, 0)) is not None:
        taken.append(str(node_ipam.part(cluster, given["mask"], index)))
        count += 1
    return count


# -- services


def service(fields):
    return {
        "metadata": {"name": "svc", "namespace": "default", "uid": "s", "labels": fields.get("labels", {})},
        "spec": {
            "selector": {"app": "web"},
            "clusterIP": "10.0.0.1",
            "ports": [{"port": 80}],
            **fields.get("spec", {}),
        },
    }


def endpoint(given):
    got = endpointslice.endpoint_of(service(given), pod({"ip": "1.2.3.4", **given["pod"]}), given.get("zone", ""))
    return [got["conditions"][k] for k in ("ready", "serving", "terminating")] + [
        got.get("nodeName"),
        got.get("zone"),
        got.get("hostname"),
    ]


def ports(given):
    return services.ports_of(service({"spec": {"ports": given["ports"]}}), {"metadata": {}, "spec": given["pod"]})


def slice_changes(svc, nodes, pods, there=()):
    stub = SimpleNamespace(_nodes=SimpleNamespace(cache=Cache([node(n) for n in nodes])))
    stub._zone_of = lambda p: endpointslice.EndpointSliceController._zone_of(stub, p)
    return endpointslice_plan.changes(
        svc, there, endpointslice.EndpointSliceController._groups(stub, svc, pods, "IPv4")
    )


def slices(given):
    many = given.get("many", 0)
    pods = [pod({"name": f"p{n:03}", "ip": f"10.0.{n // 250}.{n % 250 + 1}", "ready": 5}) for n in range(many)] + [
        pod({"ip": "1.2.3.4", "ready": 5, **p}) for p in given.get("pods", [])
    ]
    got = slice_changes(service(given), given.get("nodes", [{"name": "node"}]), pods).create
    return sorted(([len(s["endpoints"]), [p["port"] for p in s["ports"]]] for s in got), reverse=True)


def churn(given):
    """How many slices are written when one Pod is added or removed."""
    names = [f"{n:03}" for n in range(given["pods"])]

    def make(names):
        return [
            pod({"name": n, "ip": f"10.0.0.{int(n) + 1}" if n.isdigit() else "10.0.1.1", "ready": 5}) for n in names
        ]

    old = slice_changes(service({}), [{"name": "node"}], make(names)).create
    for n, one in enumerate(old):
        one["metadata"]["name"] = f"svc-{n}"
    got = slice_changes(
        service({}),
        [{"name": "node"}],
        make([n for n in names if n != given.get("goes")] + ([given["comes"]] if "comes" in given else [])),
        old,
    )
    return len(got.create) + len(got.update) + len(got.delete)


def slice_labels(given):
    return endpointslice_plan.labels_for(service(given))


# -- disruption


class Recorder:
    def __init__(self):
        self.reasons = []

    def event(self, obj, kind, reason, message):
        self.reasons.append(reason)


def wanted(given):
    sets = [
        {
            "metadata": {
                "name": s["name"],
                "namespace": "default",
                "uid": s["name"],
                **(
                    {
                        "ownerReferences": [
                            {"controller": True, "kind": "Deployment", "name": s["deployment"], "uid": s["deployment"]}
                        ]
                    }
                    if "deployment" in s
                    else {}
                ),
            },
            "spec": {"replicas": s["replicas"]},
        }
        for s in given.get("sets", [])
    ]
    deployments = [
        {"metadata": {"name": d["name"], "namespace": "default", "uid": d["name"]}, "spec": {"replicas": d["replicas"]}}
        for d in given.get("deployments", [])
    ]

    async def no_scale(pod, reference):
        return None  # an API server that has no other owners than these

    stub = SimpleNamespace(
        _owners={
            "ReplicaSet": SimpleNamespace(cache=Cache(sets)),
            "Deployment": SimpleNamespace(cache=Cache(deployments)),
        },
        _read_scale=no_scale,
        recorder=Recorder(),
    )
    for name in ("_expected", "_scale_of", "_owner"):
        setattr(stub, name, getattr(disruption.DisruptionController, name).__get__(stub))
    pods = [
        pod(
            {
                "name": f"{p['of']}-{n}",
                "ready": 5,
                **(
                    {
                        "owner": {
                            "apiVersion": "apps/v1",
                            "kind": p.get("kind", "ReplicaSet"),
                            "name": p["of"],
                            "uid": p["of"],
                        }
                    }
                    if p["of"]
                    else {}
                ),
            }
        )
        for p in given["pods"]
        for n in range(p.get("count", 1))
    ]
    budget = {
        "metadata": {"name": "b", "namespace": "default"},
        "spec": {"selector": {"matchLabels": {"app": "web"}}, **given["budget"]},
    }
    try:
        expected, desired = finish(disruption.DisruptionController._expected_counts(stub, budget, pods))
    except disruption.NoController:
        return "no controller"
    return [expected, desired, *stub.recorder.reasons]


def disrupted(given):
    budget = {"status": {"disruptedPods": {k: ago(v) for k, v in given["noted"].items()}}}
    return sorted(disruption.still_disrupted(budget, [pod(p) for p in given["pods"]], NOW_NS))


# -- volumes


def volume(fields):
    return {
        "metadata": {
            "name": fields["name"],
            "uid": fields["name"],
            "labels": fields.get("labels", {}),
            **({"deletionTimestamp": NOW} if fields.get("deleting") else {}),
        },
        "spec": {
            "capacity": {"storage": fields["size"]},
            "accessModes": fields.get("modes", ["ReadWriteOnce"]),
            "volumeMode": fields.get("volumeMode", "Filesystem"),
            "storageClassName": fields.get("class", ""),
            **({"claimRef": fields["claimRef"]} if "claimRef" in fields else {}),
        },
        "status": {"phase": fields.get("phase", "Available")},
    }


def match(given):
    chosen = []

    async def bind(key, found, claim):
        chosen.append(name_of(found))

    async def ask(key, claim):
        pass

    stub = SimpleNamespace(
        _volumes=SimpleNamespace(cache=Cache([volume(v) for v in given["volumes"]])),
        _waits_for_consumer=lambda fields: given.get("delayed", False),
        _bind=bind,
        _ask_provisioner=ask,
        queue=SimpleNamespace(add_after=lambda *a: None),
        recorder=Recorder(),
        _record_waiting=lambda fields: None,
    )
    fields = given["claim"]
    claim = {
        "metadata": {"name": "claim01", "namespace": "myns", "uid": "u"},
        "spec": {
            "accessModes": fields.get("modes", ["ReadWriteOnce"]),
            "volumeMode": fields.get("volumeMode", "Filesystem"),
            "storageClassName": fields.get("class", ""),
            "resources": {"requests": {"storage": fields["size"]}},
            **({"selector": fields["selector"]} if "selector" in fields else {}),
        },
    }
    finish(persistent_volumes.PersistentVolumeBinder._sync_unbound(stub, "myns/claim01", claim))
    return chosen[0] if chosen else None


# -- namespace


def patience(given):
    return namespace_.expected_s(
        {lookup("", "v1", "pods"): [pod(p) for p in given["pods"]]}
        if given["pods"]
        else {lookup("", "v1", "configmaps"): []}
    )


def results(cases):
    for case in cases:
        adapter = globals().get(case["what"]) or getattr(workload_adapters, case["what"])
        got = adapter(case["in"])
        yield got == case["want"], f"{case['id']}: want {case['want']}, got {got}"
