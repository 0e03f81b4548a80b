"""get, put, del, compaction."""

from __future__ import annotations

from typing import Any

from orrery.etcd.requests.kv import FROM_KEY, Compaction, DeleteRange, Put, Range, prefix_end, printable
from orrery.etcd_api import encoding
from orrery.etcd_api.stored_objects import check_put
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.expressions.numbers import parse_hex, parse_int
from orrery.terminal.etcdctl.context import BAD_FEATURE, CommandError, EtcdctlContext
from orrery.terminal.etcdctl.messages import print_header, print_json, print_pair
from orrery.userland.options import ParsedOptions, UsageError

_SORTS = {"": "key", "KEY": "key", "CREATE": "create", "MODIFY": "mod", "VERSION": "version", "VALUE": "value"}
_ORDERS = {"": "none", "ASCEND": "ascend", "DESCEND": "descend"}


async def get(context: EtcdctlContext) -> int:
    options = context.options
    key, range_end = range_of(context, "get")
    if "count-only" in options and context.output != "fields":
        raise UsageError("--count-only is only for `--write-out=fields`")
    order, by = options.last("order").upper(), options.last("sort-by").upper()
    if order not in _ORDERS:
        raise CommandError(BAD_FEATURE, f"bad sort order {options.last('order')}")
    if by not in _SORTS:
        raise CommandError(BAD_FEATURE, f"bad sort target {options.last('sort-by')}")
    context.flow("other", f"get {printable(key)}", printable(key))
    request = Range(
        key,
        range_end,
        max(options.number("rev", 0), 0),
        options.number("limit", 0),
        "count-only" in options,
        is_serializable(context),
        "keys-only" in options,
        "ascend" if by and not order else _ORDERS[order],
        _SORTS[by],
    )
    show_range(context, encoding.range_(await context.client().ask(request)))
    return 0


def is_serializable(context: EtcdctlContext) -> bool:
    consistency = context.options.last("consistency", "l")
    if consistency not in ("l", "s"):
        raise CommandError(BAD_FEATURE, f'unknown consistency flag "{consistency}"')
    return consistency == "s"


def show_range(context: EtcdctlContext, message: Any) -> None:
    if context.output == "json":
        print_json(context, message)
    elif context.output == "fields":
        print_header(context, message)
        for pair in message.kvs:
            print_pair(context, pair)
        context.print(f'"More" : {str(message.more).lower()}\n"Count" : {message.count}')
    else:
        for pair in message.kvs:
            print_key_value(context, pair)


async def put(context: EtcdctlContext) -> int:
    arguments = context.arguments
    ignore_value = "ignore-value" in context.options
    if not arguments or (ignore_value and len(arguments) > 1):
        raise UsageError("put command needs 1 argument and input from stdin or 2 arguments")
    value = arguments[1] if len(arguments) > 1 else ""
    if len(arguments) == 1 and not ignore_value:
        if context.invocation.stdin is None:
            raise UsageError("put command needs 1 argument and input from stdin or 2 arguments")
        lines: list[str] = []
        while (line := await context.invocation.stdin.line()) is not None:
            lines.append(line)
        value = "\n".join(lines)
    request = Put(
        bytes_of(arguments[0]),
        bytes_of(value),
        lease_of(context.options),
        "prev-kv" in context.options,
        ignore_value,
        "ignore-lease" in context.options,
    )
    check_put(request.key, request.value)
    context.flow("request", f"etcdctl put {arguments[0]}", arguments[0])
    show_put(context, encoding.put(await context.client().ask(request)))
    return 0


def show_put(context: EtcdctlContext, message: Any) -> None:
    if context.output == "json":
        print_json(context, message)
    elif context.output == "fields":
        print_header(context, message)
        if message.HasField("prev_kv"):
            print_pair(context, message.prev_kv, "Prev")
    else:
        context.print("OK")
        if message.HasField("prev_kv"):
            print_key_value(context, message.prev_kv)


async def delete(context: EtcdctlContext) -> int:
    key, range_end = range_of(context, "del")
    context.flow("request", f"etcdctl del {printable(key)}", printable(key))
    request = DeleteRange(key, range_end, "prev-kv" in context.options)
    show_delete(context, encoding.delete_range(await context.client().ask(request)))
    return 0


def show_delete(context: EtcdctlContext, message: Any) -> None:
    if context.output == "json":
        print_json(context, message)
    elif context.output == "fields":
        print_header(context, message)
        context.print(f'"Deleted" : {message.deleted}')
        for pair in message.prev_kvs:
            print_pair(context, pair)
    else:
        context.print(str(message.deleted))
        for pair in message.prev_kvs:
            print_key_value(context, pair)


async def compaction(context: EtcdctlContext) -> int:
    if len(context.arguments) != 1:
        raise UsageError("compaction command needs 1 argument")
    try:
        revision = parse_int(context.arguments[0])
    except ValueError as error:
        raise CommandError(1, str(error)) from None
    context.flow("request", f"etcdctl compaction {revision}", f"revision {revision}")
    await context.client().ask(Compaction(revision, "physical" in context.options))
    context.print(f"compacted revision {revision}")
    return 0


def range_of(context: EtcdctlContext, name: str) -> tuple[bytes, bytes | None]:
    options, arguments = context.options, context.arguments
    if not arguments:
        raise UsageError(f"{name} command needs one argument as key and an optional argument as range_end")
    if "prefix" in options and "from-key" in options:
        raise UsageError("`--prefix` and `--from-key` cannot be set at the same time, choose one")
    key = bytes_of(arguments[0])
    if len(arguments) > 1:
        if "prefix" in options or "from-key" in options:
            raise UsageError("too many arguments, only accept one argument when `--prefix` or `--from-key` is set")
        return key, bytes_of(arguments[1])
    if "from-key" in options:
        return key or b"\0", FROM_KEY
    if "prefix" in options:
        return (key, prefix_end(key)) if key else (b"\0", FROM_KEY)
    return key, None


def lease_of(options: ParsedOptions) -> int:
    try:
        return parse_hex(options.last("lease", "0"))
    except ValueError as error:
        raise UsageError(f"bad lease ID ({error}), expecting ID in Hex") from None


def print_key_value(context: EtcdctlContext, pair: Any) -> None:
    if "print-value-only" not in context.options:
        context.print(shown(context, pair.key))
        if "keys-only" in context.options:
            context.print("")
            return
    context.print(shown(context, pair.value))


def shown(context: EtcdctlContext, data: bytes) -> str:
    return "".join(f"\\x{byte:02x}" for byte in data) if "hex" in context.options else printable(data)
