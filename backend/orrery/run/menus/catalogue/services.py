"""Actions on a Service: one request, steady traffic, and a NetworkPolicy that blocks it."""

import re

from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of, uid_of
from orrery.machinery.resources import DEPLOYMENTS, NETWORKPOLICIES, PODS, SERVICES
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import apply, kubectl, pairs
from orrery.run.menus.catalogue.objects import KEY, VALUE
from orrery.run.menus.catalogue.subject import DELETED_SERVICE, MenuSubject
from orrery.run.menus.catalogue.value_rules import numbers
from orrery.run.menus.catalogue.workloads import replicas, scale

ON = ("services",)
DNS_PORT = 53
REQUEST = "request"
VISITORS_IMAGE = "orrery/visitors"
FIRST_VISITORS, MOST_VISITORS = 2, 20
_VISITOR_COUNT = numbers(0, MOST_VISITORS)


def _url(it: MenuSubject) -> str:
    """The address of its first TCP port other than that of DNS; "" if it has none. Nothing translates the ports of a
    headless Service, so there it is the Pods' own port."""
    is_headless = it.spec.get("clusterIP") == "None"
    ports = [
        each["targetPort"] if is_headless and isinstance(each.get("targetPort"), int) else each["port"]
        for each in it.spec.get("ports") or () if each.get("protocol", "TCP") == "TCP" and each["port"] != DNS_PORT
    ]
    return "" if not ports else f"http://{it.name}" if 80 in ports else f"http://{it.name}:{ports[0]}"


def request_pod(it: MenuSubject) -> str:
    return it.view.free_name(PODS, it.namespace, "curl")


def _request(it: MenuSubject, _: Values) -> str:
    once = ("--rm", "-i", "--quiet", "--restart=Never", "--image=curlimages/curl")
    return kubectl(it, "run", request_pod(it), *once, "--", "curl", "-sS", "-m", "10", _url(it))


def _visitors(it: MenuSubject) -> MenuSubject | None:
    """The Deployment that sends steady traffic to this Service."""
    for each in it.view.all_of(DEPLOYMENTS, it.namespace):
        found = it.view.subject_of(DEPLOYMENTS, each)
        words = ("", *(found.container.get("command") or ()), *(found.container.get("args") or ()))
        if VISITORS_IMAGE in found.container.get("image", "") and re.match(rf"http://{it.name}($|[:/.])", words[-1]):
            return found
    return None


def _visitor_count(it: MenuSubject) -> int:
    return replicas(found) if (found := _visitors(it)) else 0


def _set_traffic(it: MenuSubject, count: object) -> str:
    if found := _visitors(it):
        return scale(found, count)
    name = it.view.free_name(DEPLOYMENTS, it.namespace, f"{it.name[:40]}-visitors")
    options = (f"--image={VISITORS_IMAGE}:1.0", f"--replicas={count}")
    return kubectl(it, "create", "deployment", name, *options, "--", "visitors", _url(it))


def _selector_form(it: MenuSubject) -> list[FormInput]:
    key, value = next(iter((it.spec.get("selector") or {"app": it.name}).items()))
    return [FormInput("key", KEY, key), FormInput("value", VALUE, value)]


def _set_selector(it: MenuSubject, form: Values) -> str:
    """Other keys stay. A new key replaces the one that the form began with."""
    old = it.spec.get("selector") or {}
    kept = old if form["key"] in old else dict([*old.items()][1:])
    return kubectl(it, "set", "selector", it.reference, pairs({**kept, form["key"]: form["value"]}))


def _previous_selector(it: MenuSubject) -> str:
    own = (each for each in it.view.versions(SERVICES, it.namespace, it.name) if uid_of(each) == uid_of(it.document))
    selectors = (dig(each, "spec", "selector") for each in own)
    return next((pairs(each) for each in selectors if each and each != it.spec.get("selector")), "")


def _recreate(it: MenuSubject, _: Values) -> str:
    """Like a manifest that is applied again, it gets a new address."""
    spec = {key: value for key, value in it.spec.items() if not key.startswith("clusterIP") or value == "None"}
    kept = ("name", "namespace", "labels", "annotations")
    metadata = {key: value for key, value in it.document["metadata"].items() if key in kept}
    return apply({"apiVersion": SERVICES.api_version, "kind": SERVICES.kind, "metadata": metadata, "spec": spec})


