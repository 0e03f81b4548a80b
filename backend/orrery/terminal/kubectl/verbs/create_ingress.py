"""``kubectl create ingress``: rules of the form ``host/path=service:port[,tls[=secret]]``."""

from __future__ import annotations

import re

from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document
from orrery.machinery.resources import INGRESSES
from orrery.terminal.kubectl.errors import Failure
from orrery.terminal.kubectl.verb import Kubectl

_SERVICE = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9-]+"
_RULE = re.compile(rf"[^/=,]*/[^=]*={_SERVICE}(,tls(=[^,=]*)?)?")


def ingress(kubectl: Kubectl, name: str) -> Document:
    """The Ingress that the flags describe. Failure."""
    flags = kubectl.flags
    rules, default = list(flags["rule"]), flags["default-backend"]
    if not rules and not default:
        raise Failure(
            "error: not enough information provided: every ingress has to either specify a default-backend (which "
            "catches all traffic) or a list of rules (which catch specific paths)"
        )
    for rule in rules:
        if _RULE.fullmatch(rule) is None:
            raise Failure(
                f"error: rule {rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
            )
    if default and re.fullmatch(_SERVICE, default) is None:
        raise Failure("error: default-backend should be in format servicename:serviceport")
    metadata: Document = {"name": name}
    if flags["annotation"]:
        metadata["annotations"] = dict(_annotation(text) for text in flags["annotation"])
    spec: Document = {}
    if default:
        spec["defaultBackend"] = _backend(default)
    if flags["class"]:
        spec["ingressClassName"] = flags["class"]
    if rules:
        spec["rules"] = _rules(rules)
    tls = _tls(rules)
    if tls:
        spec["tls"] = tls
    return {
        "apiVersion": INGRESSES.api_version, "kind": "Ingress", "metadata": metadata, "spec": spec,
        "status": {"loadBalancer": {}},
    }


def _annotation(text: str) -> tuple[str, str]:
    key, equals, value = text.partition("=")
    if not key or not equals:
        raise Failure(f"error: annotation {text} is invalid and should be in format key=[value]")
    return key, value


def _backend(text: str) -> Document:
    name, _, port = text.partition(":")
    return {"service": {"name": name, "port": {"number": int(port)} if is_decimal(port) else {"name": port}}}


def _rules(rules: list[str]) -> list[Document]:
    """One rule for each host, with all its paths. A path that ends with ``*`` is a prefix."""
    by_host: dict[str, list[Document]] = {}
    for rule in rules:
        host, _, rest = rule.partition(",")[0].partition("/")
        path, _, service = rest.partition("=")
        kind = "Prefix" if path.endswith("*") else "Exact"
        entry = {"backend": _backend(service), "path": f"/{path.removesuffix('*')}", "pathType": kind}
        by_host.setdefault(host, []).append(entry)
    return [{**({"host": host} if host else {}), "http": {"paths": paths}} for host, paths in by_host.items()]


def _tls(rules: list[str]) -> list[Document]:
    by_secret: dict[str, list[str]] = {}
    for rule in rules:
        target, comma, option = rule.partition(",")
        if comma:
            hosts, host = by_secret.setdefault(option.partition("=")[2], []), target.partition("/")[0]
            if host and host not in hosts:
                hosts.append(host)
    return [
        {**({"hosts": hosts} if hosts else {}), **({"secretName": secret} if secret else {})}
        for secret, hosts in by_secret.items()
    ]
