"""CoreDNS: a Pod finds a Service by its name, searches, and finds nothing while the name server is away."""

from orrery.addons.events import NameAnswered
from orrery.kernel import MINUTE, MessageSent, localized
from orrery.machinery.objects import labels_of, pod_is_ready, uid_of
from orrery.machinery.resources import DEPLOYMENTS, PODS, SERVICES
from orrery.scenes import api, focus, manifests, state, terminal, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say
from orrery.scenes.terminal import output

LINES = {
    "file": "kubectl exec caller -- cat /etc/resolv.conf",
    "ask": "kubectl exec caller -- wget -qO- http://hello",
    "search": "kubectl exec caller -- wget -qO- http://hello.shop",
    "without": "kubectl exec caller -- wget -qO- http://hello",
}
_type = terminal.typed(LINES)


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


def _last_asked(run: SceneRun) -> str:
    """The Pod of CoreDNS that has answered last."""
    name = trace.events(run, NameAnswered)[-1].source.partition("/")[2]
    return f"pod:{uid_of(state.stored(run, PODS, name, 'kube-system') or {})}"


def _scale(replicas: int) -> Do:
    path, patch = DEPLOYMENTS.path("kube-system", "coredns"), {"spec": {"replicas": replicas}}
    return Do(f"scale CoreDNS to {replicas}",
              lambda run: api.send(run, "scale", "PATCH", path, patch, content_type=api.MERGE_PATCH))  # fmt: skip


SCENE = Scene(
    id="cluster-dns",
    title=localized("Names instead of addresses", "주소 대신 이름으로"),
    text=localized(
        "CoreDNS answers for the names of Services. It is a Deployment like any other, and everything needs it.",
        "CoreDNS가 서비스 이름을 주소로 바꿔 줍니다. 평범한 Deployment지만 모두가 의지합니다.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent, skip_heartbeats=True)),
        Do("listen for answers", lambda run: trace.listen(run, NameAnswered)),
        Do("make a Service and a caller", _make),
        Wait("they run", lambda run: state.ready_pods(run, "caller") and state.ready_pods(run, "hello"), 2 * MINUTE),
        Wait("CoreDNS is ready", _answers, 2 * MINUTE),
        say("CoreDNS runs in two Pods. It watches all Services, so it knows their addresses.",
            "CoreDNS는 Pod 두 개로 실행됩니다. 모든 서비스를 watch하므로 주소를 알고 있습니다.",
            focus.stage(_servers)),
        *_type("file"),
        Expect("it names CoreDNS", lambda run: "nameserver 10.96.0.10" in output(run, "file")),
        say("The kubelet writes this file into every container: the address of CoreDNS, and where to search.",
            "kubelet이 모든 컨테이너에 쓰는 파일입니다. CoreDNS의 주소와 이름을 찾을 범위가 적혀 있습니다.",
            focus.terminals("file")),
        Do("forget", trace.clear),
        *_type("ask"),
        Expect("the Service answers", lambda run: "Welcome to nginx" in output(run, "ask")),
        Expect("after one question", lambda run: _questions(run) == ["hello.default.svc.cluster.local."]),
        say("The Pod asks for hello, completed with the first search domain, and gets the Service's address.",
            "hello에 첫 번째 검색 도메인을 붙여 묻고 서비스의 주소를 받습니다.",
            focus.stage(focus.pods("caller"), _servers, focus.pods("hello"))),
        say("Each Pod of CoreDNS lists the names that it was asked for, and its answers.",
            "CoreDNS의 Pod마다 받은 질의와 그 응답이 나옵니다.", focus.inside(_last_asked, focus.part("names"))),
        Do("forget", trace.clear),
        *_type("search"),
        Expect("it fails", lambda run: "bad address" in output(run, "search")),
        Expect("after four questions", lambda run: len(_questions(run)) == 4),
        say("Nobody has the name hello.shop: there is no such namespace. The Pod has tried all search domains.",
            "hello.shop이라는 이름은 없습니다. 그런 네임스페이스가 없기 때문입니다. 검색 도메인을 모두 시도했습니다.",
            focus.terminals("search")),
        _scale(0),
        Wait("CoreDNS is gone", lambda run: not _servers(run), MINUTE),
        *_type("without"),
        Expect("the name does not resolve", lambda run: "bad address" in output(run, "without")),
        Expect("the Service is still there", lambda run: state.stored(run, SERVICES, "hello") is not None),
        say("Without CoreDNS no name resolves, although the Service and its Pod still work.",
            "CoreDNS가 없으면 서비스와 Pod가 멀쩡해도 이름을 찾지 못합니다.",
            focus.terminals("without")),
        _scale(2),
        Wait("CoreDNS is back", lambda run: len(_servers(run)) == 2, 2 * MINUTE),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
