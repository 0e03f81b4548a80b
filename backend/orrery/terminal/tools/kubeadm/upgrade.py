"""kubeadm upgrade apply, for the first control plane, and upgrade node, for all other nodes."""

from __future__ import annotations

import yaml

from orrery.client import ApiClient
from orrery.cluster.kubeconfig import ADMIN_PATH
from orrery.cluster.packages import KubernetesVersion
from orrery.machinery.resources import CONFIGMAPS, DAEMONSETS, DEPLOYMENTS
from orrery.node.system.kubelet_package import KUBECONFIG, SETTINGS
from orrery.terminal.tools.asking import confirmed
from orrery.terminal.tools.kubeadm import control_plane, kubelet_files, plan, versions
from orrery.terminal.tools.kubeadm.call import SYSTEM, KubeadmCall, KubeadmFailure
from orrery.userland.options import UsageError

_NOT_HERE = "Not a control plane node."
_ADDONS = {"coredns": ("CoreDNS", DEPLOYMENTS), "kube-proxy": ("kube-proxy", DAEMONSETS)}


async def apply(call: KubeadmCall) -> None:
    call.options.at_most(1)
    call.require_node()
    if not call.options.rest:
        raise KubeadmFailure("missing one or more required arguments. Required arguments: [version]")
    target, api = versions.parsed(call.options.rest[0]), call.client_of(ADMIN_PATH)
    if call.control_plane is None:
        raise KubeadmFailure("this is not a control plane node; upgrade a worker with 'kubeadm upgrade node'")
    document, _ = await call.cluster_configuration(api, "upgrade")
    manifests = control_plane.manifests(call, document, target)
    call.phase = "preflight"
    call.say("[upgrade/preflight] Running preflight checks")
    await _check_skew(call, api, target)
    if not ("yes" in call.options or "force" in call.options or await confirmed(
        call.invocation, "[upgrade] Are you sure you want to proceed? [y/N]:", default=False
    )):
        raise KubeadmFailure("won't proceed; the user didn't answer (Y|y) in order to continue")
    await _pull_images(call, target)
    await control_plane.upgrade(call, api, manifests, target)
    call.phase = "upload-config"
    call.say(f'[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "{SYSTEM}" '
             "Namespace")
    text = yaml.safe_dump({**document, "kubernetesVersion": str(target)}, allow_unicode=True)
    await api.patch(CONFIGMAPS, "kubeadm-config", {"data": {"ClusterConfiguration": text}}, SYSTEM)
    await _upgrade_kubelet_config(call, api)
    await _upgrade_addons(call, api, target)
    call.shell.services.upgraded[call.host.name] = str(target)
    call.say("", f'[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "{target}".', "",
             "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.")


async def node(call: KubeadmCall) -> None:
    """Brings this node to the version that the cluster's configuration names."""
    call.options.at_most(0)
    call.require_node()
    api = call.client_of(KUBECONFIG if call.control_plane is None else ADMIN_PATH)
    document, target = await call.cluster_configuration(api, "upgrade")
    call.phase = "preflight"
    call.say("[upgrade/preflight] Running pre-flight checks")
    if call.control_plane is None:
        call.say(f"[upgrade/preflight] Skipping prepull. {_NOT_HERE}",
                 *(f"[upgrade/{phase}] Skipping phase. {_NOT_HERE}" for phase in ("control-plane", "kubeconfig")))
        await _upgrade_kubelet_config(call, api)
        call.say(*(f"[upgrade/addon] Skipping the addon/{name} phase. {_NOT_HERE}" for name in _ADDONS))
    else:
        manifests = control_plane.manifests(call, document, target)
        await _pull_images(call, target)
        await control_plane.upgrade(call, api, manifests, target)
        await _upgrade_kubelet_config(call, api)
        await _upgrade_addons(call, api, target)
    call.shell.services.upgraded[call.host.name] = str(target)


async def _check_skew(call: KubeadmCall, api: ApiClient, target: KubernetesVersion) -> None:
    kubelets, cluster = await plan.check_health(call, api), await plan.cluster_version(api)
    call.say(
        f'[upgrade/preflight] You have chosen to upgrade the cluster version to "{target}"',
        f"[upgrade/versions] Cluster version: {cluster}", f"[upgrade/versions] kubeadm version: {call.version}",
    )
    fatal, forced = versions.skew_problems(target, cluster, call.version, kubelets.values())
    listed = "".join(f"\t- {problem}\n" for problem in fatal or forced)
    if fatal:
        raise KubeadmFailure(f"the version argument is invalid due to these fatal errors:\n\n{listed}\n"
                             "Please fix the misalignments highlighted above and try upgrading again")
    if forced and "force" not in call.options:
        raise KubeadmFailure(f"the version argument is invalid due to these errors:\n\n{listed}\n"
                             "Can be bypassed if you pass the --force flag")
    if target < cluster:
        raise UsageError(f"a downgrade is not simulated, and Kubernetes does not support it; choose {cluster} or newer")
    if forced:
        call.say(f"[upgrade/preflight] Found {len(forced)} potential version compatibility errors but skipping since "
                 f"the --force flag is set: \n\n{listed}")


async def _pull_images(call: KubeadmCall, target: KubernetesVersion) -> None:
    call.say(
        "[upgrade/preflight] Pulling images required for setting up a Kubernetes cluster",
        "[upgrade/preflight] This might take a minute or two, depending on the speed of your internet connection",
        "[upgrade/preflight] You can also perform this action beforehand using 'kubeadm config images pull'",
    )
    for name in (*versions.COMPONENTS, "kube-proxy"):
        if problem := await versions.pull(call, versions.images(call.config, target)[name], target):
            call.check({"ImagePull": problem})


async def _upgrade_kubelet_config(call: KubeadmCall, api: ApiClient) -> None:
    call.phase = "kubelet-config"
    settings = await kubelet_files.changes(call, api)
    if (old := call.shell.files.text(SETTINGS)) is not None:
        path = call.back_up(f"kubeadm-kubelet-config{call.process.random.below(1 << 32)}", "config.yaml", old)
        call.say(f"[upgrade] Backing up kubelet config file to {path}")
    kubelet_files.write(call, settings)
    call.say("[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!")


async def _upgrade_addons(call: KubeadmCall, api: ApiClient, target: KubernetesVersion) -> None:
    """They wait for the last control plane."""
    call.phase = "addon"
    if behind := [name for name, tag in (await plan.tags(api, "kube-apiserver")).items() if tag != str(target)]:
        call.say(f"[upgrade/addon] Skipping upgrade of addons because control plane instances [{' '.join(behind)}] "
                 "have not been upgraded")
        return
    images = versions.images(call.config, target)
    for name, (title, resource) in _ADDONS.items():
        if name not in images or await api.find(resource, name, SYSTEM) is None:
            call.say(f"[upgrade/addon] Skipping the addon/{name} phase. The addon is disabled.")
            continue
        change = {"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": images[name]}
        await api.patch(resource, name, [change], SYSTEM, type="json")
        call.say(f"[addons] Applied essential addon: {title}")
