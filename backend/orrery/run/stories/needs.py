"""What a Pod or a Service needs from others and does not get: an object, a volume, a port or an address."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, node_name_of, uid_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS
from orrery.run.stories import names
from orrery.run.stories.instant import RunAtInstant
from orrery.run.stories.pods import NEEDED
from orrery.run.stories.steps import StoryStep


class UnmetNeeds(RunAtInstant):
    def _withheld(self, pod: Object, obstacle: StoryStep) -> Iterator[StoryStep]:
        """The deletion of an object that an obstacle names, and the warnings about the Pod's unbound claims."""
        namespace = pod["metadata"]["namespace"]
        for kind in NEEDED:
            for step in self._log.of_kind(f"deleted {kind}", self._at_ns):
                where, _, name = step.name.partition("/")
                is_named = where == namespace and f'{kind.lower()} "{name}"' in obstacle.detail
                if is_named and self._log.of(step.subject, self._at_ns)[-1] is step:
                    yield step
        for volume in dig(pod, "spec", "volumes", default=()):
            name = dig(volume, "persistentVolumeClaim", "claimName", default="")
            claim = self._document(PERSISTENTVOLUMECLAIMS, namespace, name)
            if claim is not None and dig(claim, "status", "phase") != "Bound":
                address = f"object:object/{PERSISTENTVOLUMECLAIMS.plural}/{namespace}/{name}"
                yield from filter(None, [self._last(address, "warned")])

    def _unserved(self, service: Object, ready: Sequence[Object], since: StoryStep) -> list[StoryStep]:
        """Why a Service may not answer although it has endpoints. `since`: its line about them."""
        steps = []
        for port in dig(service, "spec", "ports", default=()):
            target = port.get("targetPort", port.get("port"))
            if ready and port.get("protocol", "TCP") == "TCP" and all(self._is_closed(pod, target) for pod in ready):
                text = localized(
                    "forwards to port {port}, where no Pod listens",
                    "어느 Pod도 열지 않은 {port} 포트로 전달합니다",
                    port=names.cut(str(target)),
                )
                steps.append(replace(since, text=text, tone="bad", setting=f"targetPort={names.cut(str(target))}"))
        if dig(service, "spec", "type") == "LoadBalancer" and not dig(service, "status", "loadBalancer", "ingress"):
            text = (
                localized("waits for the cloud's load balancer", "클라우드의 로드 밸런서를 기다립니다")
                if self._cluster.config.cloud is not None
                else localized(
                    "has no cloud, so the external IP stays pending", "클라우드가 없어 외부 IP가 pending에 머뭅니다"
                )
            )
            steps.append(self._running(names.CLUSTER, text, since))
        return steps

    def _is_closed(self, pod: Object, port: int | str) -> bool:
        """Only a container that still runs tells on which ports it listens."""
        if isinstance(port, str):
            declared = (each for container in pod["spec"]["containers"] for each in container.get("ports") or ())
            return all(each.get("name") != port for each in declared)
        node = self._cluster.pods.nodes.get(node_name_of(pod))
        containers = node.machine.observed_in(uid_of(pod)) if node is not None else []
        return bool(containers) and not any(container.accepts(port) for container in containers)
