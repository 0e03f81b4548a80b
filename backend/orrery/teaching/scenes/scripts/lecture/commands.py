"""The lecture's commands in terminals: some answer at once, others stream while a Deployment starts."""

from collections.abc import Sequence

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

FLAGS = (
    "--endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
    "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key"
)
ASKED = {
    "nodes": "kubectl get nodes -o wide",
    "system": "kubectl get pods -n kube-system",
    "health": f"kubectl exec -n kube-system etcd-cp-1 -- etcdctl {FLAGS} endpoint health",
    "healthz": "kubectl get --raw='/healthz'",
    "endpoints": "kubectl get endpoints kube-scheduler -n kube-system -o yaml",
    "lease": "kubectl get lease kube-scheduler -n kube-system -o yaml",
}
CONTROL_PLANE = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
FOLLOWED = {
    "kubelet": "journalctl --merge -u kubelet -f",
    "packets": "tcpdump -i any port 6443 -n",
    "keys": "etcdctl watch --prefix /registry/pods/",
}


def _ask(run: SceneRun) -> None:
    for note, line in ASKED.items():
        terminal.type_line(run, note, line)


def _audits(run: SceneRun) -> list[str]:
    """The terminals that follow an audit log: each API server writes its own."""
    return [f"audit on {host.name}" for host in run.cluster.config.control_planes]


def _follow(run: SceneRun) -> None:
    for note, line in FOLLOWED.items():
        terminal.type_line(run, note, line)
    path = run.cluster.config.audit.path
    for note in _audits(run):
        terminal.type_line(run, note, f'tail -f {path} | grep "Pod"', host=note.removeprefix("audit on "))


def _nodes_are_told(run: SceneRun) -> bool:
    lines = output(run, "nodes").splitlines()
    names = [line.split()[0] for line in lines[1:]]
    return lines[0].endswith("CONTAINER-RUNTIME") and {*names} == {*run.cluster.config.node_names}


def _system_is_told(run: SceneRun) -> bool:
    """Whether all Pods of the control plane are listed as running."""
    lines = output(run, "system").splitlines()[1:]
    wanted = {f"{name}-cp-1" for name in CONTROL_PLANE}
    return {line.split()[0] for line in lines if " Running " in line} >= wanted


def _leader_is_told(run: SceneRun) -> bool:
    """The lecture looks for the leader in Endpoints, which no longer works: a Lease names it."""
    host = state.leader_of(run, "kube-scheduler").partition("/")[0]
    return 'endpoints "kube-scheduler" not found' in output(run, "endpoints") and (
        f"holderIdentity: {host}_" in output(run, "lease")
    )


def _static_pods(run: SceneRun, names: Sequence[str] = CONTROL_PLANE) -> list[str]:
    return [f"pod:{uid_of(pod)}" for name in names
            if (pod := state.stored(run, PODS, f"{name}-cp-1", "kube-system"))]


def _config() -> ClusterConfig:
    """A cluster whose control planes are Nodes with static Pods, as with kubeadm."""
    return default_config().replace(control_plane_nodes=True)


def _stop(run: SceneRun) -> None:
    terminal.interrupt(run, *FOLLOWED, *_audits(run))


SCENE = Scene(
    id="commands",
    title=localized("Commands for inspecting a cluster"),
    text=localized(
        "We inspect a cluster with kubectl, etcdctl and Linux tools. Four of the commands stream their output while a "
        "Deployment starts.",
    ),
    steps=(
        Do("type commands that answer at once", _ask),
        Wait("all have answered", lambda run: all(finished(run, note) for note in ASKED)),
        say("kubectl get nodes lists the machines in the cluster and shows whether they are Ready.",
            focus.together(focus.picture("node-list"),
                           focus.output("nodes", "Ready", only="worker", last=2, width=60))),
        Expect("the nodes, with address and runtime", _nodes_are_told),
        say("The control plane itself runs as Pods.",
            focus.together(focus.picture("node-list", "host:cp-1", _static_pods),
                           focus.output("system", *CONTROL_PLANE, only="etcd-cp-1 |apiserver-cp-1 "))),
        Expect("the control plane's Pods", _system_is_told),
        say("etcd and the API server pass their health checks.",
            focus.together(focus.picture("node-list", "host:cp-1", lambda run: _static_pods(run, CONTROL_PLANE[:2])),
                           focus.output("health", "is healthy", last=1, width=70),
                           focus.output("healthz", "ok"))),
        Expect("etcd is well, asked inside its Pod", lambda run: (
            "https://127.0.0.1:2379 is healthy: successfully committed proposal: took = " in output(run, "health"))),
        Expect("ok", lambda run: output(run, "healthz") == "ok"),
        say("The active scheduler is recorded in a Lease. Older versions used an Endpoints object.",
            focus.together(focus.picture("replicas", "role:kube-scheduler"),
                           focus.output("lease", "holderIdentity", only="holderIdentity"))),
        Expect("the leader is in a Lease, not in Endpoints", _leader_is_told),
        Do("type commands that stream", _follow),
        Do("make a Deployment", lambda run: run.actions.apply([manifests.deployment("typed", replicas=3)])),
        Wait("three Pods are Ready", lambda run: len(state.ready_pods(run, "typed")) == 3),
        say("Each new Pod becomes a key in etcd, and etcdctl watch prints it.",
            focus.together(focus.picture("keys", "prefix:/registry/pods/default/"),
                           focus.output("keys", "/registry/pods", only="^/registry/pods", last=2))),
        Expect("the audit logs have the Pods", lambda run: any(
            '"objectRef":{"resource":"pods","namespace":"default","name":"typed-' in output(run, note)
            for note in _audits(run))),
        Expect("the kubelets reported it", lambda run: (
            '"SyncLoop ADD" source="api" pods=["default/typed-' in output(run, "kubelet"))),
        Expect("packets passed", lambda run: ".6443: Flags [P.], seq " in output(run, "packets")),
        Expect("etcd had the keys", lambda run: (
            output(run, "keys").count("PUT\n/registry/pods/default/typed-") >= 9)),
        Do("Ctrl-C", _stop),
        Wait("all have ended", lambda run: all(finished(run, note) for note in (*FOLLOWED, *_audits(run)))),
        Expect("tcpdump counts", lambda run: output(run, "packets").endswith("packets dropped by kernel\n")),
        Do("leave", lambda run: terminal.close(run, *ASKED, *FOLLOWED, *_audits(run))),
    ),
    config=_config,
)
