"""What controllers and kubelets last observed of each object, and did about it.

The last EACH_KEPT observations of each object and observer are kept, so that this is known for past instants too.
"""

from bisect import bisect_right
from dataclasses import dataclass

from orrery.controllers.events import Reconciled, WorkChanged
from orrery.kernel.bounded import BoundedDict
from orrery.node.events import ContainerChanged, PodWorkerChanged, ProbeResult, SandboxChanged
from orrery.run.events.titles import PodEvent, pod_state
from orrery.run.facts.handlers import Handlers

EACH_KEPT = 40
KEYS_KEPT = 6_000  # at most 60 MB; after an hour in class about 3 MB
KUBELET = "kubelet"


@dataclass(frozen=True, slots=True)
class Observation:
    """What an observer saw, and what it did. If there was nothing to do, the texts are empty."""

    time_ns: int
    event: int
    by: str
    source: str
    saw: str
    difference: str
    actions: tuple[str, ...]


class Observations:
    """The observations by (observer, key of the object)."""

    def __init__(self) -> None:
        self._acted = BoundedDict[tuple[str, str], list[Observation]](KEYS_KEPT)
        self._looked = BoundedDict[tuple[str, str], list[Observation]](KEYS_KEPT)

    def handlers(self) -> Handlers:
        return {
            Reconciled: self._reconciled, WorkChanged: self._worked,
            **dict.fromkeys((PodWorkerChanged, SandboxChanged, ContainerChanged, ProbeResult), self._pod_seen),
        }

    def acted(self, by: str, key: str, time_ns: int) -> Observation | None:
        """The last observation up to an instant after which the observer did something."""
        return _last(self._acted.get((by, key)), time_ns)

    def looked(self, by: str, key: str, time_ns: int) -> Observation | None:
        """The last observation up to an instant."""
        return _last(self._looked.get((by, key)), time_ns)

    def _reconciled(self, event: Reconciled) -> None:
        _keep(self._acted, (event.controller, event.key), Observation(
            event.time_ns, event.id, event.controller, event.source, event.observed, event.difference,
            tuple(event.actions),
        ))

    def _worked(self, event: WorkChanged) -> None:
        if event.change != "taken":
            _keep(self._looked, (event.controller, event.key), Observation(
                event.time_ns, event.id, event.controller, event.source, "", event.reason, (),
            ))

    def _pod_seen(self, event: PodEvent) -> None:
        by = event.source.rpartition("/")[2]
        observation = Observation(event.time_ns, event.id, by, event.source, pod_state(event), "", ())
        _keep(self._acted, (by, event.pod), observation)


def _keep(
    kept: BoundedDict[tuple[str, str], list[Observation]], key: tuple[str, str], observation: Observation
) -> None:
    mine = kept.setdefault(key, [])
    mine.append(observation)
    if len(mine) > EACH_KEPT:
        del mine[0]
    kept.move_to_end(key)


def _last(observations: list[Observation] | None, time_ns: int) -> Observation | None:
    if not observations:
        return None
    at = bisect_right(observations, time_ns, key=lambda observation: observation.time_ns) - 1
    return observations[at] if at >= 0 else None
