"""minikube: the commands with which tutorials find their cluster. They answer for this one."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import orjson

from orrery.images.addons.manifests import METRICS_SERVER_URL
from orrery.kernel import LocalizedText, localized
from orrery.machinery.objects import dig
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.kubectl import kubectl
from orrery.terminal.kubectl.tabwriter import table_writer
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

_IP = OptionSyntax("-n|--node=", harmless="-p|--profile=")
_SERVICE = OptionSyntax("--url --https --all -n|--namespace=", harmless="-p|--profile=")
_ADDONS = {
    "metrics-server": METRICS_SERVER_URL,
    "ingress": "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml",
}
_OWN_ADDRESS = '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--publish-service="}]'
_RUNNING = localized("this cluster is already running; to see it, run kubectl get nodes")
_INSTEAD: dict[str, LocalizedText] = {
    "start": _RUNNING, "status": _RUNNING,
    "dashboard": localized("open the Objects view"),
    "ssh": localized("use ssh with a node's name"),
    "tunnel": localized("use minikube service NAME, or add cloud: {} to the cluster's configuration"),
}
_KNOWN = localized(
    "the supported commands are ip, service and addons (list, enable, disable); the available add-ons are "
    "metrics-server and ingress",
)


async def minikube(shell: ShellState, invocation: Invocation) -> int:
    words = invocation.arguments
    if words[:1] == ("service",):
        return await _service(shell, invocation, _SERVICE.read(("minikube", *words[1:])))
    if words[:1] == ("ip",):
        given = _IP.read(("minikube", *words[1:]))
        given.at_most(0)
        if (node := given.last("node") or _node(shell)) not in shell.services.pods.nodes:
            raise UsageError(f"Could not find node {node}")
        invocation.stdout(f"{shell.services.kernel.hosts[node].ip}\n")
        return 0
    match words:
        case "addons", "list":
            return await _list(invocation)
        case "addons", "enable", addon if addon in _ADDONS:
            return await _enable(shell, invocation, addon)
        case "addons", "disable", addon if addon in _ADDONS:
            arguments = ("delete", "--ignore-not-found", "-f", _ADDONS[addon])
            if not (code := await kubectl(replace(invocation, arguments=arguments, stdout=len))):
                invocation.stdout(f"The '{addon}' addon is disabled\n")
            return code
    invocation.stderr(shell.translated(localized(
        "{command} is not simulated: {instead}\n",
        command=" ".join(("minikube", *words[:3])), instead=_INSTEAD.get("".join(words[:1]), _KNOWN),
    )))
    return 0 if words[:1] == ("start",) else 1  # what follows "minikube start &&" can run


def _node(shell: ShellState) -> str:
    """The one that stands for minikube's only node."""
    nodes = shell.services.pods.nodes
    if not nodes:
        raise UsageError("this cluster has no nodes")
    return next((name for name, node in nodes.items() if node.host.role == "worker"), next(iter(nodes)))


async def _service(shell: ShellState, invocation: Invocation, given: ParsedOptions) -> int:
    is_list = given.rest == ["list"]
    if not given.rest and "all" not in given:
        raise UsageError("You must specify service name(s) or --all")
    scope = ["-A"] if is_list and "namespace" not in given else ["-n", given.last("namespace", "default")]
    printed = list[str]()
    arguments = ("get", "services", *scope, "-o", "json", *(() if is_list else given.rest))
    if code := await kubectl(replace(invocation, arguments=arguments, stdout=printed.append)):
        return code
    found = orjson.loads("".join(printed))
    services = found.get("items", [found])
    begin = f"{'https' if 'https' in given else 'http'}://{shell.services.kernel.hosts[_node(shell)].ip}"
    rows = [row for each in services for row in _rows(each, begin)]
    if "url" in given and not is_list:
        invocation.stdout("".join(f"{url}\n" for *_, url in rows if url))
    else:
        shown = [("NAMESPACE", "NAME", "TARGET PORT", "URL"), *((*row, url or "No node port") for *row, url in rows)]
        table = table_writer()
        table.write("".join("\t".join(row) + "\n" for row in shown))
        invocation.stdout(table.flush())
    if is_list:
        return 0
    without = [f"{namespace}/{name}" for namespace, name, _, url in rows if not url]
    invocation.stderr("".join(f"service {name} has no node port\n" for name in without))
    if "url" not in given and (url := next((url for *_, url in rows if url), "")):
        invocation.stderr(shell.translated(localized(
            "-- your browser cannot reach the simulated cluster; use curl {url} --\n", url=url,
        )))
    return 0


def _rows(service: Any, begin: str) -> list[tuple[str, str, str, str]]:
    namespace, name = service["metadata"]["namespace"], service["metadata"]["name"]
    ports = [each for each in dig(service, "spec", "ports", default=()) if each.get("nodePort")]
    return [
        (namespace, name, f"{each.get('name', '')}/{each['port']}".lstrip("/"), f"{begin}:{each['nodePort']}")
        for each in ports
    ] or [(namespace, name, "", "")]


async def _list(invocation: Invocation) -> int:
    printed, table = list[str](), table_writer()
    arguments = ("get", "deployments", "-A", "-o", "name")
    if code := await kubectl(replace(invocation, arguments=arguments, stdout=printed.append)):
        return code
    found = [each.partition("/")[2] for each in "".join(printed).split()]
    table.write("ADDON NAME\tSTATUS\n")
    for addon, deployment in (("ingress", "ingress-nginx-controller"), ("metrics-server", "metrics-server")):
        table.write(f"{addon}\t{'enabled' if deployment in found else 'disabled'}\n")
    invocation.stdout(table.flush())
    return 0


async def _enable(shell: ShellState, invocation: Invocation, addon: str) -> int:
    """As in minikube, the ingress controller is the default, and answers at the ports 80 and 443 of `minikube ip`."""
    commands: list[tuple[str, ...]] = [("apply", "-f", _ADDONS[addon])]
    if addon == "ingress":
        ports = [{"containerPort": port, "hostPort": port} for port in (80, 443)]
        pod = {
            "nodeSelector": {"kubernetes.io/hostname": _node(shell)},
            "containers": [{"name": "controller", "ports": ports}],
        }
        patch = orjson.dumps({"spec": {"template": {"spec": pod}}}).decode()
        controller = ("-n", "ingress-nginx", "deployment/ingress-nginx-controller")
        commands += [
            ("annotate", "--overwrite", "ingressclass/nginx", "ingressclass.kubernetes.io/is-default-class=true"),
            ("patch", *controller, "--type=json", "-p", _OWN_ADDRESS),
            ("patch", *controller, "-p", patch), ("rollout", "status", *controller, "--timeout=6m"),
        ]
    for arguments in commands:
        if code := await kubectl(replace(invocation, arguments=arguments, stdout=len)):
            return code
    invocation.stdout(f"The '{addon}' addon is enabled\n")
    return 0
