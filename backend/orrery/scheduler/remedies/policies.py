"""Remedies that change what a namespace admits: its quotas, LimitRanges and Pod Security level."""

from __future__ import annotations

from orrery.kernel import localized
from orrery.machinery.objects import Document, dig, drop, put
from orrery.machinery.policies.limit_ranges import CONTAINER, with_default_resources
from orrery.machinery.policies.pod_security import PREFIX
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, RemedyKind


def _amounts(text: str) -> dict[str, str]:
    """Reads ``requests.cpu=2, pods=5``."""
    return {name: amount for name, _, amount in (each.rpartition("=") for each in text.split(", "))}


class RaiseQuota(RemedyKind):
    name = "raise-quota"
    text = localized("raise the ResourceQuota {quota} to {amounts}")
    effort = 400

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        key = ("ResourceQuota", draft.info.namespace, arguments["quota"])
        quota = draft.get(*key)
        hard = dig(quota, "spec", "hard") or dig(quota, "status", "hard", default={})
        return draft.put(*key, put(quota, "spec", "hard", value={**hard, **_amounts(arguments["amounts"])}))


class AddLimitRange(RemedyKind):
    name = "add-limit-range"
    text = localized("give the namespace {namespace} a LimitRange with defaults, for example {amounts}")
    effort = 200

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        item: Document = {"type": CONTAINER}
        for field, amount in _amounts(arguments["amounts"]).items():
            part, _, resource = field.partition(".")
            item = put(item, "default" if part == "limits" else "defaultRequest", resource, value=amount)
        name, namespace = "default-resources", arguments["namespace"]
        made = {
            "apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": name, "namespace": namespace},
            "spec": {"limits": [item]},
        }
        draft.pod = with_default_resources(draft.pod, made)
        return ("LimitRange", namespace, name) not in draft.cluster.objects and draft.put(
            "LimitRange", namespace, name, made
        )


class RelaxLimitRange(RemedyKind):
    name = "relax-limit-range"
    text = localized("relax {bounds} in the LimitRange {name}")
    effort = 450

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        key = ("LimitRange", draft.info.namespace, arguments["name"])
        items = draft.get(*key)["spec"]["limits"]
        for bound in arguments["bounds"].split(", "):
            kind, field, resource = bound.split(".", 2)
            items = [drop(each, field, resource) if each.get("type") == kind else each for each in items]
        return draft.put(*key, put(draft.get(*key), "spec", "limits", value=items))


class LowerPodSecurity(RemedyKind):
    """Only for a Pod that asks for more than the level allows; it has no command, so that nobody pastes it unread."""

    name = "lower-pod-security"
    text = localized(
        "lower the Pod Security level of the whole namespace {namespace} to {level}, but only if the Pod really needs "
        "these privileges",
    )
    effort = 700

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        key = ("Namespace", "", arguments["namespace"])
        return draft.put(*key, put(draft.get(*key), "metadata", "labels", f"{PREFIX}enforce", value=arguments["level"]))
