"""kubeadm reset: a node forgets the cluster. Its Node object stays until somebody deletes it."""

from __future__ import annotations

from dataclasses import replace

from orrery.cluster import pki, pki_files
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.kernel import RpcError
from orrery.node.containerd.host_root import CONFIGURATION, MANIFESTS
from orrery.node.csi import KUBELET
from orrery.terminal.tools.asking import confirmed
from orrery.terminal.tools.kubeadm.call import TEMPORARY, KubeadmCall, KubeadmFailure
from orrery.terminal.tools.systemctl import stop_unit

_KUBECONFIGS = [
    f"{CONFIGURATION}/{name}.conf"
    for name in ("admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler")
]
_LEFT = """
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
"""


async def reset(call: KubeadmCall) -> None:
    call.options.at_most(0)
    call.require_node()
    if "force" not in call.options:
        call.warn("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.")
        if not await confirmed(call.invocation, "[reset] Are you sure you want to proceed? [y/N]:", default=False):
            raise KubeadmFailure("aborted reset operation")
    call.say("[preflight] Running pre-flight checks")
    if "etcd" in call.host.processes:
        await _leave_etcd(call)
    call.say("[reset] Stopping the kubelet service", f'[reset] Unmounting mounted directories in "{KUBELET}"')
    stop_unit(call.shell, call.host.processes["kubelet"])
    await _remove_containers(call)
    if "etcd" in call.host.processes:
        _empty(call, DATA_DIRECTORY)
        call.say(f"[reset] Deleted contents of the etcd data directory: {DATA_DIRECTORY}")
    folders = [MANIFESTS, KUBELET, pki.DIRECTORY, *[TEMPORARY] * ("cleanup-tmp-dir" in call.options)]
    call.say(f"[reset] Deleting contents of directories: [{' '.join(folders)}]",
             f"[reset] Deleting files: [{' '.join(_KUBECONFIGS)}]")
    for path in _KUBECONFIGS:
        call.host.disk.delete(path)
    pki_files.remove_all(call.host)
    for folder in folders:
        _empty(call, folder)
    call.shell.services.upgraded.pop(call.host.name, None)
    call.say(_LEFT)


async def _leave_etcd(call: KubeadmCall) -> None:
    """The last member stays."""
    etcdctl, printed = call.shell.commands["etcdctl"].run, list[str]()
    assert etcdctl is not None

    async def ask(*words: str) -> bool:
        quiet = replace(call.invocation, arguments=words, stdout=printed.append, stderr=printed.append, stdin=None)
        return await etcdctl(replace(call.shell, variables={}), quiet) == 0

    is_done = await ask("member", "list")
    members = [line.split(", ") for line in "".join(printed).splitlines()]
    own = [member[0] for member in members if member[2:3] == [call.host.name]]
    if is_done and own and len(members) > 1:
        is_done = await ask("member", "remove", own[0])
    if not is_done:
        call.warn("[reset] Failed to remove etcd member, please manually remove this etcd member using etcdctl")


async def _remove_containers(call: KubeadmCall) -> None:
    try:
        for sandbox in await call.ask_runtime("ListPodSandbox"):
            await call.ask_runtime("RemovePodSandbox", sandbox_id=sandbox.id)
    except RpcError as error:
        call.warn(f"[reset] Failed to remove containers: {error}")
    for component in call.shell.services.pods.nodes[call.host.name].machine.components.values():
        component.assign(None)


def _empty(call: KubeadmCall, folder: str) -> None:
    files = call.shell.files.system
    for path in call.host.disk.list(f"{folder}/"):
        call.host.disk.delete(path)
    for path in list(files.walk(folder, top_first=False)) if files.is_folder(folder) else ():
        if path != folder and files.exists(path) and (problem := files.remove(path)):
            call.warn(f"[reset] Failed to delete {path}: {problem}")
    if not files.is_folder(folder) and (problem := files.make_folder(folder)):
        call.warn(f"[reset] Failed to keep the empty directory {folder}: {problem}")
