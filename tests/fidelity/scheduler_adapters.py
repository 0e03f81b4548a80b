"""Runs the cases for scheduler plugins. Many of their objects are invalid, so they bypass the API server."""

from scheduler_objects import verdicts

from orrery.scheduler.configuration.arguments import read_arguments
from orrery.scheduler.configuration.document import Value
from orrery.scheduler.framework import Code, Status
from orrery.scheduler.plugins import PLUGINS
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo


def with_identity(pod, uid):
    return {"spec": {}, **pod, "metadata": {"namespace": "default", **pod["metadata"], "name": uid, "uid": uid}}


def snapshot_of(case):
    cache = Cache()
    for namespace in case.get("namespaces", ()):
        cache.set_namespace(namespace["metadata"]["name"], namespace)
    for node in case["nodes"]:
        cache.set_node(node)
    for number, pod in enumerate(case["pods"]):
        cache.set_pod(with_identity(pod, f"placed-{number}"))
    return cache.snapshot()


def scores(plugin, pod, snapshot, case):
    nodes = [node for node in snapshot.nodes if node.name in case.get("candidateNodes", [node.name])]
    scorer = plugin.pre_score(PodInfo(pod), snapshot, nodes)
    if isinstance(scorer, Status):  # a plugin that skips scoring adds nothing
        return {node.name: 0 if scorer.code is Code.SKIP else None for node in nodes}
    raw = [scorer.score(node) for node in nodes]
    values = raw if case["expect"]["phase"] == "rawScore" else scorer.normalize(raw)
    return {node.name: value for node, value in zip(nodes, values, strict=True)}


def agrees(status, name, expect):
    want, code = expect["filter"][name], expect.get("code", {}).get(name)
    if code is not None and code != status.code.value:
        return False
    if want in ("ok", "!ok"):
        return (status.code is Code.SUCCESS) == (want == "ok")
    if want.startswith("Invalid value"):  # these cases quote only part of the message
        return any(want in reason for reason in status.reasons)
    reasons = sorted(", ".join(status.reasons).split(", "))
    return any(reasons == sorted(text.split(", ")) for text in expect.get("reasonAny", {}).get(name, [want]))


def results(cases, release):
    for case in cases:
        kind = next(each for each in PLUGINS if each.name == case["plugin"])
        plugin = kind(**read_arguments(kind.name, Value.of(case["args"]))) if "args" in case else kind()
        plugin.as_of(release)
        pod, snapshot, expect = with_identity(case["pod"], "new"), snapshot_of(case), case["expect"]
        if "score" in expect:
            got = scores(plugin, pod, snapshot, case)
            good = got == expect["score"]
        else:
            got = dict(zip((node.name for node in snapshot.nodes), verdicts(plugin, pod, snapshot), strict=True))
            good = all(agrees(got[name], name, expect) for name in expect["filter"])
        yield good, f"{case['id']}: want {expect}, got {got}"
