"""LimitPodHardAntiAffinityTopology: required anti-affinity between Pods may only keep them off a node, not off a whole
zone.

Source: ``plugin/pkg/admission/antiaffinity``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import dig

HOSTNAME = "kubernetes.io/hostname"
_TERMS = ("spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")


async def _validate(write: Write) -> None:
    for term in dig(write.obj, *_TERMS, default=()):
        if term.get("topologyKey") != HOSTNAME:
            why = (
                f"affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey {term.get('topologyKey')} "
                f"but only key {HOSTNAME} is allowed"
            )
            raise write.refusal(why)


PLUGIN = AdmissionPlugin(
    "LimitPodHardAntiAffinityTopology", lambda operation, what: operation in (CREATE, UPDATE) and what == "pods",
    validate=_validate, default=False,
)
