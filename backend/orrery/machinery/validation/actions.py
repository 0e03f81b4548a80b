"""Checks of probes and hooks."""

from __future__ import annotations

from orrery.machinery.objects import Object
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, not_supported, required
from orrery.machinery.validation.operating_systems import stop_signal
from orrery.machinery.wire import StatusCause

PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
SCHEMES = ("HTTP", "HTTPS")
_GRPC_MODES, _HTTP_PROTOCOLS = ("Plaintext", "TLS"), ("HTTP1", "HTTP2")
_HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc", "sleep")
_NUMBERS = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")


def probes_and_hooks(container: Object, path: str, spec: Object) -> list[StatusCause]:
    """Those of a container that may have them; ``spec`` is its Pod's."""
    causes, lifecycle = list[StatusCause](), container.get("lifecycle") or {}
    for hook in ("postStart", "preStop"):
        if lifecycle.get(hook) is not None:
            grace_s = spec.get("terminationGracePeriodSeconds")
            causes += _handler(lifecycle[hook], f"{path}.lifecycle.{hook}", grace_s)
    if lifecycle.get("stopSignal") is not None:
        system = str((spec.get("os") or {}).get("name") or "")
        causes += stop_signal(lifecycle["stopSignal"], f"{path}.lifecycle.stopSignal", system)
    for kind in PROBES:
        if container.get(kind) is not None:
            causes += _probe(container[kind], f"{path}.{kind}", kind)
    return causes


def _probe(probe: Object, path: str, kind: str) -> list[StatusCause]:
    causes = _handler(probe, path, None)
    for field in _NUMBERS:
        causes += names.at_least(f"{path}.{field}", probe.get(field))
    grace_s = probe.get("terminationGracePeriodSeconds")
    if grace_s is not None and grace_s <= 0:
        causes.append(invalid(f"{path}.terminationGracePeriodSeconds", grace_s, "must be greater than 0"))
    if kind == "readinessProbe":
        if grace_s is not None:
            detail = "must not be set for readinessProbes"
            causes.append(invalid(f"{path}.terminationGracePeriodSeconds", grace_s, detail))
    elif probe.get("successThreshold", 1) != 1:
        causes.append(invalid(f"{path}.successThreshold", probe["successThreshold"], "must be 1"))
    return causes


def _handler(handler: Object, path: str, grace_s: int | None) -> list[StatusCause]:
    chosen = [kind for kind in _HANDLERS if handler.get(kind) is not None]
    if not chosen:
        return [required(path, "must specify a handler type")]
    causes = [forbidden(f"{path}.{kind}", "may not specify more than 1 handler type") for kind in chosen[1:]]
    kind, action = chosen[0], handler[chosen[0]]
    where = f"{path}.{kind}"
    if kind == "exec":
        return causes if action.get("command") else [*causes, required(f"{where}.command")]
    if kind == "sleep":
        seconds = int(action.get("seconds") or 0)
        if grace_s is not None and not 0 <= seconds <= grace_s:
            detail = f"must be non-negative and less than terminationGracePeriodSeconds ({grace_s})"
            causes.append(invalid(where, seconds, detail))
        return causes
    if kind == "httpGet":
        return causes + _http(action, where)
    causes += port(action.get("port", 0), f"{where}.port")
    if action.get("mode") not in (None, *_GRPC_MODES):
        causes.append(not_supported(f"{where}.mode", action["mode"], _GRPC_MODES))
    return causes


def _http(action: Object, path: str) -> list[StatusCause]:
    causes = [] if action.get("path") else [required(f"{path}.path")]
    causes += port(action.get("port", 0), f"{path}.port")
    scheme, protocol = action.get("scheme") or "", action.get("protocol")
    if scheme not in SCHEMES:
        causes.append(not_supported(f"{path}.scheme", scheme, SCHEMES))
    for header in action.get("httpHeaders") or ():
        causes += by_rule(f"{path}.httpHeaders", str(header.get("name") or ""), names.header)
    if protocol not in (None, *_HTTP_PROTOCOLS):
        causes.append(not_supported(f"{path}.protocol", protocol, _HTTP_PROTOCOLS))
    elif protocol == "HTTP2" and scheme != "HTTP":
        causes.append(invalid(f"{path}.protocol", protocol, "is only supported with HTTP (H2C)"))
    elif protocol == "HTTP2" and action.get("host"):
        causes.append(invalid(f"{path}.host", action["host"], 'must be empty when `protocol` is "HTTP2"'))
    return causes


def port(value: int | str, field: str) -> list[StatusCause]:
    """A port by its number or its name."""
    if isinstance(value, str):
        return by_rule(field, value, names.port_name)
    return [invalid(field, value, problem) for problem in names.port_number(value)]
