"""Coordinated leader election: one of the API servers chooses the holders of Leases that have LeaseCandidates.

Before it chooses, it asks all candidates for an answer and waits up to five seconds. A holder that is no longer the
best one is told so by ``preferredHolder``, and stops. Source: pkg/controlplane/controller/leaderelection.
"""

from __future__ import annotations

from orrery.apiserver.storage.cacher import Cacher
from orrery.client import ApiClient, Informer, LeaderElector, WorkQueue
from orrery.kernel import MINUTE, SECOND, Address, Process, RpcError, sleep
from orrery.machinery.elections import CANDIDATE_NS, best, has_expired, is_gone, moment, strategy_of
from orrery.machinery.kinds.leases import OLDEST
from orrery.machinery.objects import Document, dig, name_of, namespace_of
from orrery.machinery.resources import LEASECANDIDATES, LEASES
from orrery.machinery.time import format_micro_time
from orrery.machinery.wire import StatusError

GATE, NAME = "CoordinatedLeaderElection", "leader-election-controller"
AGAIN_NS, ANSWER_NS, CLEANUP_NS, LEASE_S = 5 * SECOND, 5 * SECOND, 30 * MINUTE, 5

Key = tuple[str, str]


async def run(process: Process, cacher: Cacher, port: int) -> None:
    """Takes part in the choice of the API server that does this, for as long as the process lives."""
    api = ApiClient(
        process, Address(process.host.name, port), user="system:apiserver", groups=("system:masters",)
    )
    api.server_name = ""  # a server trusts itself
    await cacher.ready.wait()
    while True:
        election = _Election(api)
        await LeaderElector(
            api, "kube-system", NAME, on_started_leading=election.start, on_stopped_leading=election.stop
        ).run()
        await sleep(2 * SECOND)


