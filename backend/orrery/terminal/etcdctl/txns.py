"""txn: comparisons, then the operations if they hold, then the operations if not; each part ends with an empty line."""

from __future__ import annotations

import re
from typing import Any

import orjson

from orrery.etcd.requests.kv import Compare, DeleteRange, Op, Put, Range, Txn, prefix_end, printable
from orrery.etcd_api import encoding
from orrery.etcd_api.stored_objects import check_put
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.expressions.numbers import parse_int
from orrery.terminal.etcdctl.context import INVALID_INPUT, CommandError, EtcdctlContext
from orrery.terminal.etcdctl.keys import lease_of, show_delete, show_put, show_range
from orrery.terminal.etcdctl.messages import print_header, print_json
from orrery.userland.options import OptionSyntax, ParsedOptions

OPERATIONS = {
    "put": OptionSyntax("--lease= --prev-kv"), "get": OptionSyntax("--prefix --keys-only"),
    "del": OptionSyntax("--prefix --prev-kv"),
}
_COMPARISON = re.compile(r'(\w+)\("?([^"]*)"?\)\s*([=<>]|!=)\s*"?([^"]*)"?')
_TARGETS = {
    "val": "value", "value": "value", "ver": "version", "version": "version", "c": "create", "create": "create",
    "m": "mod", "mod": "mod", "lease": "lease",
}

_WORD = re.compile(r""""(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*""")


async def txn(context: EtcdctlContext) -> int:
    interactive = "interactive" in context.options
    if context.invocation.stdin is None:
        raise CommandError(INVALID_INPUT, "EOF")
    compares = [_comparison(line) for line in await _part(context, "compares:", interactive)]
    success = [_operation(line) for line in await _part(context, "success requests (get, put, del):", interactive)]
    failure = [_operation(line) for line in await _part(context, "failure requests (get, put, del):", interactive)]
    ops = (*success, *failure)
    writes = any(not isinstance(op, Range) for op in ops)
    first = next((printable(op.key) for op in ops if not isinstance(op, Txn)), "")
    context.flow("request" if writes else "other", "etcdctl txn", first)
    message = encoding.txn(await context.client().ask(Txn(tuple(compares), tuple(success), tuple(failure))))
    if context.output == "json":
        print_json(context, message)
        return 0
    if context.output == "fields":
        print_header(context, message)
        context.print(f'"Succeeded" : {str(message.succeeded).lower()}')
    else:
        context.print("SUCCESS" if message.succeeded else "FAILURE")
    for response in message.responses:
        _show(context, response)
    return 0


def _show(context: EtcdctlContext, response: Any) -> None:
    if context.output == "simple":
        context.print("")
    kind = response.WhichOneof("response")
    show = {"response_put": show_put, "response_delete_range": show_delete, "response_range": show_range}.get(kind)
    if show is not None:
        show(context, getattr(response, kind))


async def _part(context: EtcdctlContext, title: str, interactive: bool) -> list[str]:
    if interactive:
        context.print(title)
    lines: list[str] = []
    stdin = context.invocation.stdin
    while stdin is not None and (line := await stdin.line()):
        lines.append(line)
    if interactive:
        context.print("")
    return lines


def _comparison(line: str) -> Compare:
    match = _COMPARISON.fullmatch(line.strip())
    if match is None or match[1] not in _TARGETS:
        raise CommandError(INVALID_INPUT, f"malformed comparison: {line}")
    target = _TARGETS[match[1]]
    if target == "value":
        return Compare(bytes_of(match[2]), target, match[3], bytes_of(match[4]))
    try:
        return Compare(bytes_of(match[2]), target, match[3], parse_int(match[4]))
    except ValueError:
        raise CommandError(INVALID_INPUT, f"invalid txn compare request: {line}") from None


def _unquoted(word: str) -> str:
    """Only a word that begins with a quote loses it, so JSON may be written as it is."""
    if word[0] != '"':
        return word[1:-1] if word[0] == "'" else word
    try:
        return str(orjson.loads(word))
    except orjson.JSONDecodeError:
        raise CommandError(INVALID_INPUT, f"invalid escape in {word}") from None


def _operation(line: str) -> Op:
    words = [*map(_unquoted, _WORD.findall(line))]
    verb = "".join(words[:1])
    flags = OPERATIONS[verb].read(words) if verb in OPERATIONS else ParsedOptions()
    keys = [bytes_of(word) for word in flags.rest]
    if verb == "put" and len(keys) == 2:
        check_put(keys[0], keys[1])
        return Put(keys[0], keys[1], lease_of(flags), prev_kv="prev-kv" in flags)
    if verb != "put" and 1 <= len(keys) <= 2:
        end = prefix_end(keys[0]) if "prefix" in flags else keys[1] if len(keys) == 2 else None
        if verb == "get":
            return Range(keys[0], end, keys_only="keys-only" in flags)
        return DeleteRange(keys[0], end, "prev-kv" in flags)
    raise CommandError(INVALID_INPUT, f"invalid txn request: {line}")
