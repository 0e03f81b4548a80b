"""crictl logs: reads a container's log on its node, without kubelet and API server."""

from __future__ import annotations

from orrery.kernel import MILLISECOND, sleep
from orrery.machinery.time import parse_go_duration
from orrery.node.containerd.log import Log
from orrery.node.containerd.log_files import precise_time
from orrery.terminal.command import Invocation
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

LOGS = OptionSyntax("-f|--follow -p|--previous --tail= --since= -t|--timestamps")
_FOLLOW_NS = 200 * MILLISECOND


async def print_log(invocation: Invocation, options: ParsedOptions, log: Log) -> None:
    """Each line goes to the stream that the container wrote it to."""
    lines = log.lines()
    last_ns = lines[-1][0] if lines else -1
    if "since" in options:
        try:
            first_ns = log.host.wall_ns() - parse_go_duration(options.last("since"))
        except ValueError:
            raise UsageError("--since with anything but a duration such as 5m is not simulated") from None
        lines = [line for line in lines if line[0] >= first_ns]
    if options.last("tail", "-1") != "-1":
        lines = lines[max(0, len(lines) - options.number("tail", 0)):]
    while True:
        for at_ns, stream, line in log.with_streams(lines):
            write = invocation.stderr if stream == "stderr" else invocation.stdout
            write(f"{precise_time(at_ns)} " * ("timestamps" in options) + f"{line}\n")
        if "follow" not in options or log.ended_ns is not None:
            return
        await sleep(_FOLLOW_NS)
        lines = log.lines(after_ns=last_ns)
        last_ns = lines[-1][0] if lines else last_ns
