"""Who may do what in the cluster, why not, and requests that people compose to watch how they are judged."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import orjson

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authorization.abac import AbacAuthorizer
from orrery.apiserver.authorization.authorizer import ABAC, ALWAYS_ALLOW, NODE, WEBHOOK
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.authorization.explanation import Explanation, Opinion, explain, opinions
from orrery.apiserver.authorization.rbac import RBAC, RbacAuthorizer
from orrery.apiserver.events import RequestAuthorized, RequestReceived
from orrery.apiserver.identity import (
    ACCOUNTS_GROUP,
    ANONYMOUS,
    AUTHENTICATED,
    MASTERS,
    NODE_PREFIX,
    NODES_GROUP,
    UNAUTHENTICATED,
    User,
)
from orrery.apiserver.policy.components import NODE_RULES
from orrery.apiserver.requests import RequestInfo
from orrery.kernel import TraceEvent, localized
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.encoding.documents import read_document
from orrery.machinery.objects import drop, name_of, namespace_of
from orrery.machinery.policies.rbac import EVERYTHING
from orrery.machinery.resources import (
    CLUSTERROLEBINDINGS,
    CUSTOMRESOURCEDEFINITIONS,
    NAMESPACES,
    NODES,
    ROLEBINDINGS,
    SERVED,
    SERVICEACCOUNTS,
    Resource,
    by_name,
)
from orrery.machinery.wire import ApiResponse
from orrery.records.rights import (
    AccessAnswer,
    AuthorizerChain,
    AuthorizerOpinion,
    ComposedReply,
    ComposedRequest,
    GrantedRule,
    RequestBody,
    RuleCheck,
    Subject,
)
from orrery.run.actions.user_actions import ResponseHandler
from orrery.run.dashboard.inventory import as_yaml
from orrery.run.facts.objects.stored_policy import StoredPolicy
from orrery.runner.api.example_objects import PATCH_EXAMPLE, example_of
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import Promise
from orrery.runner.refusals import Refusal

ANSWER_S = 20.0
METHODS = {
    "get": "GET", "list": "GET", "watch": "GET", "create": "POST", "update": "PUT", "patch": "PATCH",
    "delete": "DELETE", "deletecollection": "DELETE",
}
_LISTS = ("list", "watch")
ON_COLLECTIONS = (*_LISTS, "create", "deletecollection")
WATCH_S = 1
PATCH = "application/merge-patch+json"
# No API serves these, but rules name them: for the verbs impersonate, approve and sign.
_ONLY_IN_RULES = tuple(
    Resource(group, "v1", f"{kind.lower()}s", kind.lower(), kind, namespaced=False) for group, kind in (
        ("", "User"), ("", "Group"), ("authentication.k8s.io", "UID"), ("authentication.k8s.io", "UserExtra"),
        ("certificates.k8s.io", "Signer"),
    )
)

routes = Routes()


@routes.get("/rights/subjects")
def subjects(live_run: LiveRun) -> list[Subject]:
    """Lists the users and groups in bindings and ABAC policies, all ServiceAccounts, and all kubelets."""
    policy = StoredPolicy(live_run.projections.objects)
    found: dict[tuple[str, str, str], list[str]] = {}
    for account in policy.listed(SERVICEACCOUNTS):
        found[("ServiceAccount", namespace_of(account), name_of(account))] = []
    for node in policy.listed(NODES):
        found[("User", "", f"{NODE_PREFIX}{name_of(node)}")] = []
    for line in (line for config in _configs(live_run).values() if ABAC in config.modes for line in config.policies):
        for field in ("user", "group"):
            if line.get(field, "") not in ("", "*"):
                found[(field.title(), "", line[field])] = []
    for kind in (CLUSTERROLEBINDINGS, ROLEBINDINGS):
        for binding in policy.listed(kind):
            for subject in binding.get("subjects") or ():
                namespace = subject.get("namespace", "") if subject["kind"] == "ServiceAccount" else ""
                known = found.setdefault((subject["kind"], namespace, subject["name"]), [])
                known.append(f"{kind.kind} {name_of(binding)}")
    return [_subject(kind, namespace, name, bindings) for (kind, namespace, name), bindings in sorted(found.items())]


@routes.get("/rights")
def rights(live_run: LiveRun, user: str = "", groups: str = "", namespace: str = "") -> list[GrantedRule]:
    """Lists everything that a user may do.

    `user`: The user's name.
    `groups`: The user's groups, separated by commas.
    `namespace`: The namespace to look at. The default is the whole cluster.
    """
    policy, who = StoredPolicy(live_run.projections.objects), _user(user, groups)
    configs = _configs(live_run)
    hosts_of: dict[GrantedRule, dict[str, None]] = {}
    for host, config in configs.items():
        for rule in _granted(policy, config, who, namespace):
            hosts_of.setdefault(rule, {})[host] = None
    return [
        rule if len(hosts) == len(configs) else rule.model_copy(update={"servers": tuple(hosts)})
        for rule, hosts in hosts_of.items()
    ]


def _granted(policy: StoredPolicy, config: AccessConfig, user: User, namespace: str) -> Iterator[GrantedRule]:
    """The rules of one API server's authorizers, in order."""
    if user.name == ANONYMOUS and not config.anonymous:
        return
    unbound: dict[str, Iterable[Mapping[str, Any]]] = {
        MASTERS: EVERYTHING if MASTERS in user.groups else (), ALWAYS_ALLOW: EVERYTHING, WEBHOOK: ({},),
        NODE: NODE_RULES if user.node else (), ABAC: AbacAuthorizer(config.policies).rules(user, namespace),
    }
    for mode in (MASTERS,) if MASTERS in user.groups else config.modes:
        bound = RbacAuthorizer(policy).grants(user, namespace).rules if mode == RBAC else ()
        for rule, source in (*bound, *((rule, "") for rule in unbound.get(mode, ()))):
            yield GrantedRule(
                verbs=tuple(rule.get("verbs") or ()), resources=_resources_of(rule),
                names=tuple(rule.get("resourceNames") or ()), source=source, authorizer=mode,
            )
        if mode == ALWAYS_ALLOW:
            return


