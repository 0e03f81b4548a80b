"""An object on its way to etcd: what admission changed in it, and which plugin, webhook or policy refused it."""

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from orrery.apiserver.events import RequestAuthorized, Verdict
from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import (
    MUTATINGWEBHOOKCONFIGURATIONS,
    NAMESPACES,
    VALIDATINGADMISSIONPOLICIES,
    VALIDATINGADMISSIONPOLICYBINDINGS,
    VALIDATINGWEBHOOKCONFIGURATIONS,
    Resource,
)
from orrery.machinery.selectors import from_object
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Symbol
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import (
    JudgedRequest,
    answer_box,
    in_a_row,
    judged_requests,
    request_subjects,
)
from orrery.teaching.pictures.things import shortened

MUTATING, VALIDATION, VALIDATING = "mutating admission", "validation", "validating admission"
_TITLES = {
    MUTATING: localized("Mutating"),
    VALIDATION: shared_words.VALIDATION,
    VALIDATING: localized("Validating"),
}
_ADMISSION = shared_words.ADMISSION
_WEBHOOK, _POLICY, _PLUGIN = shared_words.WEBHOOK, localized("Policy"), shared_words.PLUGIN
# Refusals do not name their plugin; their wording tells it.
_PLUGINS = {
    "exceeded quota": ("ResourceQuota", localized("quota exceeded")),
    "failed quota": ("ResourceQuota", ""),
    "no PriorityClass with name": ("Priority", localized("no such class")),
    'node ".*" (is not allowed to|cannot) modify node': (
        "NodeRestriction",
        localized("not its node"),
    ),
    "violates PodSecurity": ("PodSecurity", ""),
    "usage per (Container|Pod)": ("LimitRanger", ""),
    "error looking up service account": ("ServiceAccount", localized("no such account")),
    "because it is being terminated": (
        "NamespaceLifecycle",
        localized("namespace is being deleted"),
    ),
    "^namespaces .* not found": ("NamespaceLifecycle", ""),
    "attempting to grant RBAC permissions": ("RBAC", localized("escalation")),
}
_CONFIGURATIONS = {MUTATING: MUTATINGWEBHOOKCONFIGURATIONS, VALIDATING: VALIDATINGWEBHOOKCONFIGURATIONS}
MOST_SHOWN = 3
LONGEST, LONGEST_REASON = 24, 60


class Refuser(NamedTuple):
    """What has refused an object, and why in a few words. `silent`: a webhook that did not answer."""

    name: str
    why: str
    kind: str = ""
    symbol: Symbol = ""
    silent: bool = False


def refuser(denial: Verdict) -> Refuser:
    reason = denial.reason
    if found := re.search(r'admission webhook "(.*?)" denied the request:? ?(.*)', reason):
        return Refuser(_webhook_name(found[1]), shortened(found[2], LONGEST_REASON), _WEBHOOK, "globe")
    if found := re.search(r'failed calling webhook "(.*?)"', reason):
        return Refuser(_webhook_name(found[1]), shared_words.NO_ANSWER, _WEBHOOK, "globe", silent=True)
    if found := re.search(r"AdmissionPolicy '(.*?)'.*? denied request: (.*)", reason):
        return Refuser(shortened(found[1], LONGEST), shortened(found[2], LONGEST_REASON), _POLICY, "shield")
    if found := re.search(r"is invalid: \[?(\S+): ([^:,]*)(?:: ([^:,]*))?", reason):
        value = found[3] if found[2] == "Invalid value" and found[3] else ""
        why = (
            localized("{value} is invalid", value=shortened(value, LONGEST)) if value else found[2]
        )
        return Refuser(shortened(found[1].rpartition(".")[2], LONGEST), why, localized("Field"))
    message = shortened(reason.partition("is forbidden: ")[2] or reason, LONGEST_REASON)
    for wording, (plugin, why) in _PLUGINS.items():
        if re.search(wording, reason):
            return Refuser(plugin, why or message, _PLUGIN, "gear")
    return Refuser(shared_words.REFUSED, message)


def _webhook_name(name: str) -> str:
    return shortened(name.partition(".")[0], LONGEST)


