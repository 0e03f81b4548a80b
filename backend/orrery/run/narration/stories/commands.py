"""Joins the requests of one command, and finds out what they have written."""

from dataclasses import dataclass, field

from orrery.apiserver.events import RequestAudited
from orrery.kernel import SECOND, FlowStarted, MessageSent
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import Object, is_deleting
from orrery.machinery.wire import ApiRequest
from orrery.run.events.flow_titles import parse_title
from orrery.run.facts.objects.stored import Stored

MOST_WRITES = 200  # of one command that a story looks at
FLOWS_KEPT = 200
# A request belongs to the previous command if it follows so soon: in a shell line, or from a client without sessions.
SAME_LINE_NS, SAME_CLIENT_NS = SECOND // 50, 2 * SECOND
WRITING = ("POST", "PUT", "PATCH", "DELETE")


@dataclass(frozen=True, slots=True)
class PersonWrite:
    """`stored` is the object after the write, or the last version of one that is gone."""

    stored: Stored
    before: Object | None
    after: Object | None

    @property
    def kind(self) -> str:
        return self.stored.resource.kind

    @property
    def is_deletion(self) -> bool:
        return self.after is None or is_deleting(self.after)


@dataclass(slots=True)
class PersonCommand:
    """`line` is what was typed, or the verb that a real kubectl has named. `count` counts all of its writes."""

    start: FlowStarted
    line: str
    last_ns: int
    session: str = ""
    client: str = ""
    flows: list[int] = field(default_factory=list)
    paths: dict[str, None] = field(default_factory=dict)  # the resources that it has asked to write
    writes: list[PersonWrite] = field(default_factory=list)
    count: int = 0
    refusal: RequestAudited | None = None
    is_answered: bool = False


class PersonCommands:
    """The commands of the latest flows. What a container runs is routine work, and no command of a person."""

    def __init__(self) -> None:
        self.by_flow = BoundedDict[int, PersonCommand](FLOWS_KEPT)
        self._latest: PersonCommand | None = None  # that has asked to write

    def started(self, event: FlowStarted) -> PersonCommand | None:
        if ":" in event.source or " --rm " in event.title:  # with --rm, a person wants the output and not the Pod
            return None
        command = self.by_flow[event.flow] = PersonCommand(event, event.title, event.time_ns, flows=[event.flow])
        return command

    def sent(self, event: MessageSent) -> None:
        """Notes a request to write. A real client's requests each have a flow, so this is where they are joined."""
        command, request = self.by_flow[event.flow], event.body
        if event.source != command.start.source or not isinstance(request, ApiRequest):
            return
        if request.method not in WRITING or "dryRun" in request.query:
            return
        if not command.paths:
            command = self._joined(command, request)
        command.paths |= dict.fromkeys(request.path.split("/")[-4:] if len(command.paths) < MOST_WRITES else ())
        command.last_ns, self._latest = event.time_ns, command

    def _joined(self, command: PersonCommand, request: ApiRequest) -> PersonCommand:
        headers = request.headers
        command.session = headers.get("kubectl-session", "")
        if not command.line.startswith("kubectl "):
            command.line = headers.get("kubectl-command", command.line)
        is_real = bool(parse_title(command.start).what) and not headers.get("user-agent", "").startswith("kubectl")
        command.client = headers.get("user-agent", "") if is_real else ""
        if (latest := self._latest) is None or (latest.session, latest.client) != (command.session, command.client):
            return command
        gap_ns = command.start.time_ns - latest.last_ns
        if not command.session and gap_ns > (SAME_CLIENT_NS if command.client else SAME_LINE_NS):
            return command
        latest.flows = [*latest.flows[-FLOWS_KEPT:], command.start.flow]
        self.by_flow[command.start.flow] = latest
        return latest
