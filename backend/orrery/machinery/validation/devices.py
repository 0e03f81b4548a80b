"""Checks of device requests and selectors, which the kinds of ``resource.k8s.io`` share."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import TYPE_CHECKING, Any

import orjson

from orrery.machinery.objects import Object
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import (
    by_rule,
    duplicate,
    forbidden,
    invalid,
    named,
    not_supported,
    required,
    too_long,
    too_many,
)
from orrery.machinery.validation.placement import node_selector
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.resource_claims import MAX_ALTERNATIVES

if TYPE_CHECKING:
    from orrery.machinery.cel.types import CelType

Check = Callable[[Any, str], list[StatusCause]]

_MAX = 32  # requests, selectors, constraints, configurations
_EXPRESSION_LONGEST = 10 * 1024
_DRIVER_LONGEST, _ATTRIBUTE_LONGEST, _IDENTIFIER_LONGEST = 63, 64, 32
_POOL_LONGEST = 253
_COST_LIMIT = 1_000_000
_MAX_TOLERATIONS, _MAX_CONDITIONS = 16, 4
_UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_OTHER_UUID = re.compile(rf"(urn:uuid:)?{_UUID.pattern}|\{{{_UUID.pattern}\}}|[0-9a-f]{{32}}", re.IGNORECASE)
_PREPARE, _UNPREPARE = "NodePrepareResources", "NodeUnprepareResources"
TAINT_EFFECTS = ("NoExecute", "NoSchedule", "None")
_MODES = ("All", "ExactCount")
_ONE_ATTRIBUTE = (
    'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
)
_ONE_KIND = "exactly one of `exactly` or `firstAvailable` is required"
_UNUSED = "must be referenced by at least one matchAttribute or distinctAttribute constraint targeting this request"
_REFERENCE = "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"


def each(items: Sequence[Any] | None, path: str, most: int, check: Check, key: str = "") -> list[StatusCause]:
    """Checks a list's length and items; ``key`` is the field that must be unique, if any."""
    items = items or ()
    if len(items) > most:
        return [too_many(path, len(items), most)]
    causes = [cause for index, item in enumerate(items) for cause in check(item, f"{path}[{index}]")]
    return causes + (repeated([item.get(key) for item in items], path) if key else [])


def repeated(values: Sequence[Any], path: str) -> list[StatusCause]:
    """Values that a list has had before."""
    return [duplicate(f"{path}[{index}]", value) for index, value in enumerate(values) if value in values[:index]]


def claim_spec(spec: Object, path: str) -> list[StatusCause]:
    """The spec of a ResourceClaim or of its template."""
    devices, path = spec.get("devices") or {}, f"{path}.devices"
    requests, known = devices.get("requests") or (), _request_names(spec)

    def constraint(one: Object, at: str) -> list[StatusCause]:
        causes = _references(one, at, known)
        for field in ("matchAttribute", "distinctAttribute"):
            if one.get(field) is not None:
                return causes + full_name(one[field], f"{at}.{field}")
        return [*causes, required(at, _ONE_ATTRIBUTE)]

    def configuration(one: Object, at: str) -> list[StatusCause]:
        return _references(one, at, known) + device_configuration(one, at)

    causes = each(requests, f"{path}.requests", _MAX, _request, key="name")
    for index, request in enumerate(requests):
        causes += _derived(request, f"{path}.requests[{index}]", devices.get("constraints") or ())
    causes += each(devices.get("constraints"), f"{path}.constraints", _MAX, constraint)
    return causes + each(devices.get("config"), f"{path}.config", _MAX, configuration)