def _was_admitted(event: RequestAuthorized) -> bool:
    return any(each.stage in _TITLES for each in event.stages)


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each row, and "policy:NAME" for a ValidatingAdmissionPolicy above them."""
    rows = [_row(request, asked.since_ns) for request in judged_requests(run, asked, _was_admitted)]
    policy = run.projections.objects.get(VALIDATINGADMISSIONPOLICIES, "", asked.one("policy"))
    return figure(*([_policy(run, policy.name, policy.document)] if policy else []), *rows[: 2 if policy else None])


def _row(request: JudgedRequest, since_ns: int) -> Graph:
    stages = (_stage(request, stage, since_ns) for stage in _TITLES)
    return in_a_row(_sent(request), *stages, answer_box(request.code))


def _listed(value: object) -> list[Any]:
    return value if isinstance(value, list) else []


def _sent(request: JudgedRequest) -> Box:
    """The object, with the fields that admission is often about."""
    event, sent = request.event, request.sent_object
    first = next(iter(_listed(dig(sent, "spec", "containers"))), None)
    fields = {
        "": dig(first, "image"), "replicas: ": dig(sent, "spec", "replicas"),
        "class: ": dig(sent, "spec", "priorityClassName"),
        "port: ": dig(next(iter(_listed(dig(first, "ports"))), None), "containerPort"),
    }
    name = dig(sent, "metadata", "name") or dig(sent, "metadata", "generateName") or event.name
    kind = shortened(str(sent.get("kind") or event.resource), LONGEST)
    return Box(
        id="sent", title=shortened(str(name or event.verb), LONGEST), symbol="file", tone="blue",
        kind=f"{kind} · {shortened(event.namespace, LONGEST)}" if event.namespace else kind,
        lines=tuple(Line(text=shortened(f"{key}{value}", LONGEST), mono=True)
                    for key, value in fields.items() if value is not None),
    )


def _stage(request: JudgedRequest, stage: str, since_ns: int) -> Box | Border:
    verdict, title = request.verdict(stage), _TITLES[stage]
    kind = "" if stage == VALIDATION else _ADMISSION
    whole = localized("{title} admission", title=title) if kind else title
    if verdict is None:
        return Box(id=stage, kind=kind, title=title, faint=True)
    if verdict.verdict == "deny":
        found = refuser(verdict)
        return Border(id=stage, title=whole, tone="bad", items=(Box(
            id="refuser", kind=found.kind, title=found.name, symbol=found.symbol, state=found.why, tone="bad",
            missing=found.silent, lines=(Line(text="failurePolicy: Fail", mono=True),) if found.silent else (),
        ),))
    items: list[Box] = []
    if stage == MUTATING and verdict.verdict == "changed" and request.denial is None:
        items = [box for plugin in verdict.reason.split(", ") if (box := _change(request, plugin))]
    elif stage == VALIDATING:
        items = [
            Box(
                id=f"asked {name}",
                kind=_WEBHOOK,
                title=name,
                symbol="globe",
                tone="ok",
                state=localized("accepts"),
            )
            for name in _webhooks(request, VALIDATINGWEBHOOKCONFIGURATIONS)
        ]
        items += _policies(request)
    if stage in _CONFIGURATIONS:
        items += _removed_webhooks(request, stage, since_ns)
    if items:
        return Border(id=stage, title=whole, tone="ok", items=tuple(items[:MOST_SHOWN]))
    state = shared_words.CHANGED if verdict.verdict == "changed" else shared_words.PASSED
    return Box(id=stage, kind=kind, title=title, tone="ok", state=state)


def _change(request: JudgedRequest, plugin: str) -> Box | None:
    """What a plugin has added, by comparing the answer with what was sent. None for a dry run, which keeps nothing."""
    if request.sent is not None and request.sent.query.get("dryRun"):
        return None
    lines = tuple(Line(text=f"+ {shortened(text, LONGEST)}", tone="orange", mono=True)
                  for text in _added(plugin, request.sent_object, request.answered_object))[:MOST_SHOWN]
    if plugin == "MutatingAdmissionWebhook":
        names = shortened(", ".join(_webhooks(request, MUTATINGWEBHOOKCONFIGURATIONS)), LONGEST)
        return Box(id=plugin, kind=_WEBHOOK, title=names or plugin, symbol="globe", tone="orange", lines=lines)
    return Box(id=plugin, title=plugin, tone="orange", lines=lines)


def _added(plugin: str, sent: Mapping[str, Any], stored: Mapping[str, Any]) -> Iterator[str]:
    if not sent.get("kind") or not stored:
        return
    old, new = sent.get("spec"), stored.get("spec")
    if plugin == "ServiceAccount" and not dig(old, "serviceAccountName"):
        yield f"account: {dig(new, 'serviceAccountName')}"
    elif plugin == "Priority" and dig(old, "priority") is None and dig(new, "priority") is not None:
        yield f"priority: {dig(new, 'priority')}"
    elif plugin == "DefaultTolerationSeconds":
        yield f"tolerations ×{len(_listed(dig(new, 'tolerations'))) - len(_listed(dig(old, 'tolerations')))}"
    elif plugin.startswith("MutatingAdmission"):
        yield from (f"{key}={value}" for key, value in labels_of(stored).items() if labels_of(sent).get(key) != value)
        names = [dig(container, "name") for container in _listed(dig(old, "containers"))]
        yield from (
            f"container {each['name']}" for each in _listed(dig(new, "containers")) if each["name"] not in names
        )


def _webhooks(request: JudgedRequest, kind: Resource) -> list[str]:
    """The webhooks that every such request must pass. Those with selectors or conditions, and those whose failure is
    ignored, may have had no say."""
    event = request.event
    wanted = {
        "apiGroups": event.group, "resources": "/".join(filter(None, (event.resource, event.subresource))),
        "operations": "UPDATE" if event.verb == "patch" else event.verb.upper(),
    }
    return list(dict.fromkeys(
        _webhook_name(webhook["name"])
        for stored in request.run.projections.objects.all_of(kind) if stored.changed_ns <= event.time_ns
        for webhook in stored.document.get("webhooks") or ()
        if webhook.get("failurePolicy") != "Ignore"
        and not any(webhook.get(field) for field in ("namespaceSelector", "objectSelector", "matchConditions"))
        and any(all({value, "*"} & {*rule.get(field, ())} for field, value in wanted.items())
                for rule in webhook.get("rules") or ())
    ))


def _removed_webhooks(request: JudgedRequest, stage: str, since_ns: int) -> Iterator[Box]:
    """Those whose configuration was deleted between an instant and the request."""
    versions = request.run.projections.object_versions
    for past, version in versions.at(since_ns) if since_ns else ():
        if past.resource is _CONFIGURATIONS[stage] and past.at(request.event.time_ns) is None:
            for name in (webhook["name"] for webhook in versions.document(past, version).get("webhooks") or ()):
                yield Box(id=f"{past.id} {name}", kind=_WEBHOOK, title=_webhook_name(name), symbol="globe",
                          state=shared_words.REMOVED, tone="bad", missing=True, removed=True)


def _policies(request: JudgedRequest) -> Iterator[Box]:
    """The bound policies for this resource, of a request that has passed: whether they hold in its namespace."""
    objects, event = request.run.projections.objects, request.event
    namespace = objects.get(NAMESPACES, "", event.namespace)
    for binding in objects.all_of(VALIDATINGADMISSIONPOLICYBINDINGS):
        spec = binding.document.get("spec") or {}
        policy = objects.get(VALIDATINGADMISSIONPOLICIES, "", spec.get("policyName", ""))
        if namespace is None or policy is None or binding.changed_ns > event.time_ns:
            continue
        rules = dig(policy.document, "spec", "matchConstraints", "resourceRules") or ()
        if "Deny" in spec.get("validationActions", ()) and any(event.resource in r.get("resources", ()) for r in rules):
            selector = from_object(dig(spec, "matchResources", "namespaceSelector") or {})
            holds = selector.matches(labels_of(namespace.document))
            yield Box(
                id=binding.id, title=shortened(policy.name, LONGEST), symbol="shield", missing=not holds,
                tone="ok" if holds else "unknown",
                state=shared_words.PASSED if holds else localized("not bound here"),
            )


def _expression(text: str) -> tuple[Line, ...]:
    """The beginning of an expression, broken between its names."""
    lines = [""]
    for word in re.findall(r"\s*[^\s.(]*[.(]?", " ".join(text.split())):
        if len(lines[-1] + word) > LONGEST:
            lines.append("")
        lines[-1] += word
    shown = lines if len(lines) <= MOST_SHOWN + 1 else [*lines[:MOST_SHOWN], "…"]
    return tuple(Line(text=shortened(line.strip(), LONGEST), mono=True) for line in shown if line)


def _policy(run: PictureRun, name: str, policy: Mapping[str, Any]) -> Graph:
    """A policy, its first binding, and the namespaces that this selects."""
    objects = run.projections.objects
    expressions = [str(each.get("expression", "")) for each in dig(policy, "spec", "validations") or ()]
    box = Box(
        id="policy", kind=_POLICY, title=shortened(name, LONGEST), symbol="shield", tone="violet",
        lines=_expression(next(iter(expressions), "")),
    )
    bindings = objects.all_of(VALIDATINGADMISSIONPOLICYBINDINGS)
    binding = next((each for each in bindings if dig(each.document, "spec", "policyName") == name), None)
    title = localized("Binding")
    if binding is None:
        gap = Box(id="binding", title=title, state=shared_words.MISSING, tone="unknown", missing=True)
        return Graph(columns=((box,), (gap,)), arrows=(Arrow(source=box.id, target=gap.id, dashed=True, faint=True),))
    selector = from_object(dig(binding.document, "spec", "matchResources", "namespaceSelector") or {})
    names = [each.name for each in objects.all_of(NAMESPACES) if selector.matches(labels_of(each.document))]
    actions = tuple(Line(text=action) for action in dig(binding.document, "spec", "validationActions") or ())
    link = Box(id="binding", title=title, chips=actions, tone="violet")
    where = Box(
        id="namespaces", kind="Namespace", title=shortened(", ".join(names), 32) or localized("none"),
        stack=max(len(names), 1), tone="violet",
    )
    arrows = (
        Arrow(source=box.id, target=link.id, tone="violet"),
        Arrow(source=link.id, target=where.id, tone="violet"),
    )
    return Graph(columns=((box,), (link,), (where,)), arrows=arrows)


PICTURE = Picture(
    shared_words.ADMISSION,
    localized("See how an object was modified during admission, or which plugin, webhook or policy rejected it."),
    _draw, request_subjects(_was_admitted),
)
