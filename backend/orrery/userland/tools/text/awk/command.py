"""The command awk: its options, its input, and the statements of its program."""

from __future__ import annotations

import re
from collections import deque

from orrery.machinery.expressions.numbers import integer_of
from orrery.userland.options import UsageError
from orrery.userland.shell.inputs import Write
from orrery.userland.tools.text.awk.evaluation import AwkValues, InputText, number_of
from orrery.userland.tools.text.awk.grammar import RECORD, AwkReader, AwkRule, Node, awk_text
from orrery.userland.tools.text.streams import TextJob, TextSource, text_tool

_EFFORT_OF_ROUND = 2048


@text_tool("-F= -v= -f=", mixed=False, status=2)
async def awk(job: TextJob) -> None:
    paths, lines = job.given.rest, list[str]()
    for source in job.sources(job.given.all("f")) if "f" in job.given else ():
        lines += await source.lines()
    if "f" not in job.given:
        lines, paths = job.operands(1, len(paths))[:1], paths[1:]
    run = _Run(job, paths)
    for option, value in job.given.order:
        if option != "f" and not run.assign(f"FS={value}" if option == "F" else value):
            raise UsageError(f"improper assignment: -v {value}")
    try:
        await run.program(AwkReader("\n".join(lines)).rules())
    except RecursionError:
        raise UsageError("a program nested this deeply is not simulated") from None


class _Run:
    """A statement returns the word with which it jumps, or ""."""

    def __init__(self, job: TextJob, paths: list[str]) -> None:
        self._job, self._outputs, context = job, dict[str, Write](), job.shell.context
        self._values = AwkValues(
            job.shell.environment(), context.kernel.stream(f"shell/{context.hostname}"),
            lambda path: self._outputs.pop(path, None),
        )
        self._paths = deque(paths + ["-"] * all(re.match(r"[A-Za-z_]\w*=", path) for path in paths))
        self._source: TextSource | None = None

    def assign(self, word: str) -> bool:
        if found := re.match(r"([A-Za-z_]\w*)=", word):
            self._values.store(("variable", found[1]), InputText(awk_text(word[found.end():])))
        return found is not None

    async def program(self, rules: list[AwkRule]) -> None:
        holds, inside = self._values.holds, set[int]()
        jump = await self._block([rule.action for rule in rules if rule.first == "BEGIN"])
        while jump != "exit" and any(rule.first != "BEGIN" for rule in rules) and await self._read(RECORD):
            for at, (first, last, action) in enumerate(rules):
                if not isinstance(first, str) and (first is None or at in inside or holds(first)):
                    (inside.discard if last is None or holds(last) else inside.add)(at)
                    if jump := await self._run(action):
                        self._source = None if jump == "nextfile" else self._source
                        break
        await self._block([rule.action for rule in rules if rule.first == "END"])

    async def _read(self, place: Node) -> bool:
        await self._pace()
        variables = self._values.variables
        while True:
            end = self._values.text_of(variables["RS"])
            if not end or (len(end) > 1 and re.search(r"[][.*+?|(){}^$\\]", end)):
                raise UsageError("a pattern or an empty string in RS is not simulated")
            if self._source is not None and (line := await self._source.line(end)):
                variables |= {name: number_of(variables[name]) + 1 for name in ("NR", "FNR")}
                self._values.store(place, InputText(line.removesuffix(end)))
                return True
            if not self._paths:
                return False
            path, self._source = self._paths.popleft(), None
            if not self.assign(path):
                self._source = self._job.open(path)
                variables |= {"FILENAME": path, "FNR": 0.0}

    async def _pace(self) -> None:
        """Counts long texts and expressions as rounds of a loop, so that they take time too."""
        if rounds := self._values.effort // _EFFORT_OF_ROUND:
            self._values.effort = 0
            await self._job.work(rounds)

    async def _run(self, node: Node) -> str:
        await self._pace()
        jump: str | None = await getattr(self, f"_{node[0]}")(*node[1:])
        return jump or ""

    async def _block(self, nodes: list[Node]) -> str:
        for node in nodes:
            if jump := await self._run(node):
                return jump
        return ""

    async def _expression(self, node: Node | None) -> None:
        if node is not None:
            self._values.value(node)

    async def _getline(self, place: Node) -> None:
        await self._read(place)

    async def _delete(self, name: str, key: Node | None) -> None:
        self._values.delete(name, key)

    async def _jump(self, word: str, code: Node | None) -> str:
        if code is not None:
            self._job.status = integer_of(number_of(self._values.value(code))) % 256
        return word

    async def _if(self, condition: Node, then: Node, otherwise: Node | None) -> str:
        chosen = then if self._values.holds(condition) else otherwise
        return await self._run(chosen) if chosen else ""

    async def _loop(self, first: Node | None, condition: Node | None, step: Node | None, body: Node, once: bool) -> str:
        await self._expression(first)
        while once or condition is None or self._values.holds(condition):
            await self._job.work()
            if (jump := await self._run(body)) not in ("", "continue"):
                return jump.replace("break", "")
            await self._expression(step)
            once = False
        return ""

    async def _each(self, name: str, array: str, body: Node) -> str:
        for key in [*self._values.arrays.get(array, ())]:
            await self._job.work()
            self._values.store(("variable", name), InputText(key))
            if (jump := await self._run(body)) not in ("", "continue"):
                return jump.replace("break", "")
        return ""

    async def _print(self, word: str, nodes: tuple[Node, ...], mode: str | None, target: Node | None) -> None:
        values, given = self._values, [*map(self._values.value, nodes)]
        text = values.formatted(values.text_of(given[0]), given[1:]) if word == "printf" else values.joined(
            [values.text_of(each, "OFMT") for each in given], "OFS") + values.text_of(values.variables["ORS"])
        if target is None:
            return self._job.print(text)
        if (path := values.text(target)) not in self._outputs:
            await self._job.shell.visit_files()
            self._outputs[path] = self._job.writer(path, append=mode == ">>")
        self._outputs[path](text)
        await self._job.work(10)
