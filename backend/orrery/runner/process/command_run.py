"""The run of a command: `orrery run` and `orrery replay` play it in their own process, without a page.

The command asks with the messages of `protocol`, as the server asks the processes of its branches. Virtual time passes
only during a call, as fast as it can.

| operation | arguments | result |
| --- | --- | --- |
| trace | | never ends; its items are lines of the trace. It must be called first |
| begin | `document`: the seed and the cluster of a new run; `terminal`: whether lines will be typed | |
| repeat | `document`: an earlier run, as its file or the code of its link | how far it reaches |
| act | `verb`: that of a script's step, and its `arguments` | |
| play | `until_ns`, except for an earlier run | whether more is left, the time, the number of events, the output |
| digest | | that of the run, of all lines of its trace, and how it compares with the saved one |
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Generator

from orrery.cluster import build
from orrery.kernel import Kernel
from orrery.run.actions.chaos import Chaos
from orrery.run.actions.fault_targets import FaultTargets
from orrery.run.actions.user_actions import UserActions
from orrery.run.actions.workers import Workers
from orrery.run.documents import ReplayResult, RunDocument, difference, read_run
from orrery.run.release import release
from orrery.runner.process.calls import OpenCall, Operation

CLIENT = "client/kubectl"


class CommandRun:
    """A new run has no records, because no page shows it. An earlier one needs everything that people could use."""

    def __init__(self) -> None:
        self._tracing: OpenCall | None = None
        self._lines: list[bytes] = []  # for it
        self._digest_of_lines = hashlib.sha256()
        self._document: RunDocument
        self._kernel: Kernel
        self._verbs: dict[str, Callable[..., object]] = {}
        self._take_output: Callable[[], str] = str
        self._repeating: Generator[int] | None = None

    def operations(self) -> dict[str, Operation]:
        return {
            "trace": self._trace, "begin": self._begin, "repeat": self._repeat, "act": self._act, "play": self._play,
            "digest": self._digest,
        }

    def _trace(self, call: OpenCall) -> None:
        self._tracing = call

    def _begin(self, call: OpenCall) -> None:
        self._document = document = read_run(call.arguments["document"])
        config = document.cluster()
        self._kernel = kernel = Kernel(document.seed, epoch_s=document.epoch_s)
        kernel.trace.subscribe_lines(self._digest_of_lines.update)
        if self._tracing is not None:
            kernel.trace.subscribe_lines(self._lines.append)
        cluster = build(kernel, config)
        kernel.faults.targets = FaultTargets(cluster)
        actions = UserActions(
            kernel, kernel.process(CLIENT), cluster.api_address, Chaos(kernel), cluster.images.defined
        )
        workers = Workers(cluster)
        self._verbs = {
            "apply": actions.apply, "delete": actions.delete, "fault": actions.fault, "scale": actions.scale,
            "addWorker": workers.add, "removeWorker": workers.remove,
        }
        if call.arguments.get("terminal"):  # its journals cost time for every event
            from orrery.runner.process.script_lines import ScriptLines
            from orrery.terminal import Terminal

            lines = ScriptLines(Terminal(cluster))
            self._verbs["run"], self._take_output = lines.run, lines.take_output
        call.end()

    def _repeat(self, call: OpenCall) -> None:
        from orrery.runner.process.live_run import boot

        self._document = document = read_run(call.arguments["document"])
        run = boot(document, self._lines.append if self._tracing is not None else None)
        self._kernel = run.kernel
        self._repeating = run.replay(document.taken(), document.until_ns, document.until_steps, sending=False)
        call.end({"until_ns": document.until_ns})

    def _act(self, call: OpenCall) -> None:
        """Raises ValueError with a sentence for people."""
        verb = call.arguments["verb"]
        if verb not in self._verbs:
            raise ValueError(f"there is no action {verb!r}")
        self._verbs[verb](**call.arguments["arguments"])
        call.end()

    def _play(self, call: OpenCall) -> None:
        if self._repeating is not None:
            left = next(self._repeating, None) is not None
        else:
            self._kernel.run_until(call.arguments["until_ns"])
            left = True
        self._send_lines()
        kernel = self._kernel
        call.end({"left": left, "now_ns": kernel.now_ns, "events": kernel.trace.count, "output": self._take_output()})

    def _digest(self, call: OpenCall) -> None:
        digest, saved = self._kernel.trace.digest(), self._document.digest
        self._send_lines()
        call.end({
            "digest": digest, "lines": self._digest_of_lines.hexdigest(), "same": digest == saved if saved else None,
            "difference": str(difference(self._document, ReplayResult.of(self._kernel))),
            "same_release": self._document.version == release(),
        })

    def _send_lines(self) -> None:
        if self._tracing is not None and self._lines:
            self._tracing.put(b"".join(self._lines))
            self._lines.clear()
