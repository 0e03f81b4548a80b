"""CoreDNS: a Pod finds a Service by its name, searches, and finds nothing while the name server is away."""

from orrery.kernel import MINUTE, MessageSent, localized
from orrery.machinery.objects import labels_of, pod_is_ready, uid_of
from orrery.machinery.resources import DEPLOYMENTS, PODS, SERVICES
from orrery.teaching.scenes import api, callers, focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

LINES = {
    "file": "kubectl exec caller -- cat /etc/resolv.conf",
    "ask": "kubectl exec caller -- wget -qO- http://hello",
    "search": "kubectl exec caller -- wget -qO- http://hello.shop",
    "without": "kubectl exec caller -- wget -qO- http://hello",
}
_type = terminal.typed(LINES)
CALLER, HELLO = focus.pods("caller"), focus.object_(SERVICES, "hello")
DNS = focus.object_(SERVICES, "kube-dns", "kube-system")


def _make(run: SceneRun) -> None:
    caller = manifests.pod("caller", image="busybox:1.37", container={"command": ["sleep", "infinity"]})
    # Without a probe the Pod may be ready before nginx listens.
    probe = {"httpGet": {"path": "/", "port": 80}, "periodSeconds": 1}
    server = manifests.pod("hello", image="nginx:1.27", container={"readinessProbe": probe})
    run.actions.apply([server, manifests.service("hello"), caller])


def _servers(run: SceneRun) -> list[str]:
    """The Pods of CoreDNS that are ready."""
    found = [stored.document for stored in run.projections.objects.all_of(PODS)]
    return [f"pod:{uid_of(pod)}" for pod in found if labels_of(pod).get("k8s-app") == "kube-dns" and pod_is_ready(pod)]


def _answers(run: SceneRun) -> bool:
    """Whether every node can reach both Services."""
    reachable = state.is_reachable(run, "kube-dns:dns", "kube-system") and state.is_reachable(run, "hello")
    return reachable and len(_servers(run)) == 2


def _questions(run: SceneRun) -> list[str]:
    """The names that were asked for, in order."""
    return [event.kind.partition("? ")[2] for event in trace.events(run, MessageSent, part="request")
            if event.protocol == "dns"]


def _is_gone(run: SceneRun) -> bool:
    """Whether no Pod of CoreDNS is left, and the caller's node knows it."""
    pods = run.projections.objects.all_of(PODS)
    rules = run.cluster.pods.nodes[callers.node(run)].netfilter.table.services["kube-system/kube-dns:dns"]
    return not rules.jumps and not any(labels_of(pod.document).get("k8s-app") == "kube-dns" for pod in pods)


def _scale(replicas: int) -> Do:
    path, patch = DEPLOYMENTS.path("kube-system", "coredns"), {"spec": {"replicas": replicas}}
    return Do(f"scale CoreDNS to {replicas}",
              lambda run: api.send(run, "scale", "PATCH", path, patch, content_type=api.MERGE_PATCH))


SCENE = Scene(
    id="cluster-dns",
    title=localized("Names instead of addresses"),
    text=localized(
        "CoreDNS resolves Service names. It is an ordinary Deployment, but almost every application depends on it.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent, skip_heartbeats=True)),
        Do("make a Service and a caller", _make),
        Wait("they run", lambda run: state.ready_pods(run, "caller") and state.ready_pods(run, "hello"), 2 * MINUTE),
        Wait("CoreDNS is ready", _answers, 2 * MINUTE),
        START,
        *_type("file"),
        Expect("it names CoreDNS", lambda run: "nameserver 10.96.0.10" in output(run, "file")),
        say("By default, a Pod's name server is a Service backed by two CoreDNS Pods.",
            focus.together(focus.applications(DNS), focus.output("file", "10.96.0.10", only="nameserver"))),
        Do("forget", trace.clear),
        *_type("ask"),
        Expect("the Service answers", lambda run: "Welcome to nginx" in output(run, "ask")),
        Expect("after one question", lambda run: _questions(run) == ["hello.default.svc.cluster.local."]),
        say("The Pod asks CoreDNS to resolve the name hello, then sends its request to the address it gets back.",
            focus.applications(CALLER, DNS, HELLO)),
        Do("forget", trace.clear),
        *_type("search"),
        Expect("it fails", lambda run: "bad address" in output(run, "search")),
        Expect("after four questions", lambda run: len(_questions(run)) == 4),
        say("No Service matches hello.shop. The Pod tries every search domain, and all four queries fail.",
            focus.applications(CALLER, DNS)),
        _scale(0),
        Wait("CoreDNS is gone", _is_gone, MINUTE),
        *_type("without"),
        Expect("the name does not resolve", lambda run: "bad address" in output(run, "without")),
        Expect("the Service is still there", lambda run: state.stored(run, SERVICES, "hello") is not None),
        say("Without CoreDNS, name lookups fail, even though the hello Service and its Pod still work.",
            focus.applications(CALLER, DNS, HELLO)),
        _scale(2),
        Wait("CoreDNS is back", lambda run: len(_servers(run)) == 2, 2 * MINUTE, aside=True),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
