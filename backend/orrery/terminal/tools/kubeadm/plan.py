"""kubeadm upgrade plan, and what an upgrade finds out about the cluster before it begins."""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.cluster import packages
from orrery.cluster.kubeconfig import ADMIN_PATH
from orrery.cluster.packages import KubernetesVersion, version_in
from orrery.cluster.static_pods import CONTROL_PLANE_LABELS
from orrery.machinery.objects import Document, condition_is_true, dig, labels_of, name_of, node_name_of
from orrery.machinery.resources import DEPLOYMENTS, NODES, PODS
from orrery.terminal.tools.kubeadm import control_plane, versions
from orrery.terminal.tools.kubeadm.call import SYSTEM, KubeadmCall, KubeadmFailure

_TITLES = ("COMPONENT", "NODE", "CURRENT", "TARGET")
_RULER = "_" * 69
_CONFIGS = """
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.
"""


async def plan(call: KubeadmCall) -> None:
    call.options.at_most(1)
    api = call.client_of(ADMIN_PATH)
    call.say("[preflight] Running pre-flight checks.")
    await call.cluster_configuration(api, "upgrade/config")
    kubelets = await check_health(call, api)
    cluster = await cluster_version(api)
    call.say(
        "[upgrade] Fetching available versions to upgrade to", f"[upgrade/versions] Cluster version: {cluster.bare}",
        f"[upgrade/versions] kubeadm version: {call.version}",
    )
    given = versions.parsed(call.options.rest[0]) if call.options.rest else None
    target = given or versions.stable(call)
    patch = given or max([cluster, *packages.releases(call.config, cluster.minor)])
    series = f"version in the v1.{cluster.minor} series"
    call.say(f"[upgrade/versions] Target version: {target}", f"[upgrade/versions] Latest {series}: {patch}", "")
    choices = {each: series if each.minor == cluster.minor else "stable version" for each in (patch, target)}
    if max(choices) <= cluster:
        call.say("Awesome, you're up-to-date! Enjoy!")
        return
    for choice, title in choices.items():
        if choice > cluster:
            await _print_choice(call, api, choice, title, cluster, kubelets)
    call.say(_CONFIGS)
    call.table((
        ("API GROUP", "CURRENT VERSION", "PREFERRED VERSION", "MANUAL UPGRADE REQUIRED"),
        ("kubeproxy.config.k8s.io", "v1alpha1", "v1alpha1", "no"),
        ("kubelet.config.k8s.io", "v1beta1", "v1beta1", "no"),
    ))
    call.say(_RULER, "")


async def _print_choice(
    call: KubeadmCall, api: ApiClient, target: KubernetesVersion, title: str, cluster: KubernetesVersion,
    kubelets: dict[str, str],
) -> None:
    new = {name: image.rpartition(":")[2] for name, image in versions.images(call.config, target).items()}
    rows = [(name, *each, new[name]) for name in versions.COMPONENTS for each in (await tags(api, name)).items()]
    rows.append(("kube-proxy", "", cluster.bare, str(target)))
    if "coredns" in new and (dns := await api.find(DEPLOYMENTS, "coredns", SYSTEM)) is not None:
        rows.append(("CoreDNS", "", _tag(dns["spec"]["template"]), new["coredns"]))
    if "etcd" in new:
        rows += [("etcd", *each, new["etcd"]) for each in (await tags(api, "etcd")).items()]
    call.say("Components that must be upgraded manually after you have upgraded the control plane with "
             "'kubeadm upgrade apply':")
    call.table([_TITLES, *(("kubelet", *each, str(target)) for each in kubelets.items())])
    call.say("", f"Upgrade to the latest {title}:", "")
    call.table([_TITLES, *rows])
    call.say("", "You can now apply the upgrade by executing the following command:", "",
             f"\tkubeadm upgrade apply {target}", "")
    if call.version < target:
        call.say(f"Note: Before you can perform this upgrade, you have to update kubeadm to {target}.", "")
    call.say(_RULER, "")


async def check_health(call: KubeadmCall, api: ApiClient) -> dict[str, str]:
    """Returns the version of each Node's kubelet."""
    call.say("[upgrade] Running cluster health checks")
    nodes, _ = await api.list(NODES)
    down = [
        name_of(node) for node in nodes
        if CONTROL_PLANE_LABELS[0] in labels_of(node) and not condition_is_true(node, "Ready")
    ]
    problems = {"ControlPlaneNodesReady": f"there are NotReady control-planes in the cluster: [{' '.join(down)}]"}
    problems = problems if down else {}
    is_node = call.control_plane is not None and call.config.control_plane_nodes
    missing = [path for path in map(control_plane.path_of, versions.COMPONENTS) if not call.host.disk.exists(path)]
    if is_node and missing:
        problems["StaticPodManifest"] = f"manifest files not found: [{' '.join(missing)}]"
    call.check(problems)
    return {name_of(node): dig(node, "status", "nodeInfo", "kubeletVersion", default="") for node in nodes}


async def cluster_version(api: ApiClient) -> KubernetesVersion:
    """That of the API server which answers."""
    text = str((await api.ask("GET", "/version"))["gitVersion"])
    if (found := version_in(text)) is None:
        raise KubeadmFailure(f'Couldn\'t parse cluster version "{text}"')
    return found


async def tags(api: ApiClient, component: str) -> dict[str, str]:
    """The image tag of a component of the control plane, by node."""
    pods, _ = await api.list(PODS, SYSTEM, label_selector=f"component={component},tier=control-plane")
    return {node_name_of(pod): _tag(pod) for pod in pods}


def _tag(pod: Document) -> str:
    return str(pod["spec"]["containers"][0]["image"]).rpartition(":")[2]
