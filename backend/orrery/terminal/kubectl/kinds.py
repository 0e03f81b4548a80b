"""The kinds that the server has beyond the built-in ones: custom resources, and those of aggregated servers.

kubectl knows the built-in kinds from its cache. It asks the server when a command names another one.
"""

from __future__ import annotations

from collections.abc import Iterable

from orrery.client import ApiClient
from orrery.machinery.resource import Resource
from orrery.machinery.resources import RESOURCES, by_name
from orrery.machinery.serving.served import BUILT_IN, ServedKinds
from orrery.machinery.wire import StatusError

AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json"


class KnownKinds:
    """What one run of kubectl knows."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api
        self._asked = False
        self.served: ServedKinds = BUILT_IN

    async def learn_names(self, words: Iterable[str]) -> None:
        """Makes sure that the types named by arguments are known, if they exist."""
        for word in words:
            for name in word.partition("/")[0].lower().split(","):
                if name and by_name(name) is None and not any(name in kind.categories for kind in RESOURCES):
                    await self.learn()

    async def learn(self) -> None:
        """Asks the server, once."""
        if self._asked:
            return
        self._asked = True
        try:
            groups = (await self._api.ask("GET", "/apis", accept=AGGREGATED)).get("items") or ()
        except StatusError:
            return
        self.served = ServedKinds(
            Resource(
                group["metadata"]["name"], version["version"], one["resource"], one.get("singularResource", ""),
                one["responseKind"]["kind"], namespaced=one["scope"] == "Namespaced",
                short_names=tuple(one.get("shortNames") or ()), categories=tuple(one.get("categories") or ()),
                verbs=tuple(one["verbs"]),
            )
            for group in groups for version in group["versions"] for one in version["resources"]
            if BUILT_IN.lookup(group["metadata"]["name"], version["version"], one["resource"]) is None
        )


async def served_kind(api: ApiClient, api_version: str, kind: str) -> Resource | None:
    """The kind of a document: a built-in one, or one that the server has now; None if there is none."""
    known = KnownKinds(api)
    if known.served.by_kind(api_version, kind) is None:
        await known.learn()
    return known.served.by_kind(api_version, kind)


def named(word: str, kinds: ServedKinds) -> Resource | None:
    """The kind by any of its names."""
    wanted = word.lower()
    for kind in kinds.custom:
        if wanted in (kind.plural, kind.singular, kind.group_resource, *kind.short_names):
            return by_name(word) or kind
    return by_name(word)
