"""watch: prints every change of a key or a range."""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import printable
from orrery.etcd.requests.watch import WatchResponse
from orrery.etcd_api import encoding
from orrery.kernel import MILLISECOND, sleep
from orrery.terminal.etcdctl.context import INTERRUPTED, PASSING, EtcdctlContext
from orrery.terminal.etcdctl.keys import print_key_value, range_of
from orrery.terminal.etcdctl.messages import go_json, print_header, print_pair
from orrery.terminal.etcdctl.printing import as_json
from orrery.userland.options import UsageError

_AGAIN_NS = 500 * MILLISECOND


async def watch(context: EtcdctlContext) -> int:
    """Run until interrupted."""
    options = context.options
    if not context.arguments:
        raise UsageError("bad number of arguments")
    if options.dashes_at > 0:
        raise UsageError("running a command for each event is not simulated: pipe the events into a loop")
    key, range_end = range_of(context, "watch")
    context.flow("other", f"watch {printable(key)}", printable(key))
    client = context.client()
    revision = options.number("rev", 0)
    while True:
        try:
            stream = await client.watch(
                key, range_end, start_revision=revision, prev_kv="prev-kv" in options, require_leader=False
            )
            try:
                while True:
                    response = await stream.next()
                    if response.compact_revision:
                        raise errors.compacted()
                    _print(context, response)
                    revision = response.revision + 1
            finally:
                stream.close()
        except EtcdError as error:
            if error.code not in PASSING:
                code = "" if error.code == errors.OUT_OF_RANGE else f"rpc error: code = {error.code} desc = "
                context.invocation.stderr(f"watch was canceled ({code}{error.message})\n")
                context.invocation.stderr("Error: watch is canceled by the server\n")
                return INTERRUPTED
            await sleep(_AGAIN_NS)  # the member is gone: continue with the next one from the same revision


def _print(context: EtcdctlContext, response: WatchResponse) -> None:
    message = encoding.watch(response)
    if context.output == "json":
        document = {"Header": go_json(message.header), "Events": [go_json(event) for event in message.events]}
        context.print(as_json(document | {"CompactRevision": 0, "Canceled": False, "Created": False}))
        return
    if context.output == "fields":
        print_header(context, message)
    for event, whole in zip(response.events, message.events, strict=True):
        if context.output == "fields":
            context.print(f'"Type" : {event.type}')
            if whole.HasField("prev_kv"):
                print_pair(context, whole.prev_kv, "Prev")
            print_pair(context, whole.kv)
            continue
        context.print(event.type)
        if whole.HasField("prev_kv"):
            print_key_value(context, whole.prev_kv)
        print_key_value(context, whole.kv)
