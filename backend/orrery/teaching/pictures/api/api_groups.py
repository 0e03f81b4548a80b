"""Who answers for a group of kinds: the API server itself, a CustomResourceDefinition, or another server."""

from collections.abc import Mapping
from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import APISERVICES, CUSTOMRESOURCEDEFINITIONS, PODS, RESOURCES, SERVICES
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.api_calls import ApiCall, api_calls
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, role_name, shortened

MOST = 3  # definitions, servers, fields and objects
BUILT_IN, CLIENT, ETCD = "built-in", "kubectl", "etcd"
OWN_GROUPS = frozenset(resource.group for resource in RESOURCES)


def _draw(run: PictureRun, asked: Asked) -> Figure:
    calls = {_group(call): call for call in api_calls(run, asked.since_ns) if _is_for_objects(call)}
    objects = run.projections.objects
    definitions = objects.all_of(CUSTOMRESOURCEDEFINITIONS)[-MOST:]
    services = [each for each in objects.all_of(APISERVICES) if dig(each.document, "spec", "service")][-MOST:]
    handlers = {BUILT_IN: Box(id=BUILT_IN, title=localized("Built-in kinds"), faint=BUILT_IN not in calls)}
    handlers |= {_group_of(each): _definition(each, calls.get(_group_of(each)), asked) for each in definitions}
    handlers |= {_group_of(each): _api_service(each) for each in services}
    for group in [group for group, call in calls.items() if group not in handlers and call.code == 404][-1:]:
        unknown = localized("unknown")
        handlers[group] = Box(id=group, title=shortened(group, 30), state=unknown, tone="bad", missing=True)
    servers = [(_group_of(each), _server(run, each)) for each in services]
    arrows = [
        Arrow(source=CLIENT, target=group, label=_label(call), tone=call.tone, refused=_ends_here(call))
        for group, call in calls.items() if group in handlers
    ]
    arrows += [_onward(group, ETCD, calls.get(group)) for group in (BUILT_IN, *map(_group_of, definitions))]
    arrows += [_onward(group, server.id, calls.get(group)) for group, server in servers]
    return figure(Graph(arrows=tuple(arrows), columns=(
        (Box(id=CLIENT, title=CLIENT, symbol="kubectl", faint=not calls),),
        (Border(id="server", title=role_name("kube-apiserver"), tone="blue", items=tuple(handlers.values())),),
        (_etcd(run, definitions, calls, asked), *(server for _, server in servers)),
    )))


def _parts(call: ApiCall) -> list[str]:
    return call.request.path.strip("/").split("/")


def _is_for_objects(call: ApiCall) -> bool:
    """Not discovery, and not the creation of a definition."""
    parts = _parts(call)
    is_setup = CUSTOMRESOURCEDEFINITIONS.group in parts or APISERVICES.group in parts
    return len(parts) > (2 if parts[0] == "api" else 3) and not is_setup


def _group(call: ApiCall) -> str:
    parts = _parts(call)
    return BUILT_IN if parts[0] == "api" or parts[1] in OWN_GROUPS else parts[1]


def _group_of(stored: Stored) -> str:
    return str(dig(stored.document, "spec", "group"))


def _label(call: ApiCall) -> str:
    inner = _parts(call)[2 if _parts(call)[0] == "api" else 3 :]
    plural = inner[2] if inner[0] == "namespaces" and len(inner) > 2 else inner[0]
    fields = _scalars(call.body.get("spec"))[:2] if _group(call) != BUILT_IN else []
    sent = [f"{name}: {value}" for name, value in fields]
    lines = "\n".join(shortened(line, 28) for line in (f"{call.request.method} {plural}", *sent))
    return localized("{request}\n{status}", request=lines, status=call.status)


def _ends_here(call: ApiCall) -> bool:
    return 400 <= call.code < 500


def _onward(source: str, target: str, call: ApiCall | None) -> Arrow:
    if call is None or _ends_here(call):
        is_extension = source != BUILT_IN and call is None
        return Arrow(source=source, target=target, tone="violet", dashed=is_extension, faint=not is_extension)
    return Arrow(source=source, target=target, tone=call.tone, refused=call.tone == "bad")


