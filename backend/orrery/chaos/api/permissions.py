"""Random roles and bindings, and who may do what with them by a model of sets.

The model writes each rule out as permissions (verb, resource, object name) and knows nothing of requests. "*" is also a
permission of its own: a user who has every verb by name cannot grant "*".
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from orrery.chaos.api.world import ApiWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.client import ApiClient
from orrery.kernel import MILLISECOND, RandomStream, RpcError, sleep
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES, Resource
from orrery.machinery.wire import StatusError

RBAC = "rbac.authorization.k8s.io"
USERS = {"jane": ("developers",), "paul": ("developers", "operators"), "eve": ()}
NAMESPACES = ("default", "kube-system")
VERBS = {"get": "GET", "list": "GET", "create": "POST", "update": "PUT", "delete": "DELETE"}
RESOURCES = {"configmaps": "", "secrets": "", "rolebindings": RBAC}
ROLE_NAMES = ("r1", "r2", "r3")

Permission = tuple[str, str, str]


class PermissionQuestion(NamedTuple):
    user: str
    verb: str
    resource: str
    namespace: str
    name: str


def _random_rule(random: RandomStream) -> dict[str, Any]:
    resource = random.choice(list(RESOURCES))
    rule: dict[str, Any] = {
        "verbs": ["*"] if random.chance(0.15) else [verb for verb in VERBS if random.chance(0.5)] or ["get"],
        "apiGroups": [RESOURCES[resource] if random.chance(0.9) else "apps"], "resources": [resource],
    }
    return rule | ({"resourceNames": ["a"]} if random.chance(0.3) else {})


def _random_object(random: RandomStream) -> tuple[Resource, dict[str, Any]]:
    kind = random.choice((ROLES, CLUSTERROLES, ROLEBINDINGS, ROLEBINDINGS, CLUSTERROLEBINDINGS))
    metadata = {"name": random.choice(ROLE_NAMES)}
    if kind.namespaced:
        metadata["namespace"] = random.choice(NAMESPACES)
    if kind in (ROLES, CLUSTERROLES):
        return kind, {"metadata": metadata, "rules": [_random_rule(random) for _ in range(1 + random.below(2))]}
    role = "ClusterRole" if kind is CLUSTERROLEBINDINGS or random.chance(0.5) else "Role"
    user = random.choice(list(USERS))
    subject = {"kind": "User", "name": user} if random.chance(0.7) else {"kind": "Group", "name": "developers"}
    reference = {"apiGroup": RBAC, "kind": role, "name": random.choice(ROLE_NAMES)}
    return kind, {"metadata": metadata, "roleRef": reference, "subjects": [{**subject, "apiGroup": RBAC}]}


async def change_policies(world: ApiWorld, random: RandomStream, count: int) -> None:
    """Creates and deletes roles and bindings, while users send requests; what fails during a fault is left out."""
    apis = [world.connect(host) for host in world.hosts]
    users = [world.connect(host, user) for host in world.hosts for user in USERS.items()]
    for _ in range(count):
        kind, obj = _random_object(random)
        name, namespace = obj["metadata"]["name"], obj["metadata"].get("namespace", "")
        try:
            if await random.choice(apis).find(kind, name, namespace) is None:
                await random.choice(apis).create(kind, obj, namespace)
            else:
                await random.choice(apis).delete(kind, name, namespace)
            user = random.choice(users)
            await _is_allowed(user, random.choice(list(_questions(user.user))))
        except (RpcError, StatusError):
            pass
        await sleep(random.between(20, 300) * MILLISECOND)


class PermissionModel:
    """What the stored roles and bindings allow."""

    def __init__(self, stored: dict[str, list[dict[str, Any]]]) -> None:
        self.roles = {
            (role["metadata"].get("namespace", ""), role["metadata"]["name"]): _permissions(role)
            for kind in ("roles", "clusterroles") for role in stored[kind]
        }
        self.bindings = [*stored["rolebindings"], *stored["clusterrolebindings"]]

    def owned(self, user: str, namespace: str) -> set[Permission]:
        found: set[Permission] = set()
        for binding in self.bindings:
            where = binding["metadata"].get("namespace", "")
            names = {(subject["kind"], subject["name"]) for subject in binding.get("subjects") or ()}
            mine = {("User", user), *(("Group", group) for group in USERS[user])}
            if where in ("", namespace) and names & mine:
                reference = binding["roleRef"]
                found |= self.roles.get((where if reference["kind"] == "Role" else "", reference["name"]), set())
        return found

    def may(self, question: PermissionQuestion) -> bool:
        owned = self.owned(question.user, question.namespace)
        return any((question.verb, question.resource, name) in owned for name in ("", question.name))

    def may_grant(self, user: str, namespace: str, role: tuple[str, str]) -> bool:
        """Whether the user may bind a role: only with all its permissions."""
        owned = self.owned(user, namespace)
        whole = {(verb, resource) for verb, resource, name in owned if not name}
        return self.may(PermissionQuestion(user, "create", "rolebindings", namespace, "")) and all(
            permission in owned or permission[:2] in whole for permission in self.roles[role]
        )


def _permissions(role: dict[str, Any]) -> set[Permission]:
    return {
        (verb, resource if group == RESOURCES.get(resource) else f"{resource}.{group}", name)
        for rule in role.get("rules") or () for verbs in rule["verbs"]
        for verb in ((*VERBS, "*") if verbs == "*" else (verbs,))
        for group in rule.get("apiGroups") or () for resource in rule.get("resources") or ()
        for name in rule.get("resourceNames") or ("",)
    }


async def check_permissions(world: ApiWorld) -> tuple[list[BrokenInvariant], int]:
    """Ask every server every question as every user, without changing anything, and compare with the model. Also
    returns how many requests were allowed."""
    root = world.connect(world.hosts[0])
    kinds = (ROLES, CLUSTERROLES, ROLEBINDINGS, CLUSTERROLEBINDINGS)
    stored = {kind.plural: (await root.list(kind))[0] for kind in kinds}
    model = PermissionModel(stored)
    broken: list[BrokenInvariant] = []
    allowed_count = 0
    for host in world.hosts:
        for user, groups in USERS.items():
            api = world.connect(host, (user, groups))
            for question in _questions(user):
                allowed = await _is_allowed(api, question)
                allowed_count += allowed
                if allowed != model.may(question):
                    text = f"{host} {'allows' if allowed else 'denies'} {question}"
                    broken.append(BrokenInvariant("Permissions", text))
            for role in model.roles:
                if role[0] in ("", "default") and role[1] in ROLE_NAMES:
                    granted = await _grants(api, role)
                    if granted != model.may_grant(user, "default", role):
                        text = f"{host} lets {user} bind {role}" if granted else f"{host} stops {user} binding {role}"
                        broken.append(BrokenInvariant("NoEscalation", text))
            api.close()
    return broken, allowed_count


def _questions(user: str) -> Iterator[PermissionQuestion]:
    for namespace in NAMESPACES:
        for resource in ("configmaps", "secrets"):
            for verb in VERBS:
                for name in ("",) if verb in ("list", "create") else ("a", "b"):
                    yield PermissionQuestion(user, verb, resource, namespace, name)


async def _is_allowed(api: ApiClient, question: PermissionQuestion) -> bool:
    path = f"/api/v1/namespaces/{question.namespace}/{question.resource}"
    path += f"/{question.name}" if question.name else ""
    body = {"metadata": {"name": question.name or "new"}} if question.verb in ("create", "update") else None
    return await _succeeds(api, VERBS[question.verb], path, body)


async def _grants(api: ApiClient, role: tuple[str, str]) -> bool:
    reference = {"apiGroup": RBAC, "kind": "Role" if role[0] else "ClusterRole", "name": role[1]}
    subject = {"apiGroup": RBAC, "kind": "User", "name": "eve"}
    body = {"metadata": {"name": "grant"}, "roleRef": reference, "subjects": [subject]}
    return await _succeeds(api, "POST", ROLEBINDINGS.path("default"), body)


async def _succeeds(api: ApiClient, method: str, path: str, body: object) -> bool:
    """Whether the answer is anything but Forbidden."""
    try:
        await api.ask(method, path, {} if method == "GET" else {"dryRun": "All"}, body)
    except StatusError as error:
        return error.code != 403
    return True
