"""The claim about stories: what an ending says is true of the cluster at that instant.

It reads the English sentence, as a student would, and compares it with the stored objects and the real processes.
"""

import re
from collections.abc import Callable

from orrery.chaos.outcome import BrokenInvariant
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    controller_of,
    dig,
    find_condition,
    is_deleting,
    name_of,
    node_name_of,
    pod_is_active,
    pod_is_ready,
)
from orrery.machinery.resources import NODES, PODDISRUPTIONBUDGETS, PODS
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.objects.stored import top_owner
from orrery.run.narration.stories.story import LiveStory
from orrery.run.simulation import Simulation
from orrery.run.words.names import pod_name

CLAIM = "EndingHolds"


class EndingWitness:
    """`judged` counts the endings that have made a claim which it can check."""

    def __init__(self, run: Simulation) -> None:
        self._run = run
        self._objects = run.projections.objects
        self._etcd = EtcdClusterView(run.cluster)
        self.broken: list[BrokenInvariant] = []
        self.endings = self.judged = 0
        self._rules: dict[str, Callable[..., bool]] = {
            r"^(\S+) now has (\d+) Pods? ready": self._has_ready,
            r"rollout is complete after [^:]+: (\S+) has (\d+) Pods? ready": self._is_rolled_out,
            r"(\S+) is running on (\S+), after": self._runs_on,
            r"^(\S+) is ready again": lambda name: any(map(self._serves, self._pods(name))),
            r"^(\S+) has no running Pods": lambda name: not self._active(name),
            r"^No Pod of (\S+) is left": lambda name: not self._active(name),
            r"^Pod (\S+) is gone": lambda name: not self._pods(name),
            r"^(\S+) stays Pending": self._is_refused,
            r"(\S+) keeps (?:exiting|running out)": self._has_restarted,
            r"the image (\S+) cannot be pulled": self._cannot_pull,
            r"^(\S+) is drained": self._is_drained,
            r"^The budget (\S+) requires": self._allows_none,
            r"^(\S+) has no liveness probe": lambda name: "livenessProbe" not in str(self._pods(name)),
            r"so (\S+) leads\.|^(\S+) leads, and": self._leads,
            r"A majority takes (\d+) of": self._has_no_quorum,
            r"^(worker-\d+) is back": lambda host: run.kernel.hosts[host].up,
            r"^(worker-\d+) is (marked NotReady|still not Ready)": lambda host, _: not self._is_ready(host),
            r"stay Terminating until (worker-\d+) is back": lambda host: any(map(is_deleting, self._pods_on(host))),
            r"^So many nodes": lambda: sum(not condition_is_true(one, "Ready") for one in self._nodes()) > 1,
            r"^No other (scheduler|controller manager) can": self._has_no_leader,
            r"no Service is down": lambda: not self._outages(),
            r"(?<!no Service) (?:is|are) down": lambda: bool(self._outages()),
            r"^(?:.*\. )?The (\S+) application came back": lambda space: space not in self._outages(),
        }
        run.projections.stories.listeners.append(self._ended)

    def _ended(self, story: LiveStory) -> None:
        sentence = str(story.steps[-1].text.sentence)
        found = [(rule, said) for pattern, rule in self._rules.items() if (said := re.search(pattern, sentence))]
        self.endings, self.judged = self.endings + 1, self.judged + bool(found)
        for rule, said in found:
            if "…" not in said[0] and not rule(*filter(None, said.groups())):
                self.broken.append(BrokenInvariant(CLAIM, f"'{story.title}' ends with: {sentence}"))

    # -- Pods

    def _pods(self, name: str) -> list[Object]:
        return [each.document for each in self._objects.all_of(PODS) if pod_name(each.name) == name]

    def _pods_on(self, host: str) -> list[Object]:
        return [each.document for each in self._objects.all_of(PODS) if node_name_of(each.document) == host]

    def _active(self, workload: str) -> list[Object]:
        pods = [each for each in self._objects.all_of(PODS) if pod_is_active(each.document)]
        return [each.document for each in pods if (top := top_owner(each, self._objects)) and top.name == workload]

    def _serves(self, pod: Object) -> bool:
        return pod_is_ready(pod) and self._run.kernel.hosts[node_name_of(pod)].up

    def _has_ready(self, workload: str, count: str) -> bool:
        return [self._serves(pod) for pod in self._active(workload)] == [True] * int(count)

    def _is_rolled_out(self, workload: str, count: str) -> bool:
        labels = (pod["metadata"]["labels"] for pod in self._active(workload))
        versions = {each.get("pod-template-hash") or each.get("controller-revision-hash") for each in labels}
        return self._has_ready(workload, count) and len(versions) <= 1

    def _runs_on(self, name: str, host: str) -> bool:
        return any(self._serves(pod) and node_name_of(pod) == host for pod in self._pods(name))

    def _is_refused(self, name: str) -> bool:
        return any(dig(find_condition(pod, "PodScheduled"), "status") == "False" for pod in self._pods(name))

    def _has_restarted(self, name: str) -> bool:
        return any(re.search(r"'restartCount': [1-9]", str(pod["status"])) for pod in self._pods(name))

    def _cannot_pull(self, image: str) -> bool:
        statuses = (str(each.document.get("status")) for each in self._objects.all_of(PODS))
        return any(image in each and re.search("ErrImage|ImagePullBackOff|InvalidImage", each) for each in statuses)

    # -- nodes and budgets

    def _nodes(self) -> list[Object]:
        return [each.document for each in self._objects.all_of(NODES)]

    def _is_ready(self, host: str) -> bool:
        return any(name_of(node) == host and condition_is_true(node, "Ready") for node in self._nodes())

    def _is_drained(self, host: str) -> bool:
        owners = ((controller_of(pod) or {}).get("kind") for pod in self._pods_on(host) if pod_is_active(pod))
        return all(kind in ("DaemonSet", "Node") for kind in owners)

    def _allows_none(self, name: str) -> bool:
        budgets = (each for each in self._objects.all_of(PODDISRUPTIONBUDGETS) if each.name == name)
        return any(not dig(each.document, "status", "disruptionsAllowed") for each in budgets)

    # -- the control plane and the Services

    def _leads(self, host: str) -> bool:
        raft = self._etcd.raft(f"{host}/etcd")
        return raft is not None and raft.role.name == "leader"

    def _has_no_quorum(self, needed: str) -> bool:
        """It is only refuted if enough members run and no link is broken."""
        running = sum(self._etcd.state(member) == "running" for member in self._etcd.voters)
        return running < int(needed) or any(not link.healthy for link in self._run.kernel.network.links())

    def _has_no_leader(self, role: str) -> bool:
        name = f"kube-{role.replace(' ', '-')}"
        return not self._run.projections.inquire().silences.works(name, self._run.kernel.now_ns)

    def _outages(self) -> list[str]:
        """Returns the namespaces in which a Service is down. Other claims compare that with real requests."""
        lasting = self._run.projections.availability.lasting()
        return [each.service.partition("/")[0] for each in lasting if each.state != "partly" and not each.is_starting]
