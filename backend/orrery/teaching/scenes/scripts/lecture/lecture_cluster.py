"""A cluster from the lecture's own configuration file."""

from ipaddress import ip_address, ip_network

import orjson

from orrery.cluster import EXAMPLES, ClusterConfig, load
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import SERVICES
from orrery.teaching.scenes import api, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say

MEMBERS = ["etcd1/etcd", "etcd2/etcd", "etcd3/etcd"]
AUDIT_LOG = "/var/log/audit.log"
ADDRESSES = "kubectl get pod/student service/student -o wide"
POD_SUBNET, SERVICE_SUBNET = ip_network("10.244.0.0/16"), ip_network("10.96.0.0/12")


def lecture() -> ClusterConfig:
    """The cluster in the lecture's file."""
    return load(EXAMPLES / "lecture.yaml")


def _apply(run: SceneRun) -> None:
    run.actions.apply(
        [manifests.pod("student"), manifests.service("student"), manifests.config_map("notes", page="1")]
    )


def _addresses(run: SceneRun) -> tuple[str, str]:
    """The addresses of the Pod and the Service."""
    pod, service = state.ready_pods(run, "student")[0], state.stored(run, SERVICES, "student")
    return pod["status"]["podIP"], str(dig(service, "spec", "clusterIP"))


def _in_subnets(run: SceneRun) -> bool:
    pod, service = _addresses(run)
    return ip_address(pod) in POD_SUBNET and ip_address(service) in SERVICE_SUBNET


def _audited(run: SceneRun) -> bool:
    """Whether an API server has logged the ConfigMap's creation in the configured audit log."""
    for server in state.components(run, "kube-apiserver"):
        for line in run.kernel.process(server).disk.records(AUDIT_LOG):
            entry = orjson.loads(line)
            if entry["verb"] == "create" and entry.get("objectRef", {}).get("name") == "notes":
                return True
    return False


SCENE = Scene(
    id="lecture-cluster",
    title=localized("A cluster from a kubeadm file"),
    text=localized(
        "This cluster starts from a kubeadm configuration file that specifies external etcd, the version, the subnets "
        "and an audit log.",
    ),
    config=lecture,
    steps=(
        say("The kubeadm file specifies an external etcd cluster, which runs on three dedicated hosts.",
            focus.picture("configuration", "setting:etcd")),
        Expect("external etcd of three", lambda run: state.components(run, "etcd") == MEMBERS
               and state.etcd_leader(run) in MEMBERS),
        Expect("the API is reached by its endpoint",
               lambda run: tuple(run.cluster.api_address) == ("k8s-api.example.com", 6443)),
        Do("ask for the version", lambda run: api.send(run, "version", "GET", "/version")),
        Wait("v1.28.0", lambda run: dig(api.answer(run, "version").body, "gitVersion") == "v1.28.0"),
        say("The file sets the control plane version. The kubelet is installed separately on each machine.",
            focus.picture("configuration", "setting:kubernetesVersion")),
        Do("apply a Pod, a Service, a ConfigMap", _apply),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "student"), 2 * MINUTE),
        Do("ask for their addresses", lambda run: terminal.type_line(run, "addresses", ADDRESSES)),
        Wait("they are printed", lambda run: terminal.finished(run, "addresses")),
        Expect("both", lambda run: all(
            address in terminal.output(run, "addresses") for address in _addresses(run))),
        say("A Pod and a Service get their addresses from the two subnets in the file.",
            focus.picture("configuration", "setting:podSubnet", "setting:serviceSubnet")),
        Expect("addresses from the subnets", _in_subnets),
        Expect("the API servers write the audit log where the file says", _audited),
        say("Each API server writes its own audit log to this path. A real cluster also needs an audit policy file.",
            focus.picture("configuration", "setting:audit-log-path")),
        Do("leave", lambda run: terminal.close(run, "addresses")),
    ),
)
