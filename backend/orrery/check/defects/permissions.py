"""Programs that seem to lack permissions. A stand-in never calls the API server, and the real cluster may have further
roles, so these are only doubts."""

import re
from collections.abc import Iterator, Sequence

from orrery.check.defects.defect import Defect, doubt
from orrery.check.fields.context import is_built_in, settings_of
from orrery.check.input.application import OwnApplication
from orrery.check.input.placeholders import account_of
from orrery.check.input.pod_specs import spec_path
from orrery.check.phrases import kind_and_name
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, namespace_of, uid_of
from orrery.machinery.policies.rbac import SERVICE_ACCOUNT, RequestedAction, allows
from orrery.run.trials.layout import ClusterLayout

ELECTS = re.compile(r"(?im)(?:-|^|_)leader[-_]elect(?:ion)?(?:[= ]true\b| ?$| -)")
_AUTOMOUNT = "automountServiceAccountToken"
LOCK = re.compile(r"resource-lock[= ](\w+)")
_LOCK_GROUPS = {"leases": "coordination.k8s.io", "configmaps": "", "endpoints": ""}
_BUILT_IN_ROLE = re.compile(r"cluster-admin|admin|edit|view|system:.*|extension-apiserver-authentication-reader")


def missing_permissions(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the workloads whose bindings lead nowhere, or whose roles do not let them elect a leader."""
    bindings = _bindings_by_account(application)
    for key, workload in layout.workloads.items():
        if application.has_own_placement or uid_of(application.document_of(key)):
            continue  # exports usually leave out the roles
        pod, namespace = workload.template["spec"], namespace_of(workload.document)
        account, path = account_of(pod).name, f"{spec_path(workload.document)}.serviceAccountName"
        namesakes = bindings.get(account, {})
        strays = [
            each for each in namesakes if each != namespace
            and account != "default" and f"{each}/ServiceAccount/{account}" not in application.given
        ]
        own = (binding for each in (namespace, *strays) for binding in namesakes.get(each, ()))
        roles = {name: application.document_of(name) for name in map(_role_of, own)}
        for other in strays if namespace != application.usual_namespace else ():  # that one may be chosen with -n
            yield doubt(application, key, path, localized(
                "it runs in the namespace {own}, but a binding names its ServiceAccount {name} in {other}",
                own=namespace, name=account, other=other,
            ), f"binding in {other}")
        for name in (name for name in roles if not roles[name] and not _BUILT_IN_ROLE.fullmatch(name.split("/")[2])):
            yield doubt(application, key, path, localized(
                "its ServiceAccount is bound to {role}, which is not in the input", role=kind_and_name(name),
            ), name)
        is_known = all(each and "aggregationRule" not in each for each in roles.values())
        if is_known and not roles.keys() & application.invalid and _cannot_elect(pod, [*roles.values()]):
            yield doubt(application, key, path, localized(
                "it elects a leader, but no role in the input lets it get and update the lock (usually a Lease), so "
                "its Pods may be ready and yet do nothing",
            ), "leader election")
        by_default = application.document_of(f"{namespace}/ServiceAccount/{account}").get(_AUTOMOUNT, True)
        has_token = pod.get(_AUTOMOUNT, by_default) or re.search("(?i)token|kubeconfig", str(pod.get("volumes")))
        if not has_token and any(ELECTS.search(settings_of(each)) for each in pod["containers"]):
            yield doubt(application, key, path, localized(
                "it elects a leader, but has no token for the API server because {field} is false", field=_AUTOMOUNT,
            ), "token")


def _bindings_by_account(application: OwnApplication) -> dict[str, dict[str, list[Object]]]:
    """Returns the input's bindings by the name, and then the namespace, of the ServiceAccounts that they name."""
    found: dict[str, dict[str, list[Object]]] = {}
    for binding in filter(is_built_in, application.valid_objects("RoleBinding", "ClusterRoleBinding").values()):
        for subject in binding.get("subjects", ()):
            name, namespace = subject.get("name", ""), subject.get("namespace") or namespace_of(binding)
            if as_user := re.fullmatch("system:serviceaccount:([^:]+):(.+)", name):
                namespace, name = as_user.groups()
            if as_user or subject.get("kind") == SERVICE_ACCOUNT:
                found.setdefault(name, {}).setdefault(namespace or application.usual_namespace, []).append(binding)
    return found


def _role_of(binding: Object) -> str:
    """Returns the key of the role that a binding grants."""
    kind = f"{namespace_of(binding)}/Role" if dig(binding, "roleRef", "kind") == "Role" else "/ClusterRole"
    return f"{kind}/{dig(binding, 'roleRef', 'name')}"


def _cannot_elect(pod: Object, roles: Sequence[Object]) -> bool:
    """Tells whether a container asks for leader election, although no role lets it use any possible lock."""
    rules = [{**rule, "resourceNames": []} for each in filter(is_built_in, roles) for rule in each.get("rules", ())]
    for settings in filter(ELECTS.search, map(settings_of, pod["containers"])):
        locks = [name for name in _LOCK_GROUPS if name in "".join(LOCK.findall(settings))] or [*_LOCK_GROUPS]
        needs = ([RequestedAction(verb, _LOCK_GROUPS[one], one) for verb in ("get", "update")] for one in locks)
        if not any(all(any(allows(rule, each) for rule in rules) for each in actions) for actions in needs):
            return True
    return False