@routes.get("/rights/question")
def question(
    live_run: LiveRun, verb: str, resource: str = "", user: str = "", groups: str = "", subresource: str = "",
    namespace: str = "", name: str = "",
) -> AccessAnswer:
    """Says whether the API servers' authorizers would allow a request, and why.

    Authorization webhooks are not called.

    `verb`: A verb, such as "get".
    `resource`: A resource, such as "pods", or a path, such as "/metrics". The request is refused without one.
    `user`: The user's name.
    `groups`: The user's groups, separated by commas.
    `subresource`: A subresource, such as "log".
    `namespace`: The object's namespace.
    `name`: The object's name.
    404: There is no such resource.
    """
    if resource.startswith("/"):
        info = RequestInfo(METHODS.get(verb, verb).lower(), resource.partition("?")[0])
    else:
        kind = _kind(live_run, resource)
        name = "" if verb in ("create", "deletecollection") and not subresource else name
        inside = namespace if kind.namespaced else name if kind is NAMESPACES and verb not in _LISTS else ""
        info = RequestInfo(verb, "", kind, subresource, inside, name)
    policy, attributes = StoredPolicy(live_run.projections.objects), Attributes(_user(user, groups), info)
    hosts_of: dict[tuple[Opinion, ...], list[str]] = {}
    for host, config in _configs(live_run).items():
        hosts_of.setdefault(tuple(opinions(policy, config, attributes)), []).append(host)
    chains = tuple(_chain(hosts, found) for found, hosts in hosts_of.items())
    verdict = chains[0].verdict if all(each.verdict == chains[0].verdict for each in chains) else "varies"
    asks_rbac = any(each.authorizer == RBAC and each.says != "unasked" for found in hosts_of for each in found)
    answer = explain(policy, attributes) if asks_rbac else Explanation(False, ())
    checked = tuple(RuleCheck(rule=each.rule, source=each.source, allows=each.allows) for each in answer.checked)
    return AccessAnswer(
        allowed=verdict == "allowed", verdict=verdict, chains=chains, checked=checked, roles=answer.roles,
        rule=answer.rule,
    )


def _chain(hosts: list[str], found: tuple[Opinion, ...]) -> AuthorizerChain:
    said = [each.says for each in found]
    return AuthorizerChain(
        servers=tuple(hosts), verdict="webhook" if "unknown" in said else "allowed" if "allow" in said else "refused",
        opinions=tuple(AuthorizerOpinion(**each._asdict()) for each in found),
    )


def _configs(live_run: LiveRun) -> dict[str, AccessConfig]:
    """The flags of each API server, by host."""
    config = live_run.config
    return {node.name: config.access_of.get(node.name, config.access) for node in config.control_planes}


@routes.get("/rights/body")
def body(live_run: LiveRun, verb: str, resource: str, namespace: str = "", name: str = "") -> RequestBody:
    """Suggests a body for POST /api/request: the stored object for an update, otherwise a small example.

    `verb`: A verb, such as "create".
    `resource`: A resource, such as "pods".
    `namespace`: The object's namespace.
    `name`: The object's name.
    404: There is no such resource.
    """
    kind = _kind(live_run, resource)
    stored = live_run.projections.objects.get(kind, namespace if kind.namespaced else "", name)
    if verb == "update" and stored is not None:
        return RequestBody(text=as_yaml(drop(stored.document, "metadata", "managedFields")))
    return RequestBody(text=as_yaml(PATCH_EXAMPLE if verb == "patch" else example_of(kind, name, namespace)))