def allocation(given: Object, path: str, spec: Object) -> list[StatusCause]:
    """The devices that were chosen for a claim with this spec."""
    devices, known = given.get("devices") or {}, _request_names(spec)

    def result(one: Object, at: str) -> list[StatusCause]:
        causes = _reference(one.get("request") or "", f"{at}.request", known)
        causes += driver(one.get("driver") or "", f"{at}.driver") + pool_name(one.get("pool") or "", f"{at}.pool")
        causes += by_rule(f"{at}.device", one.get("device") or "", names.label) + binding_conditions(one, at)
        return causes + _tolerations(one, at) + share_id(one, at) + skipped_operations(one, at)

    def configuration(one: Object, at: str) -> list[StatusCause]:
        causes = choice(one.get("source") or "", ("FromClaim", "FromClass"), f"{at}.source")
        return causes + _references(one, at, known) + device_configuration(one, at)

    causes = each(devices.get("results"), f"{path}.devices.results", _MAX, result)
    causes += each(devices.get("config"), f"{path}.devices.config", 2 * _MAX, configuration)
    nodes = given.get("nodeSelector")
    return causes if nodes is None else causes + node_selector(nodes, f"{path}.nodeSelector")


def _request_names(spec: Object) -> list[Any]:
    """The names of a claim's requests and of their alternatives."""
    requests = (spec.get("devices") or {}).get("requests") or ()
    return [request.get("name") for request in requests] + [
        f"{request.get('name')}/{inner.get('name')}"
        for request in requests
        for inner in request.get("firstAvailable") or ()
    ]


def _references(one: Object, path: str, known: Sequence[Any]) -> list[StatusCause]:
    listed, path = one.get("requests") or (), f"{path}.requests"
    return each(listed, path, _MAX, lambda name, at: _reference(name, at, known)) + repeated(listed, path)


def _reference(name: str, path: str, known: Sequence[Any]) -> list[StatusCause]:
    parts = name.split("/") if name.count("/") < 2 else ()
    causes = [cause for part in parts for cause in by_rule(path, part, names.label)]
    return causes if name in known else [*causes, invalid(path, name, _REFERENCE)]


def _request(request: Object, path: str) -> list[StatusCause]:
    causes = _name(request, path)
    exactly, alternatives = request.get("exactly"), request.get("firstAvailable")
    if exactly is not None and alternatives:
        return [*causes, invalid(path, None, f"{_ONE_KIND}, but multiple fields are set")]
    if exactly is not None:
        return causes + _exact(exactly, f"{path}.exactly")
    if not alternatives:
        return [*causes, required(path, _ONE_KIND)]

    def alternative(one: Object, at: str) -> list[StatusCause]:
        return _name(one, at) + _exact(one, at)

    return causes + each(alternatives, f"{path}.firstAvailable", MAX_ALTERNATIVES, alternative, key="name")


def _derived(request: Object, path: str, constraints: Sequence[Object]) -> list[StatusCause]:
    """Attributes that a request computes; a constraint on that request must use each."""
    name, causes = request.get("name"), list[StatusCause]()
    parts = [(request.get("exactly") or {}, f"{path}.exactly", name)] + [
        (one, f"{path}.firstAvailable[{index}]", f"{name}/{one.get('name')}")
        for index, one in enumerate(request.get("firstAvailable") or ())
    ]
    for part, where, whole_name in parts:
        listed = part.get("derivedAttributes") or ()
        used = [
            one.get("matchAttribute", one.get("distinctAttribute")) for one in constraints
            if any(target in (name, whole_name) for target in one.get("requests") or (name,))
        ]
        for index, attribute in enumerate(listed):
            at, own = f"{where}.derivedAttributes[{index}]", attribute.get("name")
            causes += [invalid(f"{at}.name", own, _UNUSED)] if own and own not in used else []
            causes += _expression(attribute, at, decides=False)
        causes += repeated([attribute.get("name") for attribute in listed], f"{where}.derivedAttributes")
    return causes


def _name(request: Object, path: str) -> list[StatusCause]:
    return by_rule(f"{path}.name", request.get("name") or "", names.label)


def _exact(request: Object, path: str) -> list[StatusCause]:
    chosen = request.get("deviceClassName") or ""
    causes = named(f"{path}.deviceClassName", chosen, names.subdomain)
    causes += selectors(request.get("selectors"), f"{path}.selectors")
    mode, count = request.get("allocationMode"), request.get("count") or 0
    if mode not in _MODES:
        causes.append(not_supported(f"{path}.allocationMode", mode, _MODES))
    elif mode == "All" and count:
        causes.append(invalid(f"{path}.count", count, "must not be specified when allocationMode is 'All'"))
    elif mode == "ExactCount" and count <= 0:
        causes.append(invalid(f"{path}.count", count, "must be greater than zero"))
    return causes + _tolerations(request, path)


