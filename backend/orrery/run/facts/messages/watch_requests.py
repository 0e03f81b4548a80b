"""The requests that opened the watches: the cause of a watch event may be a request from long before."""

from orrery.kernel import MessageSent
from orrery.kernel.bounded import BoundedDict
from orrery.kernel.packed_list import pack, unpack
from orrery.run.facts.handlers import Handlers

KEPT = 5_000  # streams
UNPACKED = 250  # of these: the hops of a request follow each other closely


class WatchRequests:
    """The messages that opened each watch, one for each hop, by call."""

    def __init__(self) -> None:
        self._recent = BoundedDict[int, list[MessageSent]](UNPACKED)
        self._older = BoundedDict[int, bytes | list[MessageSent]](KEPT - UNPACKED)

    def handlers(self) -> Handlers:
        return {MessageSent: self._sent}

    def opened(self, call: int) -> tuple[MessageSent, ...]:
        """The messages in order; empty if the watch is unknown or was dropped."""
        return tuple(self._recent.get(call) or unpack(self._older.get(call, [])))

    def _sent(self, event: MessageSent) -> None:
        if event.part != "stream" or event.protocol != "api":
            return
        displaced = self._recent.put(event.call, [*self.opened(event.call), event])
        self._older.pop(event.call, None)
        for call, messages in displaced:
            self._older[call] = pack(messages)
