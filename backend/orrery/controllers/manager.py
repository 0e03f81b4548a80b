"""kube-controller-manager: of several instances, the elected leader runs all controllers."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from orrery.client import ApiClient, ComponentServer, CoordinatedElector, LeaderElector
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.configz import GROUP, written_configuration
from orrery.controllers.controller import Controller, Informers
from orrery.controllers.metrics import manager_metrics
from orrery.controllers.registry import CONTROLLERS
from orrery.kernel import NO_CAUSE, Process


class ControllerManager:
    """One kube-controller-manager. ``run`` is the main coroutine of its process. It returns when the lease is lost: the
    real one exits then, because its state may be out of date."""

    def __init__(
        self, process: Process, api: ApiClient, config: ControllerManagerConfig | None = None,
        kinds: Sequence[type[Controller]] = CONTROLLERS,
    ) -> None:
        self._process = process
        self._api = api
        self.config = config or ControllerManagerConfig()
        self._kinds = kinds
        self._controllers: list[Controller] = []
        coordinated = partial(CoordinatedElector, version=self.config.version)
        elector = coordinated if self.config.coordinated_election else LeaderElector
        self._elector = elector(
            api, self.config.lease_namespace, self.config.lease_name, on_started_leading=self._lead
        )
        self.metrics = manager_metrics(
            process, api, lambda: self._controllers, lambda: {self.config.lease_name: self._elector.leads},
            self.config.version,
        )
        self.server = ComponentServer(
            process, api,
            health={"healthz": self._checks, "livez": lambda: {"ping": True},
                    "readyz": lambda: {**self._checks(), "shutdown": True}},
            metrics={"/metrics": self.metrics.text}, configz=lambda: {GROUP: written_configuration(self.config, kinds)},
        )

    def running[C: Controller](self, kind: type[C]) -> C | None:
        """Returns the controller of a class, if this instance leads."""
        return next((each for each in self._controllers if isinstance(each, kind)), None)

    def _checks(self) -> dict[str, bool]:
        """The election, and each controller that runs."""
        controllers = {f"{each.name}-controller": True for each in self._controllers}
        return {"leaderElection": self._elector.is_healthy, **controllers}

    async def run(self) -> None:
        await self._elector.run()
        self._process.log("leaderelection lost", level="error")

    def _lead(self) -> None:
        self._process.kernel.cause = NO_CAUSE
        self._process.spawn(self._start(), name="controllers")

    async def _start(self) -> None:
        informers = Informers(self._api)
        controllers = self._controllers = [
            kind(self._process, self._client_of(kind), informers, self.config) for kind in self._kinds
        ]
        for controller in controllers:
            controller.start()
        await informers.start()
        for controller in controllers:
            self._process.log(f'Started controller controller="{controller.name}-controller"')
            controller.run()
        await informers.resync_for_ever()

    def _client_of(self, kind: type[Controller]) -> ApiClient:
        """Each controller has only its own permissions (--use-service-account-credentials)."""
        if kind.account is None:
            return self._api
        return self._api.as_service_account("kube-system", kind.account or f"{kind.name}-controller")