@routes.post("/request")
async def request(asked: ComposedRequest, live_run: LiveRun) -> ComposedReply:
    """Sends a request to the API server as any user, and waits up to 20 seconds for the response.

    404: There is no such resource.
    """
    path = _path(live_run, asked)
    body = orjson.dumps(read_document(asked.body)) if asked.body.strip() else b""
    headers = {"content-type": PATCH if asked.verb == "patch" else "application/json"}
    query = {"watch": "true", "timeoutSeconds": str(WATCH_S)} if asked.verb == "watch" else {}
    if asked.verb in _LISTS and asked.name:
        query["fieldSelector"] = f"metadata.name={asked.name}"
    answered: Promise[ApiResponse | None] = Promise()
    user = _user(asked.user, asked.groups)
    seen: list[TraceEvent] = []

    def note(event: TraceEvent) -> None:
        if isinstance(event, RequestReceived | RequestAuthorized) and (event.path, event.user) == (path, user.name):
            seen.append(event)

    unsubscribe = live_run.kernel.trace.subscribe(note)
    try:
        live_run.actions.request(
            METHODS[asked.verb], path, query, headers, body,
            ResponseHandler(answered.resolve, _ignore, lambda: None), identity=(user.name, user.groups),
        )
        live_run.poke()
        response = await live_run.timers.within(ANSWER_S, answered, None)
    finally:  # also if the page does not wait any more
        unsubscribe()
    where = {"path": path, "server": seen[0].source if seen else "", "event": seen[-1].id if seen else 0}
    if response is None:
        return ComposedReply(code=0, reason="", message="", **where)
    status: Any = response.body if isinstance(response.body, dict) and response.body.get("kind") == "Status" else {}
    return ComposedReply(
        code=response.code, reason=status.get("reason", ""), message=status.get("message", ""), **where
    )


def _path(live_run: LiveRun, asked: ComposedRequest) -> str:
    """The path of a composed request. Refusal 404, 422."""
    if asked.resource.startswith("/"):
        return asked.resource.partition("?")[0]
    kind = _kind(live_run, asked.resource)
    on_collection = asked.verb in ON_COLLECTIONS and not asked.subresource
    name = "" if on_collection else asked.name
    if not name and not on_collection:  # to the API server it would be a request for all objects
        raise Refusal(422, localized("specify an object"), "name")
    if any(sign in asked.name + asked.namespace + asked.subresource for sign in "/%?"):
        raise Refusal(
            422, localized("names may not contain '/', '%' or '?'"), "name"
        )
    return kind.path(asked.namespace if kind.namespaced else "", name, asked.subresource)


def _ignore(item: Mapping[str, Any]) -> None:
    """A composed request is no watch."""


def _subject(kind: Any, namespace: str, name: str, bindings: list[str]) -> Subject:
    user = {"User": name, "Group": ""}.get(kind, f"system:serviceaccount:{namespace}:{name}")
    groups: tuple[str, ...] = (name,) if kind == "Group" else ()
    if name.startswith(NODE_PREFIX):
        groups = (NODES_GROUP,)
    if kind == "ServiceAccount":
        groups = (ACCOUNTS_GROUP, f"{ACCOUNTS_GROUP}:{namespace}")
    return Subject(kind=kind, name=name, namespace=namespace, user=user, groups=groups, bindings=tuple(bindings))


def _user(name: str, groups: str) -> User:
    known = [group for group in groups.split(",") if group]
    if UNAUTHENTICATED not in known and AUTHENTICATED not in known:
        known.append(UNAUTHENTICATED if name == ANONYMOUS else AUTHENTICATED)
    return User(name, tuple(known))


def _kind(live_run: LiveRun, resource: str) -> Resource:
    """A kind by any of its names, also one of custom resources. Refusal 404, 422."""
    if not resource.strip():
        raise Refusal(422, localized("specify a resource, such as pods"), "resource")
    definitions = live_run.projections.objects.all_of(CUSTOMRESOURCEDEFINITIONS)
    custom = (one for stored in definitions for one in kinds_of(stored.document))
    kind = by_name(resource) or next((
        one for one in (*SERVED, *custom, *_ONLY_IN_RULES)
        if resource.lower() in (one.plural, one.singular, one.group_resource, *one.short_names)
    ), None)
    if kind is None:
        raise Refusal(
            404, localized("there is no kind '{kind}'", kind=resource[:100]), "resource"
        )
    return kind


def _resources_of(rule: Mapping[str, Any]) -> tuple[str, ...]:
    groups = rule.get("apiGroups") or ("",)
    resources = [f"{name}.{group}" if group else name for name in rule.get("resources") or () for group in groups]
    return (*resources, *("/*" if path == "*" else path for path in rule.get("nonResourceURLs") or ()))