def _tolerations(given: Object, path: str) -> list[StatusCause]:
    return each(given.get("tolerations"), f"{path}.tolerations", _MAX_TOLERATIONS, _toleration)


def _toleration(toleration: Object, path: str) -> list[StatusCause]:
    key, value, operator = (toleration.get(field) or "" for field in ("key", "value", "operator"))
    causes = by_rule(f"{path}.key", key, names.qualified) if key else []
    if operator == "Exists" and value:
        causes.append(invalid(f"{path}.value", value, "must be empty for operator `Exists`"))
    elif operator == "Equal":
        causes += by_rule(f"{path}.value", value, names.label_value)
    else:
        causes += choice(operator, ("Equal", "Exists"), f"{path}.operator")
    return causes + choice(toleration.get("effect") or None, TAINT_EFFECTS, f"{path}.effect")


def taint(given: Object, path: str) -> list[StatusCause]:
    """A taint of a device."""
    causes = by_rule(f"{path}.key", given.get("key") or "", names.qualified)
    causes += by_rule(f"{path}.value", given.get("value") or "", names.label_value)
    return causes + choice(given.get("effect") or "", TAINT_EFFECTS, f"{path}.effect")


def binding_conditions(device: Object, path: str) -> list[StatusCause]:
    """Conditions that a Pod waits for before it is bound."""
    fields = ("bindingConditions", "bindingFailureConditions")
    listed = [device.get(field) or [] for field in fields]
    causes: list[StatusCause] = []
    for field, conditions in zip(fields, listed, strict=True):
        causes += each(
            conditions, f"{path}.{field}", _MAX_CONDITIONS, lambda name, at: by_rule(at, name, names.qualified)
        )
    for field, conditions in zip(fields, listed, strict=True):
        causes += repeated(conditions, f"{path}.{field}")
    detail = "bindingFailureConditions must not overlap with bindingConditions"
    causes += [
        invalid(f"{path}.{fields[1]}[{index}]", name, detail)
        for index, name in enumerate(listed[1]) if name in listed[0]
    ]
    for missing, present in ((0, 1), (1, 0)):
        if listed[present] and not listed[missing]:
            why = f"{fields[missing]} are required to use {fields[present]}"
            causes.append(invalid(f"{path}.{fields[missing]}", listed[missing], why))
    return causes


def share_id(given: Object, path: str) -> list[StatusCause]:
    """``shareID`` is a UUID in its usual form."""
    text = given.get("shareID")
    if text is None or _UUID.fullmatch(text):
        return []
    if _OTHER_UUID.fullmatch(text):
        form = "`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters"
        return [invalid(f"{path}.shareID", text, f"uid must be in RFC 4122 normalized form, {form}")]
    length = len(text.encode())
    why = "format" if length in (32, 36, 38, 45) else f"length: {length}"
    return [invalid(f"{path}.shareID", text, f"error validating uid: invalid UUID {why}")]


def skipped_operations(given: Object, path: str) -> list[StatusCause]:
    """The calls to a driver that the kubelet leaves out."""
    skipped, path = given.get("skipNodeOperations") or (), f"{path}.skipNodeOperations"
    known = ("*", _PREPARE, _UNPREPARE)
    causes = [not_supported(f"{path}[{at}]", one, known) for at, one in enumerate(skipped) if one not in known]
    if _PREPARE in skipped and _UNPREPARE not in skipped and "*" not in skipped:
        causes.append(invalid(path, skipped, f"{_PREPARE} cannot be skipped unless {_UNPREPARE} is also skipped"))
    return causes + repeated(skipped, path)


