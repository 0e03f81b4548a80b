"""The kinds that exist in the cluster right now besides the built-in ones, and the groups that do not answer."""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.kinds.apiservices import AVAILABLE
from orrery.machinery.kinds.customresourcedefinitions import ESTABLISHED
from orrery.machinery.objects import condition_is_true, dig
from orrery.machinery.resources import APISERVICES, CUSTOMRESOURCEDEFINITIONS, Resource


async def custom_kinds(api: ApiClient) -> list[Resource]:
    """One kind for each definition, in its preferred version."""
    crds, _ = await api.list(CUSTOMRESOURCEDEFINITIONS)
    return [kinds_of(crd)[0] for crd in crds if condition_is_true(crd, ESTABLISHED) and kinds_of(crd)]


async def namespaced_kinds(api: ApiClient) -> list[Resource]:
    """The custom kinds that are namespaced."""
    return [kind for kind in await custom_kinds(api) if kind.namespaced]


async def unavailable_groups(api: ApiClient) -> list[str]:
    """The group versions of aggregated API servers that are not available: "metrics.k8s.io/v1beta1"."""
    services, _ = await api.list(APISERVICES)
    return sorted(
        f"{dig(one, 'spec', 'group')}/{dig(one, 'spec', 'version')}" for one in services
        if dig(one, "spec", "service") is not None and not condition_is_true(one, AVAILABLE)
    )
