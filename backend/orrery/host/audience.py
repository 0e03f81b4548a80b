"""The pages and real clients that use a run."""

from collections.abc import Iterator
from contextlib import contextmanager
from math import inf
from time import monotonic

from orrery.host.protocol import CLIENT_S


class Audience:
    """Counts the pages that show a run and the requests that wait for its clock, and knows when it was last used."""

    def __init__(self) -> None:
        self.viewers = self._hidden_viewers = self.waiting_requests = 0
        self._client_s = self._acted_s = -inf

    @property
    def is_watching(self) -> bool:
        return self.viewers > self._hidden_viewers

    def is_present(self, after_action_s: float) -> bool:
        """Whether a page shows the run, a real client uses it, or somebody has acted within that time."""
        now_s = monotonic()
        return self.viewers > 0 or now_s - self._client_s < CLIENT_S or now_s - self._acted_s < after_action_s

    def count_viewers(self, viewers: int, hidden: int = 0) -> None:
        """Sets the number of pages, and of those among them that are in the background."""
        self.viewers, self._hidden_viewers = viewers, hidden

    def note_client(self) -> None:
        self._client_s = monotonic()

    def note_action(self) -> None:
        """Notes that somebody acts or controls the clock. Without a page that is a script, and so a real client."""
        self._acted_s = monotonic()
        if not self.viewers:
            self.note_client()

    @contextmanager
    def waiting_request(self) -> Iterator[None]:
        self.waiting_requests += 1
        try:
            yield
        finally:
            self.waiting_requests -= 1

    def leave(self) -> None:
        self.viewers = self._hidden_viewers = self.waiting_requests = 0
