"""What RBAC allows a user, by the stored roles and bindings: `can`, `rights` and `gained` in conditions."""

from collections.abc import Iterator, Mapping
from itertools import islice

from orrery.apiserver.authorization.rbac import RbacAuthorizer
from orrery.apiserver.identity import ACCOUNT_PREFIX, AUTHENTICATED, User, account_groups
from orrery.machinery.cel import CelError
from orrery.machinery.objects import Document, namespace_of
from orrery.machinery.policies.rbac import ALL, PolicyRule, RequestedAction, allows, split_rules
from orrery.machinery.resources import ROLEBINDINGS
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.objects.stored_policy import StoredPolicy

MOST_RIGHTS = 2000


def is_allowed(objects: Objects, user: str, request: str) -> bool:
    """Whether RBAC allows a `request`: VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE [NAME]]. Raises CelError."""
    words = request.split()
    if not 2 <= len(words) <= 4:
        raise CelError(f"'{request}' is not a request: write something like 'list deployments.apps default'")
    verb, target, namespace, name = [*words, "", ""][:4]
    kind, _, subresource = target.partition("/")
    resource, _, group = kind.partition(".")
    action = RequestedAction(verb, group, resource, subresource, name)
    return any(allows(rule, action) for rule in _rules(objects, user, "" if namespace == ALL else namespace))


def rights_of(objects: Objects, user: str) -> list[str]:
    """All that the user may do, written like requests. The namespace * stands for the whole cluster."""
    return list(dict.fromkeys(islice(_rights(objects, user), MOST_RIGHTS)))


def gained_rights(before: Mapping[str, Document], now: Mapping[str, Document]) -> dict[str, list[str]]:
    """By user or group, what bindings to it allow now and did not before. Both have the keys of `objects`."""
    changed = [key for key in _bindings(now) if _bound(now, key) != _bound(before, key)]
    found: dict[str, list[str]] = {}
    for subject in dict.fromkeys(each for key in changed for each in _subjects(now[key])):
        had = set(_given(before, subject))
        if new := list(dict.fromkeys(each for each in _given(now, subject) if each not in had)):
            found[subject] = new
    return found


def _bindings(objects: Mapping[str, Document]) -> list[str]:
    return [key for key in objects if key.startswith(("rolebindings/", "clusterrolebindings/"))]


def _subjects(binding: Document) -> list[str]:
    return [
        f"{ACCOUNT_PREFIX}{each.get('namespace') or namespace_of(binding)}:{each['name']}"
        if each["kind"] == "ServiceAccount" else each["name"] for each in binding.get("subjects") or ()
    ]


def _bound(objects: Mapping[str, Document], key: str) -> tuple[list[str], list[PolicyRule]]:
    if "roleRef" not in (binding := objects.get(key, {})):
        return [], []
    reference, beside = binding["roleRef"], key.rpartition("/")[0].replace("rolebindings", "roles", 1)
    role = objects.get(f"{beside if reference['kind'] == 'Role' else 'clusterroles'}/{reference['name']}", {})
    return _subjects(binding), role.get("rules") or []


def _given(objects: Mapping[str, Document], subject: str) -> Iterator[str]:
    for key in _bindings(objects):
        subjects, rules = _bound(objects, key)
        parts = islice(split_rules(rules), MOST_RIGHTS if subject in subjects else 0)
        yield from (_written(part, namespace_of(objects[key]) or ALL) for part in parts)


def _rights(objects: Objects, user: str) -> Iterator[str]:
    everywhere = _rules(objects, user, "")
    yield from (_written(part, ALL) for part in split_rules(everywhere))
    for namespace in sorted({each.namespace for each in objects.all_of(ROLEBINDINGS)}):
        own = _rules(objects, user, namespace)[len(everywhere):]
        yield from (_written(part, namespace) for part in split_rules(own))


def _written(part: PolicyRule, namespace: str) -> str:
    if "nonResourceURLs" in part:
        return f"{part['verbs'][0]} {part['nonResourceURLs'][0]}"
    resource, slash, subresource = part["resources"][0].partition("/")
    target = ".".join(filter(None, (resource, part["apiGroups"][0]))) + slash + subresource
    return " ".join((part["verbs"][0], target, namespace, *part.get("resourceNames", ())))


def _rules(objects: Objects, name: str, namespace: str) -> list[PolicyRule]:
    """A user's rules; those for the whole cluster come first."""
    home = name.removeprefix(ACCOUNT_PREFIX).partition(":")[0]
    user = User(name, account_groups(home) if name.startswith(ACCOUNT_PREFIX) else (AUTHENTICATED,))
    return [grant.rule for grant in RbacAuthorizer(StoredPolicy(objects)).grants(user, namespace).rules]
