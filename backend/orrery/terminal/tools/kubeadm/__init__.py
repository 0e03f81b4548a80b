"""kubeadm. Like the real one it only writes files and objects, and restarts the kubelet; the node does the rest.

call           what all commands share: the host's files, the API, preflight checks
versions       version, config images, and the rules for version skew
plan           upgrade plan; `upgrade` has upgrade apply and upgrade node
control_plane  replaces the manifests of a control plane, one at a time
kubelet_files  the kubelet's configuration, from the cluster's ConfigMap
join, reset    a worker enters the cluster; a node leaves it
tokens, certs  bootstrap tokens; expiry and renewal of certificates
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.kernel import DiskFull, RpcError
from orrery.machinery.wire import StatusError
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.tools.kubeadm import certs, join, plan, reset, tokens, upgrade, versions
from orrery.terminal.tools.kubeadm.call import KubeadmCall, KubeadmFailure
from orrery.userland.options import OptionSyntax, UsageError

_CHECKS = "--ignore-preflight-errors="
_NODE = f"{_CHECKS} --kubeconfig= --certificate-renewal[=] --etcd-upgrade[=]"
_COMMANDS: dict[str, tuple[str, Callable[[KubeadmCall], Awaitable[None]]]] = {
    "certs check-expiration": ("", certs.check_expiration),
    "certs renew": ("", certs.renew),
    "config images list": ("--kubernetes-version=", versions.list_images),
    "config images pull": ("--kubernetes-version=", versions.pull_images),
    "join": (
        f"--token= --discovery-token= --tls-bootstrap-token= --discovery-token-ca-cert-hash= {_CHECKS} --node-name= "
        "--discovery-token-unsafe-skip-ca-verification[=] --cri-socket= --control-plane --certificate-key= -v|--v=",
        join.join,
    ),
    "reset": (f"-f|--force --cri-socket= --cleanup-tmp-dir {_CHECKS}", reset.reset),
    "token create": ("--ttl= --print-join-command --description= --usages= --groups=", tokens.create),
    "token delete": ("", tokens.delete),
    "token generate": ("", tokens.generate),
    "token list": ("", tokens.list_all),
    "upgrade apply": (f"-y|--yes -f|--force {_NODE}", upgrade.apply),
    "upgrade node": (_NODE, upgrade.node),
    "upgrade plan": (f"{_CHECKS} --kubeconfig=", plan.plan),
    "version": ("-o|--output=", versions.version),
}
_VERBOSITY = "-v|--v="
_LOG_FORMAT = "--add-dir-header[=] --log-file-max-size= --one-output[=] --skip-headers[=] --skip-log-headers[=]"
VERBS = {
    name: OptionSyntax(
        options, harmless=_LOG_FORMAT, diagnostics=f"--log-file= {'' if _VERBOSITY in options else _VERBOSITY}"
    )
    for name, (options, _) in _COMMANDS.items()
}
_TRAILER = "To see the stack trace of this error execute with --v=5 or higher"


async def kubeadm(shell: ShellState, invocation: Invocation) -> int:
    words = list(invocation.arguments)
    if words and words[0].startswith(("-v", "--v")):
        words = OptionSyntax(_VERBOSITY, mixed=False).read(["kubeadm", *words]).rest
    before = invocation.arguments[:-len(words)]
    name = next((name for name in VERBS if words[:len(name.split())] == name.split()), None)
    if name is None:
        given = " ".join(["kubeadm", *words[:2]])
        raise UsageError(f"'{given}' is unknown or not simulated; supported: {', '.join(VERBS)}")
    call = KubeadmCall(shell, invocation, VERBS[name].read(["kubeadm", *before, *words[len(name.split()):]]))
    call.options.report_diagnostics(invocation.stderr)
    try:
        await _COMMANDS[name][1](call)
    except (KubeadmFailure, StatusError, RpcError, DiskFull) as error:
        problem = "no space left on device" if isinstance(error, DiskFull) else error
        phase = f"error execution phase {call.phase}: " if call.phase else ""
        invocation.stderr(f"error: {phase}{problem}\n{_TRAILER}\n")
        return 1
    finally:
        call.close()
    return 0


def complete(shell: ShellState, words: list[str], current: str) -> list[str]:
    """What may come after these words."""
    if current.startswith("-"):
        return next((each.completions(current) for name, each in VERBS.items() if " ".join(words).startswith(name)), [])
    names = [name.split() for name in (*VERBS, *(f"certs renew {each}" for each in ("all", *certs.NAMES)))]
    following = (name[len(words)] for name in names if name[:len(words)] == words and len(name) > len(words))
    return [word for word in dict.fromkeys(following) if word.startswith(current)]
