"""Writes into a ValidatingAdmissionPolicy's status which of its expressions do not fit the kinds that it is for."""

from __future__ import annotations

from typing import Any

from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import Document, dig, meta
from orrery.machinery.policies import policy_warnings
from orrery.machinery.policies.policy_warnings import CheckedKind
from orrery.machinery.resources import VALIDATINGADMISSIONPOLICIES, by_kind, lookup
from orrery.machinery.wire import StatusError


class PolicyStatusController(Controller):
    """Keys are policies."""

    name = "validatingadmissionpolicy-status"
    compares = localized("a policy's expressions vs. the schemas of the matching resources")

    def start(self) -> None:
        self._policies = self.informers.of(VALIDATINGADMISSIONPOLICIES)
        self._policies.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), lambda _: None)

    async def sync(self, key: str) -> None:
        policy = cached(self._policies.cache, key)
        if policy is None or dig(policy, "status", "observedGeneration") == meta(policy).get("generation"):
            return
        found = await self._warnings(policy)
        checking = {"expressionWarnings": found} if found else {}
        status = {"observedGeneration": meta(policy).get("generation"), "typeChecking": checking}
        await self.api.update(VALIDATINGADMISSIONPOLICIES, {**policy, "status": status}, "status")
        self.acted(
            key,
            observed=localized("a new version of the policy"),
            difference=localized("its expressions have not been checked"),
            actions=[localized("recorded the result (warnings: {count})", count=len(found))],
        )

    async def _warnings(self, policy: Document) -> list[Document]:
        kinds = [await self._described(*target) for target in policy_warnings.targets(policy)]
        param, params = dig(policy, "spec", "paramKind"), None
        if param is not None:
            group, _, version = param["apiVersion"].rpartition("/")
            params = await self._described(group, version, "", str(param["kind"]))
        return policy_warnings.warnings(policy, [kind for kind in kinds if kind is not None], params)

    async def _described(self, group: str, version: str, plural: str, kind: str = "") -> CheckedKind | None:
        """A kind by its plural or its name, with its schema; None if the API server publishes none."""
        api_version = f"{group}/{version}" if group else version
        found = lookup(group, version, plural) if plural else by_kind(api_version, kind)
        if found is not None:
            return CheckedKind(api_version, found.kind, found.schema) if found.schema is not None else None
        path = f"apis/{group}/{version}"
        try:
            listed: Any = await self.api.ask("GET", f"/{path}")
            published: Any = await self.api.ask("GET", f"/openapi/v3/{path}")
        except StatusError:
            return None
        name = kind or next((one["kind"] for one in listed.get("resources") or () if one["name"] == plural), "")
        wanted = {"group": group, "version": version, "kind": name}
        schemas = dig(published, "components", "schemas", default={}).values()
        schema = next((one for one in schemas if wanted in one.get("x-kubernetes-group-version-kind", ())), None)
        return CheckedKind(api_version, name, schema) if schema is not None else None
