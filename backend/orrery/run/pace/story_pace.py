"""What the cinematic pace slows down for while it follows the story of a flow.

It stays at the first fact of each line of the story, long enough to read it. On the way to the next, it shows one
message of each protocol, so that the cause is seen to travel. Raft, answers and the load balancer's copies pass at
once.
"""

from orrery.kernel import MessageSent
from orrery.run.facts.causal.log import CausalFact
from orrery.run.narration.flows.flow_story import group_of

LINGER_S = 1.2
STORY_HOP_S = 0.3


class StoryPace:
    """For the flow in focus. `linger_s`: the real time for which the clock still stays at the latest fact."""

    def __init__(self) -> None:
        self.linger_s = 0.0
        self._flow: int | None = None
        self._told: dict[tuple[str, str], None] = {}
        self._shown: dict[str, MessageSent] = {}  # by protocol, since the latest line

    def follow(self, flow: int | None) -> None:
        if flow != self._flow:
            self._flow, self._told, self._shown, self.linger_s = flow, {}, {}, 0.0

    def begins_line(self, fact: CausalFact) -> bool:
        """Notes a fact; whether the clock stays at it."""
        if self._flow not in fact.flows or group_of(fact) in self._told:
            return False
        self._told[group_of(fact)] = None
        self._shown, self.linger_s = {}, LINGER_S
        return True

    def shows(self, message: MessageSent) -> bool:
        """Notes a message; whether the clock slows down for it."""
        is_copy = message.source.endswith("/load-balancer")
        if message.protocol == "raft" or message.part in ("response", "error") or is_copy:
            return False
        return self._shown.setdefault(message.protocol, message) is message

    def moving(self, now_ns: int) -> list[MessageSent]:
        """The shown messages that are on their way."""
        return [message for message in self._shown.values() if message.arrives_ns > now_ns]
