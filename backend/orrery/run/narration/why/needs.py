"""What a Pod or a Service needs from others and does not get: an object, a volume or an address."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS
from orrery.run.facts.causal.log import CausalFact
from orrery.run.facts.causal.pods import NEEDED
from orrery.run.narration.why.instant import RunAtInstant
from orrery.run.words import names


class UnmetNeeds(RunAtInstant):
    def _withheld(self, pod: Object, obstacle: CausalFact) -> Iterator[CausalFact]:
        """The deletion of an object that an obstacle names, and the warnings about the Pod's unbound claims."""
        namespace = pod["metadata"]["namespace"]
        for kind in NEEDED:
            for fact in self._log.of_kind(f"deleted {kind}", self._at_ns):
                where, _, name = fact.name.partition("/")
                is_named = where == namespace and f'{kind.lower()} "{name}"' in obstacle.detail
                if is_named and self._log.of(fact.subject, self._at_ns)[-1] is fact:
                    yield fact
        for volume in dig(pod, "spec", "volumes", default=()):
            name = dig(volume, "persistentVolumeClaim", "claimName", default="")
            claim = self._document(PERSISTENTVOLUMECLAIMS, namespace, name)
            if claim is not None and dig(claim, "status", "phase") != "Bound":
                address = f"object:object/{PERSISTENTVOLUMECLAIMS.plural}/{namespace}/{name}"
                yield from filter(None, [self._last(address, "warned")])

    def _unserved(self, service: Object, since: CausalFact) -> list[CausalFact]:
        """Why a Service may not answer although it has endpoints. `since`: its line about them."""
        facts = []
        if dig(service, "spec", "type") == "LoadBalancer" and not dig(service, "status", "loadBalancer", "ingress"):
            text = (
                localized("is waiting for the cloud load balancer")
                if self._cluster.config.cloud is not None
                else localized("has no cloud provider, so the external IP stays pending")
            )
            facts.append(self._running(names.CLUSTER, text, since))
        return facts
