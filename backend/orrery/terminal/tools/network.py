"""The network of a host for the session's tools, and the command `dropped`."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from orrery.images.addons import published
from orrery.kernel import SECOND, Host, localized
from orrery.machinery.portable import utc_time
from orrery.node.policies.explaining import explain
from orrery.node.proxy.rules import is_in
from orrery.node.traffic.access import NetworkAccess
from orrery.node.traffic.names import written_address
from orrery.node.traffic.websites import addresses_of_site
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.downloads import DownloadLink, download
from orrery.terminal.host_processes import container_sockets
from orrery.terminal.public_files import is_public, redirect_of
from orrery.userland.http_client import HttpAnswer, HttpTarget, parse
from orrery.userland.options import OptionSyntax
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Unresolved
from orrery.userland.shell.context import Write


def host_network(shell: ShellState, host: Host, downloads: DownloadLink | None) -> NetworkAccess:
    """Each request of curl or wget begins a flow."""
    services = shell.services

    async def from_internet(execution: Execution, wanted: HttpTarget) -> HttpAnswer | None:
        """A file, as opposed to a front page, or to a name that the person means to be in the cluster."""
        url, is_known = wanted.shown, bool(addresses_of_site(wanted.host))
        is_file = wanted.method == "GET" and wanted.path != "/" and (is_known or wanted.url.scheme == "https")
        is_local = wanted.address or written_address(host, wanted.host) or _is_host(host, wanted.host)
        if not is_file or is_local or not is_public(url) or (downloads is None and published(url) is None):
            return None
        if published(url) is None and (moved := redirect_of(url)):
            return HttpAnswer(301 if wanted.host == "k8s.io" else 302, f"Redirecting to {moved}\n", location=moved)
        status, text = await download(downloads, url, execution.stderr)
        if not status:
            raise Unresolved(wanted.host)
        return HttpAnswer(status, text)

    async def start(words: Sequence[str], err: Write, command: Command) -> int:
        process = services.shell_on(host.name)
        if words[0] in ("curl", "wget"):
            if host.name not in services.pods.nodes and any(_is_service(shell, host, word) for word in words[1:]):
                err(shell.translated(localized(
                    "-- {host} does not run kube-proxy, so it has no rules for Service addresses; try ssh {node} --",
                    host=host.name, node=next(iter(services.pods.nodes), ""),
                )) + "\n")
            process.start_flow(kind="request", title=" ".join(words)[:120], subject=words[-1].rpartition(" ")[2][:80])
        return await command(Execution(process, (), len, err, host.ip))

    pid = partial(services.journal.pid, host.name)
    return NetworkAccess(
        services.pods, host, host.ip, start, partial(container_sockets, services, host), pid, from_internet
    )


def _is_host(host: Host, name: str) -> bool:
    return any(name in names for names in host.kernel.network.names().values())


async def dropped(shell: ShellState, invocation: Invocation) -> int:
    """Lists the last connections that NetworkPolicies refused, with the reason."""
    wanted, found = OptionSyntax().read(("dropped", *invocation.arguments)).rest, False
    if shell.services.config.network_plugin != "kindnet":
        invocation.stderr(shell.translated(localized(
            "The network plugin {plugin} does not enforce NetworkPolicies", plugin=shell.services.config.network_plugin,
        )) + "\n")
        return 1
    for time_ns, node, decision in shell.services.pods.dropped:
        names = [name for end in (decision.pod, decision.other) for name in (end, end.partition("/")[2])]
        if not wanted or any(name.startswith(word) for name in names for word in wanted):
            when, found = utc_time(time_ns // SECOND), True
            invocation.stdout(f"{when:%H:%M:%S} {node} {decision.ends}: {shell.translated(explain(decision))}\n")
    if not found:
        text = shell.translated(localized("No dropped connections have been recorded"))
        invocation.stderr(f"{text}: {' '.join(wanted)}\n" if wanted else f"{text}\n")
    return int(bool(wanted) and not found)


def _is_service(shell: ShellState, host: Host, url: str) -> bool:
    """Whether a URL has a Service's address, and this host has no route to it."""
    try:
        ip, services = parse(url).hostname or "", shell.services
        is_service = any(is_in(ip, subnet) for subnet in services.config.service_subnets.split(","))
        return is_service and services.pods.gateway(ip, host) is None
    except ValueError:
        return False
