"""Fills in the rules of ClusterRoles that combine others, such as ``admin``, ``edit`` and ``view``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import Document, dig, labels_of, name_of
from orrery.machinery.resources import CLUSTERROLES
from orrery.machinery.selectors import from_object


class ClusterRoleAggregationController(Controller):
    """Keys are ClusterRoles with an ``aggregationRule``."""

    name = "clusterrole-aggregation"
    compares = localized("an aggregated ClusterRole's rules vs. the rules of the selected roles")

    def start(self) -> None:
        self._roles = self.informers.of(CLUSTERROLES)
        self._roles.add_handlers(self._changed, lambda _, new: self._changed(new), self._changed)

    def _changed(self, changed: Mapping[str, Any]) -> None:
        """Any role may be a part of any other."""
        for role in self._roles.cache.list():
            if role.get("aggregationRule"):
                self.enqueue(role)

    async def sync(self, key: str) -> None:
        role = cached(self._roles.cache, key)
        if role is None or not role.get("aggregationRule"):
            return
        rules = self._combined(role)
        if rules == (role.get("rules") or []):
            return
        await self.api.patch(CLUSTERROLES, key, {"rules": rules})
        self.acted(
            key,
            observed=localized("a ClusterRole that it selects has changed"),
            difference=localized("its rules are out of date"),
            actions=[localized("updated its rules ({count} in total)", count=len(rules))],
        )

    def _combined(self, role: Document) -> list[Document]:
        selectors = [from_object(one) for one in dig(role, "aggregationRule", "clusterRoleSelectors") or ()]
        rules: list[Document] = []
        for other in sorted(self._roles.cache.list(), key=name_of):
            if name_of(other) != name_of(role) and any(one.matches(labels_of(other)) for one in selectors):
                rules += [rule for rule in other.get("rules") or () if rule not in rules]
        return rules