def _policy_name(it: MenuSubject) -> str:
    return f"block-{it.name}"


def _is_blocked(it: MenuSubject) -> bool:
    return it.view.get(NETWORKPOLICIES, it.namespace, _policy_name(it)) is not None


def _callers(it: MenuSubject) -> list[str]:
    """The labels by which the Deployments of its namespace select their Pods."""
    selectors = (each["spec"]["selector"] for each in it.view.all_of(DEPLOYMENTS, it.namespace) if "spec" in each)
    return sorted({"=".join(pair) for each in selectors for pair in (each.get("matchLabels") or {}).items()})


def _block(it: MenuSubject, form: Values) -> str:
    key, _, value = form.get("caller", "").partition("=")
    rules = {"ingress": [{"from": [{"podSelector": {"matchLabels": {key: value}}}]}]} if key else {}
    return apply({
        "apiVersion": NETWORKPOLICIES.api_version, "kind": NETWORKPOLICIES.kind,
        "metadata": {"name": _policy_name(it), "namespace": it.namespace},
        "spec": {"podSelector": {"matchLabels": it.spec["selector"]}, "policyTypes": ["Ingress"], **rules},
    })


def _block_note(it: MenuSubject) -> str:
    if not any(dig(each, "spec", "ingress") for each in it.view.all_of(NETWORKPOLICIES, it.namespace)):
        return ""
    return localized("Policies are additive: traffic that another policy allows still gets through.")


def _takes_traffic(it: MenuSubject) -> bool:
    return bool(_url(it)) and labels_of(it.document).get("component") != "apiserver"


ACTIONS = (
    MenuAction(
        REQUEST, localized("Send a request"), ON, "sequence", place="usual", effect="report",
        line=_request, when=_takes_traffic,
    ),
    MenuAction(
        "more-traffic", localized("More traffic"), ON, "plus", place="usual",
        line=lambda it, _: _set_traffic(it, min(MOST_VISITORS, 2 * _visitor_count(it) or FIRST_VISITORS)),
        when=lambda it: _takes_traffic(it) and _visitor_count(it) < MOST_VISITORS,
    ),
    MenuAction(
        "less-traffic", localized("Less traffic"), ON, "minus", place="usual",
        line=lambda it, _: _set_traffic(it, _visitor_count(it) // 2), when=_visitor_count,
    ),
    MenuAction(
        "traffic", localized("Set the traffic"), ON, "charts",
        line=lambda it, form: _set_traffic(it, form["visitors"]), when=_takes_traffic,
        form=lambda it: [FormInput("visitors", localized("Visitors"), _visitor_count(it), _VISITOR_COUNT)],
        note=lambda it: localized("Each visitor is a Pod that sends a request every two seconds."),
    ),
    MenuAction(
        "selector", localized("Change the selector"), ON, "search", form=_selector_form,
        line=_set_selector, undo="restore-selector",
    ),
    MenuAction(
        "restore-selector", localized("Previous selector"), ON, "undo", place="usual",
        line=lambda it, _: kubectl(it, "set", "selector", it.reference, _previous_selector(it)),
        when=_previous_selector,
    ),
    MenuAction(
        "recreate", localized("Create it again"), (DELETED_SERVICE,), "undo", place="usual",
        line=_recreate,
    ),
    MenuAction(
        "block", localized("Block with a NetworkPolicy"), ON, "shield", place="usual",
        line=_block, when=lambda it: it.spec.get("selector") and not _is_blocked(it),
        danger=True, note=_block_note, undo="unblock",
    ),
    MenuAction(
        "allow-only", localized("Allow only one caller"), ON, "shield", undo="unblock",
        line=_block, when=lambda it: it.spec.get("selector") and _callers(it),
        form=lambda it: [FormInput("caller", localized("Pods with the label"), choices=_callers(it))],
    ),
    MenuAction(
        "unblock", localized("Unblock"), ON, "heal", place="usual",
        line=lambda it, _: kubectl(it, "delete", f"networkpolicy/{_policy_name(it)}"), when=_is_blocked,
    ),
)
