"""The simulation kernel: virtual time, randomness, hosts, processes, disks, network, faults and the trace.

Rules
- Time is an integer of nanoseconds, and does not advance while code runs. What is due at the same time runs in the
  order in which it was scheduled. Nothing else affects the order: no real clock, thread or hash.
- Code runs as coroutines of a process (`Process.spawn`) or as plain callbacks (timers, arriving messages). A coroutine
  only waits with `sleep`, `Event`, `Queue`, `timeout`, `TaskGroup`, and what is built from them.
- Processes communicate only over the network: datagrams (`send`, `listen`), connections (`connect`, `accept`) and
  remote calls (`dial`, `serve`).
- All randomness comes from named streams of the run's seed.
- The outside world acts only through the inbox, which records it. `choices` records what another release must repeat.
- Everything that happens is traced with its cause.

Nothing here knows Kubernetes, etcd or Raft, and nothing uses asyncio or the real clock.
"""

from orrery.kernel.connection import Certificate, End
from orrery.kernel.datagrams import DatagramSender
from orrery.kernel.disk import Disk, DiskFull, DiskProfile
from orrery.kernel.events import (
    ClockChanged,
    DiskChanged,
    DiskDamaged,
    HostCrashed,
    HostDeleted,
    HostStarted,
    InputTaken,
    LinkChanged,
    Message,
    MessageDelayed,
    MessageDropped,
    MessageReceived,
    MessageSent,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
)
from orrery.kernel.faults import FAULTS, MENDS, FaultInjector
from orrery.kernel.host import Host
from orrery.kernel.inbox import Inbox, Input
from orrery.kernel.kernel import DEFAULT_EPOCH_S, Kernel, Spinning, Timer
from orrery.kernel.link import Link, LinkProfile
from orrery.kernel.localized import LocalizedText, Part, error_message, fill, in_korean, localized, localized_as
from orrery.kernel.network import (
    Address,
    ConnectionRefused,
    ConnectionReset,
    DeadlineExceeded,
    Network,
    RpcError,
    Unreachable,
)
from orrery.kernel.process import Fatal, Process
from orrery.kernel.randomness import RandomStream
from orrery.kernel.relay import relay
from orrery.kernel.rpc import Call, Channel, Reply, RpcFailure, Stream, StreamEnded
from orrery.kernel.tasks import (
    Cancelled,
    Event,
    Queue,
    QueueEmpty,
    Task,
    TaskGroup,
    TimeoutExpired,
    sleep,
    timeout,
)
from orrery.kernel.trace import NO_CAUSE, Cause, FlowStarted, LogLine, Trace, TraceEvent, encode, event
from orrery.kernel.units import HOUR, MICROSECOND, MILLISECOND, MINUTE, NANOSECOND, SECOND

__all__ = [
    "DEFAULT_EPOCH_S", "FAULTS", "HOUR", "MENDS", "MICROSECOND", "MILLISECOND", "MINUTE", "NANOSECOND", "NO_CAUSE",
    "SECOND",
    "Address", "Call", "Cancelled", "Cause", "Certificate", "Channel", "ClockChanged", "ConnectionRefused",
    "ConnectionReset", "DatagramSender", "DeadlineExceeded", "Disk", "DiskChanged", "DiskDamaged", "DiskFull",
    "DiskProfile", "End",
    "Event", "Fatal", "FaultInjector", "FlowStarted", "Host", "HostCrashed", "HostDeleted", "HostStarted", "Inbox",
    "Input",
    "InputTaken", "Kernel", "Link", "LinkChanged", "LinkProfile", "LogLine", "Message", "MessageDelayed",
    "MessageDropped", "MessageReceived", "MessageSent", "Network", "Part", "Process", "ProcessExited", "ProcessHung",
    "ProcessResumed", "ProcessStarted", "Queue", "QueueEmpty", "RandomStream", "Reply", "RpcError", "RpcFailure",
    "LocalizedText", "Spinning", "Stream", "StreamEnded", "Task", "TaskGroup", "TimeoutExpired", "Timer", "Trace",
    "TraceEvent", "Unreachable", "encode", "error_message", "event", "fill", "in_korean", "localized", "relay",
    "localized_as", "sleep",
    "timeout",
]