class _Election:
    """The work of the chosen server. Keys are Leases."""

    def __init__(self, api: ApiClient) -> None:
        self._api, self._process = api, api.process
        self._queue: WorkQueue[Key] = WorkQueue(api.process)
        self._leases, self._candidates = (Informer(api, kind, quiet=True) for kind in (LEASES, LEASECANDIDATES))
        self._leases.add_handlers(self._lease, lambda _, new: self._lease(new), self._lease)
        self._candidates.add_handlers(self._candidate, lambda _, new: self._candidate(new), self._candidate)

    def start(self) -> None:
        self._tasks = [
            self._process.spawn(self._choose(), name="choice of leaders"),
            self._process.spawn(self._clean(), name="cleanup of lease candidates"),
        ]

    def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        for informer in (self._leases, self._candidates):
            informer.stop()

    def _lease(self, lease: Document) -> None:
        self._queue.add((namespace_of(lease), name_of(lease)))

    def _candidate(self, candidate: Document) -> None:
        if not _is_asked(candidate):
            self._queue.add((namespace_of(candidate), candidate["spec"]["leaseName"]))

    async def _choose(self) -> None:
        for informer in (self._leases, self._candidates):
            informer.start()
        for informer in (self._leases, self._candidates):
            await informer.synced()
        while True:
            key = await self._queue.get()
            now_ns = self._process.wall_ns()
            candidates = [
                candidate for candidate in self._candidates.cache.list(key[0])
                if candidate["spec"]["leaseName"] == key[1] and not is_gone(candidate, now_ns)
            ]
            if candidates:
                try:
                    await self._step(key, candidates, now_ns)
                except (StatusError, RpcError, ValueError) as error:
                    self._process.log(f"election for lease {'/'.join(key)}: {error}", "error")
                self._queue.add_after(key, AGAIN_NS)
            self._queue.done(key)

    async def _step(self, key: Key, candidates: list[Document], now_ns: int) -> None:
        """Asks the candidates, or chooses among those that have answered."""
        if not _is_needed(self._leases.cache.get(*key), candidates, now_ns) or await self._ask(candidates, now_ns):
            return
        there = [each for each in candidates if (moment(each, "renewTime") or 0) + ANSWER_NS > now_ns]
        if not there:
            raise ValueError("no candidate answers")
        strategy, chosen = strategy_of(there), best(there)
        holder = name_of(chosen) if chosen is not None and strategy == OLDEST else ""
        await self._write(key, strategy, holder)

    async def _ask(self, candidates: list[Document], now_ns: int) -> bool:
        """Whether the choice has to wait for answers."""
        waits = False
        for candidate in candidates:
            asked_ns, renewed_ns = moment(candidate, "pingTime"), moment(candidate, "renewTime") or 0
            if _is_asked(candidate):
                waits = waits or (asked_ns or 0) + ANSWER_NS > now_ns
            elif renewed_ns + ANSWER_NS <= now_ns and (asked_ns is None or asked_ns + ANSWER_NS < now_ns):
                asked = {**candidate["spec"], "pingTime": format_micro_time(now_ns)}
                await self._api.update(LEASECANDIDATES, {**candidate, "spec": asked}, quiet=True)
                waits = True
        return waits

    async def _write(self, key: Key, strategy: str, holder: str) -> None:
        """Makes the candidate the holder, or the next one if somebody else holds the Lease."""
        now_ns = self._process.wall_ns()
        term = {"holderIdentity": holder, "leaseDurationSeconds": LEASE_S, "renewTime": format_micro_time(now_ns)}
        term = term if holder else {field: value for field, value in term.items() if field != "holderIdentity"}
        namespace, name = key
        found = await self._api.find(LEASES, name, namespace)
        if found is None:
            await self._api.create(LEASES, {
                "apiVersion": LEASES.api_version, "kind": LEASES.kind,
                "metadata": {"name": name, "namespace": namespace}, "spec": {**term, "strategy": strategy},
            })
            self._process.log(f'Created lease {namespace}/{name} for "{holder}"')
            return
        spec = {**(found.get("spec") or {}), "strategy": strategy}
        before = spec.get("holderIdentity") or ""
        if holder and holder != before:
            if not before or has_expired(found, now_ns):
                ended = ("preferredHolder", "acquireTime")
                spec = {field: value for field, value in spec.items() if field not in ended} | term
            else:
                spec["preferredHolder"] = holder
        if spec != found.get("spec"):
            self._process.log(f'Lease {namespace}/{name}: holder "{before}", chosen "{holder}"')
            await self._api.update(LEASES, {**found, "spec": spec})

    async def _clean(self) -> None:
        """Deletes candidates that have not been renewed for a long time."""
        await self._candidates.synced()
        while True:
            for candidate in self._candidates.cache.list():
                if is_gone(candidate, self._process.wall_ns()):
                    try:
                        version = candidate["metadata"]["resourceVersion"]
                        await self._api.delete(
                            LEASECANDIDATES, name_of(candidate), namespace_of(candidate), resource_version=version
                        )
                    except (StatusError, RpcError) as error:
                        self._process.log(f"deleting a lease candidate: {error}", "error")
            await sleep(CLEANUP_NS)


def _is_asked(candidate: Document) -> bool:
    """Whether it has not answered yet."""
    asked_ns = moment(candidate, "pingTime")
    return asked_ns is not None and (moment(candidate, "renewTime") or 0) < asked_ns


def _is_needed(lease: Document | None, candidates: list[Document], now_ns: int) -> bool:
    """Whether the Lease needs another holder, or the candidates have not been asked for a long time."""
    holder = dig(lease, "spec", "holderIdentity")
    if lease is None or not holder or has_expired(lease, now_ns):
        return True
    if any((moment(candidate, "renewTime") or 0) + CANDIDATE_NS // 2 < now_ns for candidate in candidates):
        return True
    chosen = best(candidates) if strategy_of(candidates) == OLDEST else None
    return chosen is not None and name_of(chosen) != holder
