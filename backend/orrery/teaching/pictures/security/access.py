"""RBAC: the way from a user over a binding, a role and a rule to a request, or the link that is missing."""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import ACCOUNTS_GROUP, AUTHENTICATED, UNAUTHENTICATED
from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.policies.rbac import ALL, PolicyRule, RequestedAction, allows, applies_to
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import (
    JudgedRequest,
    judged_requests,
    request_subjects,
    status_of,
    user_box,
)
from orrery.teaching.pictures.things import shortened

_GRANT = re.compile(r'RBAC: allowed by (\w+) "(.*?)" of (\w+) "(.*?)" to (\w+) "(.*)"', re.DOTALL)
_EVERYBODY = (AUTHENTICATED, UNAUTHENTICATED, ACCOUNTS_GROUP)
_RULE = localized("Rule")
_MISSING = shared_words.MISSING
MOST_VERBS = 3
LONGEST = 24


class _Binding(NamedTuple):
    """`namespace` is "" for a ClusterRoleBinding. `group`: through which the user has it."""

    namespace: str
    name: str
    role_kind: str
    role: str
    group: str = ""


class _Paths:
    """The paths of several requests. They share the things that they have in common."""

    def __init__(self) -> None:
        self.columns: tuple[dict[str, Box | Border], ...] = ({}, {}, {}, {})
        self.arrows: dict[tuple[str, str], Arrow] = {}

    def add(self, column: int, thing: Box | Border) -> str:
        known = self.columns[column].get(thing.id)
        if isinstance(known, Border) and isinstance(thing, Border):
            items = {item.id: item for item in (*known.items, *thing.items)}
            thing = thing.model_copy(update={"items": tuple(items.values())})
        self.columns[column][thing.id] = thing
        return thing.id

    def join(self, source: str, target: str, *, holds: bool) -> None:
        arrow = Arrow(source=source, target=target, tone="ok" if holds else "bad", dashed=not holds, refused=not holds)
        self.arrows.setdefault((source, target), arrow)

    def graph(self) -> Graph:
        columns = tuple(tuple(column.values()) for column in self.columns if column)
        return Graph(columns=columns, arrows=tuple(self.arrows.values()))