def _expression(given: Object, path: str, *, decides: bool) -> list[StatusCause]:
    """A CEL expression about a device. ``decides``: its result must be true or false."""
    from orrery.machinery.cel.checking import check  # CEL's name formats need this package

    expression, path = given.get("expression") or "", f"{path}.expression"
    if not expression:
        return [required(path)]
    if len(expression.encode()) > _EXPRESSION_LONGEST:
        return [too_long(path, _EXPRESSION_LONGEST)]
    found = check(expression, _variables())
    if found.problem:
        return [invalid(path, expression, f"compilation failed: {found.problem}")]
    if decides and found.type.name not in ("bool", "dyn"):
        return [invalid(path, expression, f"must evaluate to bool or the unknown type, not {found.type}")]
    return [forbidden(path, "too complex, exceeds cost limit")] if found.cost > _COST_LIMIT else []


@cache
def _variables() -> Mapping[str, CelType]:
    """``device``, with its attributes and capacity by domain and name."""
    from orrery.machinery.cel.types import BOOL, DYN, STRING, CelType, map_of, object_of

    value, amount = replace(DYN, size=_ATTRIBUTE_LONGEST), CelType("kubernetes.Quantity", size=_ATTRIBUTE_LONGEST)
    device = {
        "driver": replace(STRING, size=_DRIVER_LONGEST), "attributes": map_of(map_of(value, _MAX), _MAX),
        "capacity": map_of(map_of(amount, _MAX), _MAX), "allowMultipleAllocations": BOOL,
    }
    return {"device": object_of("kubernetes.DRADevice", device)}


def selectors(listed: Sequence[Object] | None, path: str) -> list[StatusCause]:
    """Validates CEL selectors of devices."""

    def selector(one: Object, at: str) -> list[StatusCause]:
        if one.get("cel") is None:
            return [required(f"{at}.cel")]
        return _expression(one["cel"], f"{at}.cel", decides=True)

    return each(listed, path, _MAX, selector)


def device_configuration(config: Object, path: str) -> list[StatusCause]:
    """Validates the parameters for a driver."""
    if config.get("opaque") is None:
        return [required(f"{path}.opaque")]
    causes = driver(config["opaque"].get("driver") or "", f"{path}.opaque.driver")
    return causes + any_object(config["opaque"].get("parameters"), f"{path}.opaque.parameters")


def any_object(data: Any, path: str) -> list[StatusCause]:
    """Any object, of a limited size."""
    if data is None:
        return [required(path)]
    if len(orjson.dumps(data)) > _EXPRESSION_LONGEST:
        return [too_long(path, _EXPRESSION_LONGEST)]
    return [] if isinstance(data, Mapping) else [invalid(path, "<value omitted>", "must be a valid JSON object")]


def qualified_name(name: str, path: str) -> list[StatusCause]:
    """The name of an attribute or capacity, which may have a domain."""
    domain, slash, own = name.rpartition("/")
    if name.count("/") > 1:
        return []  # Kubernetes accepts it
    causes: list[StatusCause] = []
    if slash:
        causes += driver(domain, path) if domain else [invalid(path, "", "the domain must not be empty")]
    if slash and not own:
        return [*causes, invalid(path, "", "the name must not be empty")]
    causes += [too_long(path, _IDENTIFIER_LONGEST)] if len(own) > _IDENTIFIER_LONGEST else []
    return causes + by_rule(path, own, names.c_identifier)


def full_name(name: str, path: str) -> list[StatusCause]:
    """Validates a qualified name that must have a domain."""
    detail = "a fully qualified name must be a domain and a name separated by a slash"
    return qualified_name(name, path) + ([] if "/" in name else [invalid(path, name, detail)])


def driver(name: str, path: str) -> list[StatusCause]:
    """The name of a driver."""
    if not name:
        return [required(path)]
    causes = [too_long(path, _DRIVER_LONGEST)] if len(name) > _DRIVER_LONGEST else []
    return causes + [invalid(path, name, problem) for problem in names.subdomain(name.lower())]


def pool_name(name: str, path: str) -> list[StatusCause]:
    """The name of a pool: subdomains, separated by slashes."""
    if not name:
        return [required(path)]
    causes = [too_long(path, _POOL_LONGEST)] if len(name) > _POOL_LONGEST else []
    return causes + [cause for part in name.split("/") for cause in by_rule(path, part, names.subdomain)]
