"""kubeadm's configuration and NetworkPolicies are objects in etcd, too."""

from typing import Any

import yaml

from orrery.etcd.events import EtcdApplied
from orrery.kernel import MessageSent, localized
from orrery.machinery.resources import CONFIGMAPS, NETWORKPOLICIES
from orrery.teaching.scenes import api, focus, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

KUBEADM = CONFIGMAPS.path("kube-system", "kubeadm-config")
POLICIES = NETWORKPOLICIES.path("default")
POLICY_KEY = NETWORKPOLICIES.key("default", "only-web")


def _policy() -> dict[str, Any]:
    """Only Pods labelled app=web may reach those labelled app=api."""
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": "only-web", "namespace": "default"},
        "spec": {
            "podSelector": {"matchLabels": {"app": "api"}},
            "policyTypes": ["Ingress"],
            "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "web"}}}]}],
        },
    }


def _tells_the_subnet(run: SceneRun) -> bool:
    text = api.answer(run, "kubeadm").body["data"]["ClusterConfiguration"]
    subnet: str = yaml.safe_load(text)["networking"]["podSubnet"]
    return subnet == run.cluster.config.pod_subnet


def _write(run: SceneRun) -> None:
    trace.listen(run, EtcdApplied, MessageSent)
    api.send(run, "policy", "POST", POLICIES, _policy())


def _everywhere(run: SceneRun) -> bool:
    members = {event.member for event in trace.events(run, EtcdApplied)
               for key, *_ in event.puts if key == POLICY_KEY}
    return members == {*state.components(run, "etcd")}


def _told(run: SceneRun) -> bool:
    sent = trace.events(run, MessageSent, protocol="watch")
    hosts = {event.target.partition("/")[0] for event in sent if "only-web" in str(event.body)}
    return hosts >= {*state.workers(run)}


SCENE = Scene(
    id="cluster-settings",
    title=localized("The cluster's own settings"),
    text=localized("etcd also stores kubeadm's configuration and network policies, but it does not enforce them."),
    steps=(
        START,
        Do("read it", lambda run: api.send(run, "kubeadm", "GET", KUBEADM)),
        Wait("it is read", lambda run: api.code(run, "kubeadm") == 200),
        Expect("it tells the Pod subnet", _tells_the_subnet),
        say("The cluster's own settings are in etcd: kubeadm keeps its configuration in a ConfigMap.",
            focus.picture("keys", focus.object_(CONFIGMAPS, "kubeadm-config", "kube-system"),
                          "field:podSubnet", "field:dnsDomain")),
        Do("write a policy", _write),
        Wait("all members have applied it", _everywhere),
        say("A NetworkPolicy is stored under a key like any other object. To etcd, its rules are just data.",
            focus.picture("keys", f"key:{POLICY_KEY}", "field:from", "field:policyTypes")),
        Expect("it is stored", lambda run: state.stored(run, NETWORKPOLICIES, "only-web") is not None),
        Wait("the network plugin of every worker is told", _told),
        say("etcd does not enforce the policy. That is the job of kindnetd, the network plugin on each node.",
            focus.picture("key-path", f"key:{POLICY_KEY}", "watcher:kindnetd")),
    ),
)