def _of_rbac(event: RequestAuthorized) -> bool:
    """Whether RBAC allowed the request, or no authorizer did."""
    verdicts = (each for each in event.stages if each.stage == "authorization")
    return any(each.verdict == "deny" or _GRANT.fullmatch(each.reason) for each in verdicts)


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each path."""
    requests = [each for each in judged_requests(run, asked, _of_rbac) if _of_rbac(each.event)]
    if not requests:
        raise NothingToDraw(localized("RBAC did not evaluate this request. Choose another one."))
    paths = _Paths()
    for request in requests:
        if request.denial is not None and "attempting to grant RBAC permissions" in request.denial.reason:
            _add_escalation(paths, request)
        else:
            _add_path(paths, request)
    return figure(paths.graph())


def _add_path(paths: _Paths, request: JudgedRequest) -> None:
    event, granted = request.event, _granting(request)
    action = RequestedAction(event.verb, event.group, event.resource, event.subresource, event.name, event.path)
    binding = granted or _nearest(request, action)
    groups = (Line(text=shortened(binding.group, LONGEST)),) if binding and binding.group else ()
    user = paths.add(0, user_box(event.user, chips=groups))
    result = paths.add(3, _result(request, action))
    if binding is None:
        gap = Box(
            id=f"gap {event.namespace}", title=_binding_kind(event.namespace), state=_MISSING, tone="bad", missing=True,
            symbol="key",
        )
        paths.add(1, _scope(event.namespace, gap))
        paths.join(user, gap.id, holds=False)
        paths.arrows[gap.id, result] = Arrow(source=gap.id, target=result, dashed=True, head=False, faint=True)
        return
    link = _binding_box(binding)
    paths.add(1, _scope(binding.namespace, link))
    rule = next((each for each in _rules(request.run, binding) if granted and allows(each, action)), None)
    box = (
        _rule_box(binding, rule, action)
        if rule
        else Box(
            id=f"rule {action.verb} {action.path}",
            kind=_RULE,
            title=f"{shortened(action.verb, LONGEST)} {_target(action)}",
            missing=True,
            tone="unknown" if granted else "bad",
            state=localized("since changed") if granted else _MISSING,
        )
    )
    role = paths.add(2, _role(binding, box))
    paths.join(user, link.id, holds=True)
    paths.join(link.id, role, holds=True)
    paths.join(box.id, result, holds=granted is not None)


def _add_escalation(paths: _Paths, request: JudgedRequest) -> None:
    """A role or binding was refused, because it has permissions that its author lacks."""
    event, sent = request.event, request.sent_object
    user = paths.add(0, user_box(event.user))
    wanted = Box(
        id="wanted", kind=shortened(str(sent.get("kind", event.resource)), LONGEST), tone="bad", missing=True,
        title=shortened(str(dig(sent, "metadata", "name") or event.name), LONGEST),
        state=localized("not created"), symbol="key",
    )
    paths.add(1, _scope(event.namespace, wanted))
    paths.join(user, wanted.id, holds=False)
    assert request.denial is not None
    lacking = re.search(r'(?:Resources|URLs):\["(.*?)".*?Verbs:\["(.*?)"', request.denial.reason)
    if lacking is None:
        return
    rule = Box(
        id="lacking", kind=_RULE, title=_named(lacking[1]), chips=(Line(text=_verb(lacking[2])),), tone="bad",
        state=localized("not granted to {user}", user=shortened(event.user, LONGEST)),
    )
    kind, name = dig(sent, "roleRef", "kind"), dig(sent, "roleRef", "name")
    target = paths.add(2, _role(_Binding(event.namespace, "", str(kind), str(name)), rule) if name else rule)
    paths.arrows[wanted.id, target] = Arrow(source=wanted.id, target=target, dashed=True)


def _granting(request: JudgedRequest) -> _Binding | None:
    verdict = request.verdict("authorization")
    found = _GRANT.fullmatch(verdict.reason) if verdict else None
    if found is None:
        return None
    name, _, namespace = found[2].partition("/")
    return _Binding(namespace, name, found[3], found[4], found[6] if found[5] == "Group" else "")


def _nearest(request: JudgedRequest, action: RequestedAction) -> _Binding | None:
    """A binding that the user had for the request's namespace, if possible of a role that knows the resource. Those
    that everybody has do not count."""
    objects, user, event = request.run.projections.objects, request.user, request.event
    found = [
        _Binding(stored.namespace, stored.name, stored.document["roleRef"]["kind"], stored.document["roleRef"]["name"],
                 subject["name"] if subject["kind"] == "Group" else "")
        for stored in (*objects.all_of(ROLEBINDINGS), *objects.all_of(CLUSTERROLEBINDINGS))
        if stored.namespace in ("", event.namespace) and stored.created_ns <= event.time_ns
        for subject in stored.document.get("subjects") or ()
        if subject["name"] not in _EVERYBODY and applies_to(subject, user.name, user.groups, stored.namespace)
    ]
    return max(found, default=None, key=lambda binding: any(
        allows({**rule, "verbs": [ALL]}, action) for rule in _rules(request.run, binding)))


def _rules(run: PictureRun, binding: _Binding) -> list[PolicyRule]:
    kind = ROLES if binding.role_kind == ROLES.kind else CLUSTERROLES
    role = run.projections.objects.get(kind, binding.namespace, binding.role)
    return list(role.document.get("rules") or ()) if role else []


def _binding_kind(namespace: str) -> str:
    return ROLEBINDINGS.kind if namespace else CLUSTERROLEBINDINGS.kind


def _binding_box(binding: _Binding) -> Box:
    return Box(
        id=f"binding {binding.namespace}/{binding.name}", kind=_binding_kind(binding.namespace),
        title=shortened(binding.name, LONGEST), tone="blue", symbol="key",
    )


def _scope(namespace: str, binding: Box) -> Border:
    title = localized("in {namespace}", namespace=shortened(namespace, LONGEST))
    everywhere = localized("whole cluster")
    return Border(id=f"scope {namespace}", title=title if namespace else everywhere, items=(binding,), dashed=True)


def _role(binding: _Binding, rule: Box) -> Border:
    title = f"{shortened(binding.role_kind, LONGEST)} {shortened(binding.role, LONGEST)}"
    return Border(id=f"role {binding.role_kind}/{binding.role}", title=title, items=(rule,), tone="violet")


def _rule_box(binding: _Binding, rule: Mapping[str, Any], action: RequestedAction) -> Box:
    """The part of a rule that is about the requested resource."""
    verbs = list(rule["verbs"])
    used = action.verb if action.verb in verbs else ALL
    shown = verbs[:MOST_VERBS] if used in verbs[:MOST_VERBS] else [*verbs[: MOST_VERBS - 1], used]
    return Box(
        id=f"rule {binding.role}/{action.verb} {action.path}", kind=_RULE, tone="ok",
        title=_named(ALL) if ALL in (rule.get("resources") or rule.get("nonResourceURLs") or ()) else _target(action),
        chips=tuple(Line(text=_verb(verb), tone="ok" if verb == used else "plain") for verb in shown),
    )


def _named(resource: str) -> str:
    return localized("all resources") if resource == ALL else shortened(resource, LONGEST)


def _verb(verb: str) -> str:
    return localized("all verbs") if verb == ALL else shortened(verb, LONGEST)


def _target(action: RequestedAction) -> str:
    return shortened(action.qualified or action.path, LONGEST)


def _result(request: JudgedRequest, action: RequestedAction) -> Box:
    return Box(
        id=f"request {request.event.namespace}/{action.verb} {action.path}",
        kind=shortened(request.event.namespace, LONGEST),
        round=True,
        title=f"{shortened(action.verb, LONGEST)} {_target(action)}",
        state=status_of(request.code) if request.code else "",
        tone="wait" if not request.code else "ok" if request.code < 400 else "bad",
    )


PICTURE = Picture(
    localized("Access"),
    localized(
        "See which binding, role and rule allowed a request. If the request was denied, see which one was missing.",
    ),
    _draw, request_subjects(_of_rbac),
)
