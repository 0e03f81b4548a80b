"""kubeadm certs: when the certificates of a control plane expire, and new ones.

A new cluster has the kubeconfigs of its components as files. Its other certificates follow from the configuration, and
are stored when they are renewed. A program uses a new certificate after its next start; etcd reads the one for its
clients for each connection.
"""

from __future__ import annotations

from typing import NamedTuple

from orrery.cluster import pki, pki_files
from orrery.cluster.config import API_PORT
from orrery.cluster.kubeconfig import ADMIN_PATH, KUBECONFIG_PATH, kubeconfig
from orrery.kernel import SECOND, Address, localized
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import VALID_S
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.kubeconfigs import certificate_in
from orrery.machinery.portable import utc_time
from orrery.terminal.command import Invocation
from orrery.terminal.context import InputError, ShellState
from orrery.terminal.tools.kubeadm.call import KubeadmCall
from orrery.userland.options import UsageError

_CA, _ETCD_CA, _PROXY_CA = "ca", "etcd-ca", "front-proxy-ca"
_SIGNERS = {_CA: pki.KUBERNETES_CA, _ETCD_CA: pki.ETCD_CA, _PROXY_CA: pki.FRONT_PROXY_CA}
_DAY_S = 24 * 3600
_RESTART = """
Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so \
that they can use the new certificates.
"""


class _Entry(NamedTuple):
    """A certificate that kubeadm manages. ``subject``: the user in a kubeconfig."""

    name: str
    purpose: str
    authority: str = _CA
    file: str = ""
    subject: x509.CertificateSubject | None = None


def _embedded(name: str, purpose: str, user: str, *groups: str) -> _Entry:
    text = f"certificate embedded in the kubeconfig file for {purpose}"
    return _Entry(name, text, file=f"/etc/kubernetes/{name}", subject=x509.CertificateSubject(user, groups))


_ADMIN = "admin.conf"
_ENTRIES = (
    _embedded(_ADMIN, "the admin to use and for kubeadm itself", "kubernetes-admin", "kubeadm:cluster-admins"),
    _Entry("apiserver", "certificate for serving the Kubernetes API", file="apiserver.crt"),
    _Entry("apiserver-etcd-client", "certificate the apiserver uses to access etcd", _ETCD_CA,
           "apiserver-etcd-client.crt"),
    _Entry("apiserver-kubelet-client", "certificate for the API server to connect to kubelet",
           file="apiserver-kubelet-client.crt"),
    _embedded("controller-manager.conf", "the controller manager to use", "system:kube-controller-manager"),
    _Entry("etcd-healthcheck-client", "certificate for liveness probes to healthcheck etcd", _ETCD_CA,
           "etcd/healthcheck-client.crt"),
    _Entry("etcd-peer", "certificate for etcd nodes to communicate with each other", _ETCD_CA, "etcd/peer.crt"),
    _Entry("etcd-server", "certificate for serving etcd", _ETCD_CA, "etcd/server.crt"),
    _Entry("front-proxy-client", "certificate for the front proxy client", _PROXY_CA, "front-proxy-client.crt"),
    _embedded("scheduler.conf", "the scheduler manager to use", "system:kube-scheduler"),
)
NAMES = tuple(entry.name for entry in _ENTRIES)


async def check_expiration(call: KubeadmCall) -> None:
    call.options.at_most(0)
    _require_control_plane(call)
    _print_expiration(call.shell, call.invocation)


async def renew(call: KubeadmCall) -> None:
    _require_control_plane(call)
    chosen = [entry for entry in _ENTRIES if call.options.rest in (["all"], [entry.name])]
    if not chosen:
        raise UsageError(f"usage: kubeadm certs renew (all | {' | '.join(NAMES)})")
    for entry in chosen:
        _renew(call.shell, entry)
        call.say(f"{entry.purpose} renewed")
    if call.options.rest == ["all"]:
        call.invocation.stdout(_RESTART)
    if chosen[0].name == _ADMIN:
        client = call.host.kernel.hosts[call.config.client.name]
        client.disk.install(KUBECONFIG_PATH, call.host.disk.read(ADMIN_PATH) or b"")
        call.warn(call.shell.translated(localized(
            "-- copied to {host}:{path} for kubectl to use --", host=call.config.client.name, path=KUBECONFIG_PATH,
        )))


def _require_control_plane(call: KubeadmCall) -> None:
    if call.control_plane is None:
        raise InputError(call.shell.translated(localized(
            "this host is not a control-plane node; run ssh {host} first", host=call.config.control_planes[0].name,
        )))


# -- expiry


def _print_expiration(shell: ShellState, invocation: Invocation) -> None:
    now_s, epoch_s = shell.host.wall_ns() // SECOND, shell.services.kernel.epoch_s
    certificates = [_row(shell, entry, now_s) for entry in _ENTRIES]
    authorities = [(name, *_times(epoch_s + VALID_S, now_s), "no") for name in _SIGNERS]
    titles = ("EXPIRES", "RESIDUAL TIME")
    invocation.stdout(_table((("CERTIFICATE", *titles, "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"), *certificates)))
    invocation.stdout("\n" + _table((("CERTIFICATE AUTHORITY", *titles, "EXTERNALLY MANAGED"), *authorities)))


def _row(shell: ShellState, entry: _Entry, now_s: int) -> tuple[str, ...]:
    if entry.subject is None:
        text = shell.files.text(f"{pki.DIRECTORY}/{entry.file}") or ""
    else:
        text = certificate_in(shell.host.disk.read(entry.file))
    if (found := readable(text)) is None:
        return f"!MISSING! {entry.name}", "", "", "", ""
    return entry.name, *_times(found.not_after_s, now_s), entry.authority, "no"


def _times(expires_s: int, now_s: int) -> tuple[str, str]:
    """The instant, and the rest in the largest unit."""
    left_s = expires_s - now_s
    units = ((365 * _DAY_S, "y"), (_DAY_S, "d"), (3600, "h"), (60, "m"), (1, "s"))
    left = next((f"{left_s // size}{unit}" for size, unit in units if left_s >= size), "0s")
    return f"{utc_time(expires_s):%b %d, %Y %H:%M} UTC", left if left_s >= 0 else "<invalid>"


def _table(rows: tuple[tuple[str, ...], ...]) -> str:
    widths = [max(map(len, column)) + 3 for column in zip(*rows, strict=True)]
    return "".join("".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)) + "\n" for row in rows)


# -- renewal


def renew_one(call: KubeadmCall, name: str) -> None:
    """Only on this host."""
    _renew(call.shell, _ENTRIES[NAMES.index(name)])


def _renew(shell: ShellState, entry: _Entry) -> None:
    services, host = shell.services, shell.host
    kernel, config, now_s = services.kernel, services.config, host.wall_ns() // SECOND
    if entry.subject is None:
        host.disk.install(f"{pki.DIRECTORY}/{entry.file}", pki_files.issue(config, host, entry.file, now_s).encode())
        return
    server = None if entry.name == _ADMIN else Address(host.name, API_PORT)
    host.disk.install(entry.file, kubeconfig(kernel, config, entry.subject, server, now_s=now_s))
