"""The witness: real requests from every client, and how they ended."""

from functools import partial
from typing import NamedTuple

from orrery.chaos.diagnosis.applications import NAMESPACE, CallingApplication
from orrery.images.apps.calls import answer_to, failure, target_of
from orrery.kernel import NO_CAUSE, SECOND, Process, RpcError, TimeoutExpired, sleep
from orrery.machinery.objects import is_deleting, labels_of, node_name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.node.containerd.running import Running
from orrery.run.simulation import Simulation
from orrery.userland.program import Execution

EVERY_NS = 2 * SECOND


class WitnessedRequest(NamedTuple):
    """`problem` "": it has succeeded."""

    service: str
    pod: str
    sent_ns: int
    ended_ns: int
    problem: str


class Witness:
    """It asks from each container of a Pod that calls a Service, until that Pod is deleted. A hung one waits."""

    def __init__(self, run: Simulation, application: CallingApplication) -> None:
        self._run = run
        added = {f"{each}-visitors": [each] for each in application.services}  # by "More traffic"
        self._calls = {**application.calls, **added}
        self._joined: dict[str, None] = {}  # containers
        self.requests: list[WitnessedRequest] = []

    def join_new_clients(self) -> None:
        for pod in self._run.projections.objects.all_of(PODS):
            services = self._calls.get(labels_of(pod.document).get("app", ""))
            node = self._run.cluster.pods.nodes.get(node_name_of(pod.document))
            if not services or node is None:
                continue
            for container in node.machine.containers_of(uid_of(pod.document)):
                if container.id not in self._joined:
                    self._joined[container.id] = None
                    node.machine.execute(container, "witness", partial(self._ask_for_ever, container, services))

    async def _ask_for_ever(self, container: Running, services: list[str], process: Process) -> None:
        launch, objects = container.launch, self._run.projections.objects
        execution = Execution(
            process, (), len, len, container.ip, launch.pod, launch.image, container.files.read, launch.parts
        )
        while (pod := objects.get(PODS, NAMESPACE, launch.pod)) is not None and not is_deleting(pod.document):
            for service in services:
                await container.until_resumed()
                process.spawn(self._ask(execution, service), name="witness")
                await sleep(EVERY_NS // len(services))

    async def _ask(self, execution: Execution, service: str) -> None:
        kernel, url = self._run.kernel, f"http://{service}"
        kernel.cause, sent_ns = NO_CAUSE, kernel.now_ns
        try:
            answer = await answer_to(execution, target_of(url))
            if not (problem := failure(url, answer.code)) and f" in the Pod {service}-" not in answer.text:
                problem = "a response from another Service's Pod"
        except (RpcError, TimeoutExpired) as error:
            problem = failure(url, error)
        self.requests.append(WitnessedRequest(service, execution.pod, sent_ns, kernel.now_ns, problem.strip()))
