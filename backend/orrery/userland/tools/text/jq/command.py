"""The command jq: its options, input and output."""

from __future__ import annotations

import json
from typing import Any

from orrery.machinery.encoding.byte_text import text_of
from orrery.userland.options import UsageError
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.jq.evaluation import JqEvaluation
from orrery.userland.tools.text.jq.grammar import Tree, parse
from orrery.userland.tools.text.jq.values import MOST_STEPS, JqError, JqTooMuch, is_true, whole_characters
from orrery.userland.tools.text.scanner import TextScriptError
from orrery.userland.tools.text.streams import TextJob, TextSource, bare, text_tool

_DECODER = json.JSONDecoder(parse_int=float)


def _paired(words: list[str]) -> list[str]:
    """Makes one value of the name and the value of a variable."""
    left = iter(words)
    return [
        f"{word}={name}={value}" if word in ("--arg", "--argjson") and None not in (
            name := next(left, None), value := next(left, None)) else word
        for word in left
    ]


@text_tool(
    "-r|--raw-output -j|--join-output -c|--compact-output -n|--null-input -e|--exit-status -s|--slurp -S|--sort-keys"
    " -R|--raw-input --tab --indent= --arg= --argjson=",
    harmless="-M|--monochrome-output --unbuffered", status=2, respell=_paired,
)
async def jq(job: TextJob) -> None:
    given, scope = job.given, dict[str, Any]({"$ENV": job.shell.environment()})
    for option, pair in given.order:
        name, _, value = pair.partition("=")
        try:
            if "arg" in option:
                scope[f"${name}"] = value if option == "arg" else _DECODER.decode(whole_characters(value))
        except (ValueError, RecursionError):
            raise UsageError("invalid JSON text passed to --argjson") from None
    code, kept, slurps = 4 * ("exit-status" in given), list[Any](), "slurp" in given
    try:
        tree = parse("".join(given.rest[:1]))
        for source in () if "null-input" in given else job.sources(given.rest[1:]):
            while values := await _next_values(job, source):
                kept += values * slurps
                check_size(64 * len(kept))
                for each in () if slurps else values:
                    code = await _run(job, tree, each, scope, code)
        if slurps or "null-input" in given:
            whole = None if "null-input" in given else "".join(kept) if "raw-input" in given else kept
            code = await _run(job, tree, whole, scope, code)
    except TextScriptError as error:
        job.warn(f"jq: error: {error}\njq: 1 compile error\n")
        code = 3
    except json.JSONDecodeError as error:
        job.warn(f"jq: parse error: {error.msg} at line {error.lineno}, column {error.colno}\n")
        code = 5
    except (JqTooMuch, RecursionError):
        job.warn("jq: error: this is too much work for the simulation\n")
        code = 5
    job.status = job.status or code


async def _next_values(job: TextJob, source: TextSource) -> list[Any]:
    """Those of the next lines after which no value is open; none at the end."""
    if "slurp" in job.given:
        text = text_of(await source.data())
        return [text] * bool(text) if "raw-input" in job.given else _decoded(text)
    lines, size = list[str](), 0
    async for line in source:
        if "raw-input" in job.given:
            return [bare(line)]
        lines.append(line)
        check_size(size := size + len(line))
        if not line[0].isspace() and line.rstrip()[-1] not in ",:[{":
            try:
                return _decoded(text := "".join(lines))
            except json.JSONDecodeError as error:
                if error.pos < len(text.rstrip()):
                    raise
                await job.work(size // 256)
    return _decoded("".join(lines))


def _decoded(text: str) -> list[Any]:
    text, values, at = whole_characters(text), [], 0
    while at < len(text):
        if text[at].isspace():
            at += 1
        else:
            value, at = _DECODER.raw_decode(text, at)
            values.append(value)
    return values


async def _run(job: TextJob, tree: Tree, value: Any, scope: dict[str, Any], code: int) -> int:
    """Prints the results for one input; returns the exit code after it."""
    given, work, joins = job.given, JqEvaluation(), "join-output" in job.given
    indent = "" if "compact-output" in given else "\t" if "tab" in given else " " * min(7, job.count("indent", 2))
    try:
        for result in work.results(tree, value, scope):
            work.spend(result)
            is_raw = isinstance(result, str) and ("raw-output" in given or joins)
            text = result if is_raw else work.text(result, indent, sort="sort-keys" in given)
            job.print(text + "\n" * (not joins))
            code = int("exit-status" in given and not is_true(result))
    except JqError as error:
        job.warn(f"jq: error (at <stdin>): {error}\n")
        code = 5
    await job.work(int((MOST_STEPS - work.left) // 16))
    return code
