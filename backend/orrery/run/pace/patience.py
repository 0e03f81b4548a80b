"""How long real clients may wait, so that people can watch.

All clients share one time budget, because a command such as `kubectl apply` sends several requests. Waiting uses it up;
it fills again while no client waits.
"""

from collections.abc import Callable

PATIENCE_S = 2.2
REFILL = 0.5  # seconds that each second without a waiting client adds
SLOW_CLUSTER_S = 20.0  # a client that waits for longer waits for the cluster itself, not because of viewers


class Patience:
    """The time budget. `clock` gives monotonic seconds."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._since_s: dict[WaitingClient, float] = {}
        self._left_s = PATIENCE_S
        self._settled_s = clock()
        self.keeping_alive = 0  # clients that renew a lease in real time, so that virtual time must not run too fast

    def left_s(self) -> float | None:
        """The seconds for which clients may still wait; None if no client waits."""
        self._settle()
        return self._left_s if self._since_s else None

    def wait(self) -> WaitingClient:
        """A client begins to wait for an answer."""
        self._settle()
        waiting = WaitingClient(self)
        self._since_s[waiting] = self._settled_s
        return waiting

    def forget(self, waiting: WaitingClient) -> None:
        if waiting in self._since_s:
            self._settle()
            self._since_s.pop(waiting, None)

    def _settle(self) -> None:
        now_s = self._clock()
        passed_s, self._settled_s = now_s - self._settled_s, now_s
        if self._since_s:
            self._left_s = max(0.0, self._left_s - passed_s)
        else:
            self._left_s = min(PATIENCE_S, self._left_s + passed_s * REFILL)
        for waiting, since_s in list(self._since_s.items()):
            if now_s - since_s <= SLOW_CLUSTER_S:
                break  # the others began later
            del self._since_s[waiting]


class WaitingClient:
    """One client that waits. Calling `end` again does nothing."""

    __slots__ = ("_patience",)

    def __init__(self, patience: Patience) -> None:
        self._patience = patience

    def end(self) -> None:
        self._patience.forget(self)