def _scalars(values: Any) -> list[tuple[str, Any]]:
    items = values.items() if isinstance(values, Mapping) else ()
    return [(name, value) for name, value in items if isinstance(value, str | int)]


def _definition(stored: Stored, call: ApiCall | None, asked: Asked) -> Box:
    """With its fields and their rules. A field that a request has violated is red."""
    version = (dig(stored.document, "spec", "versions") or [{}])[0]
    fields = dig(version, "schema", "openAPIV3Schema", "properties", "spec", "properties") or {}
    wrong = [cause.get("field") for cause in dig(call.result if call else {}, "details", "causes") or ()]
    lines = []
    for name, schema in list(fields.items())[:MOST]:
        rules = (f"≥ {schema['minimum']}" if "minimum" in schema else "",
                 f"(default {schema['default']})" if "default" in schema else "")
        text = shortened(" ".join(filter(None, (name, *rules))), 26)
        lines.append(Line(text=text, mono=True, tone="bad" if f"spec.{name}" in wrong else "plain"))
    return Box(
        id=_group_of(stored), kind="CustomResourceDefinition", symbol="file", tone="violet", lines=tuple(lines),
        title=shortened(str(dig(stored.document, "spec", "names", "kind")), 30), address=f"object:{stored.id}",
        added=0 < asked.since_ns <= stored.created_ns,
    )


def _api_service(stored: Stored) -> Box:
    group = _group_of(stored)
    return Box(id=group, kind="APIService", title=shortened(group, 30), tone="violet", address=f"object:{stored.id}")


def _server(run: PictureRun, stored: Stored) -> Box:
    """The first Pod of an APIService's Service."""
    objects, named = run.projections.objects, stored.document["spec"]["service"]
    service = objects.get(SERVICES, named.get("namespace", ""), named.get("name", ""))
    selector = dig(service.document, "spec", "selector") if service is not None else None
    for pod in objects.all_of(PODS):
        if selector and pod.namespace == named.get("namespace") and selector.items() <= labels_of(pod.document).items():
            return pod_box(pod.document, kind="Pod")
    return Box(
        id=f"server of {stored.name}", kind="Pod", title=shortened(str(named.get("name")), 30), tone="bad",
        state=shared_words.GONE, missing=True, removed=True,
    )


def _kept(stored: Stored, call: ApiCall | None, asked: Asked) -> Box:
    """Fields that the request for its creation did not have are marked: they are defaults."""
    sent = None
    if call is not None and call.code == 201 and dig(call.body, "metadata", "name") == stored.name:
        sent = dict(_scalars(call.body.get("spec")))
    lines = tuple(
        Line(text=shortened(f"{name}: {value}", 20), mono=True) if sent is None or name in sent else
        Line(text=shortened(f"+ {name}: {value}", 22), mono=True, tone="orange")
        for name, value in _scalars(stored.document.get("spec"))[:MOST]
    )
    return Box(id=stored.id, kind=stored.resource.kind, title=shortened(stored.name, 24), tone="green", symbol="file",
               lines=lines, added=0 < asked.since_ns <= stored.created_ns)


def _etcd(run: PictureRun, definitions: list[Stored], calls: Mapping[str, ApiCall], asked: Asked) -> Box | Border:
    groups = {_group_of(each) for each in definitions}
    kept = [
        _kept(each, calls.get(each.resource.group), asked)
        for each in run.projections.objects.by_key.values() if each.resource.group in groups
    ]
    if kept:
        return Border(id=ETCD, title=ETCD, tone="green", items=tuple(kept[-2:]))
    return Box(id=ETCD, title=ETCD, symbol="etcd")


PICTURE = Picture(
    localized("API groups"),
    localized(
        "See whether each kind of object is built in, added by a CustomResourceDefinition or provided by an extension "
        "server.",
    ),
    _draw,
)
