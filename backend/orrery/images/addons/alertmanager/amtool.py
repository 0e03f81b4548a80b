"""``amtool``: alerts and silences on the command line, as in the image of Alertmanager."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any
from urllib.parse import quote

import orjson

from orrery.images.addons.alertmanager.config import configuration
from orrery.images.addons.alertmanager.matchers import matchers
from orrery.images.addons.alertmanager.pages import conditions
from orrery.images.addons.prometheus.promql import duration_ms
from orrery.images.addons.settings import SettingsError
from orrery.kernel import MILLISECOND, RpcError
from orrery.machinery.time import format_micro_time
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http_client import HttpTarget, parse
from orrery.userland.options import OptionSyntax, ParsedOptions
from orrery.userland.program import Execution

USAGE = """\
usage: amtool --alertmanager.url=URL <command>

  alert [query] [MATCHER...]                    alert add NAME [LABEL=VALUE...] [--annotation=NAME=VALUE]
  silence add MATCHER... --comment=TEXT [--duration=1h] [--author=NAME]
  silence [query] [MATCHER...] [-q]             silence expire ID...
  check-config FILE                             config routes test LABEL=VALUE... --config.file=FILE
"""
_SYNTAX = OptionSyntax(
    "--alertmanager.url= --config.file= --annotation= --start= --end= -c|--comment= -d|--duration= -a|--author= "
    "-q|--quiet --expired"
)


class _Refused(Exception):
    """The command cannot be done; the message says why."""


async def amtool(execution: Execution) -> int:
    network = execution.parts[PodNetwork]
    try:
        line = _SYNTAX.read(["amtool", *execution.arguments])
        execution.stdout(await _run(_Client(network, execution, line.last("alertmanager.url")), line))
    except (_Refused, SettingsError, ValueError, RpcError) as error:
        execution.stderr(f"amtool: error: {error}\n")
        return 1
    return 0


class _Client:
    """Requests to Alertmanager."""

    def __init__(self, network: PodNetwork, execution: Execution, url: str) -> None:
        self._network = network
        self.execution = execution
        self._url = url.rstrip("/")

    async def ask(self, method: str, path: str, body: object = None) -> Any:
        if not self._url:
            raise _Refused("required flag --alertmanager.url not provided")
        text = "" if body is None else orjson.dumps(body).decode()
        target = HttpTarget(parse(f"{self._url}/api/v2/{path}"), method=method, agent="amtool", body=text)
        answer = await fetch(self._network, self.execution, target)
        if answer.code != 200:
            raise _Refused(f"[{method} /{path.partition('?')[0]}][{answer.code}] {answer.text.strip()}")
        return orjson.loads(answer.text) if answer.text.strip() else None


async def _run(client: _Client, line: ParsedOptions) -> str:
    match line.rest:
        case ("alert", "add", *words):
            return await _add_alert(client, line, words)
        case ("alert", "query", *words) | ("alert", *words):
            return _table(("Alertname", "Starts At", "Summary", "State"), [
                (one["labels"].get("alertname", ""), _time(one["startsAt"]), one["annotations"].get("summary", ""),
                 one["status"]["state"]) for one in await client.ask("GET", f"alerts?{_filter(words)}")
            ])
        case ("silence", "add", *words):
            return await _add_silence(client, line, words)
        case ("silence", "expire", *words) if words:
            for word in words:
                await client.ask("DELETE", f"silence/{quote(word)}")
            return ""
        case ("silence", "query", *words) | ("silence", *words):
            found = [one for one in await client.ask("GET", f"silences?{_filter(words)}")
                     if (one["status"]["state"] == "expired") == ("expired" in line)]
            if "quiet" in line:
                return "".join(f"{one['id']}\n" for one in found)
            return _table(("ID", "Matchers", "Ends At", "Created By", "Comment"), [
                (one["id"], conditions(one), _time(one["endsAt"]), one["createdBy"], one["comment"]) for one in found
            ])
        case ("check-config", path):
            return _check(path, _file(client, path))
        case ("config", "routes", "test", *words):
            text = _file(client, line.last("config.file")) if line.last("config.file") else (
                (await client.ask("GET", "status"))["config"]["original"])
            return ",".join(route.receiver for route in configuration(text).route.match(_labels(words))) + "\n"
        case ("config",) | ("config", "show"):
            return str((await client.ask("GET", "status"))["config"]["original"])
    raise _Refused(f"expected command\n{USAGE}")


async def _add_alert(client: _Client, line: ParsedOptions, words: list[str]) -> str:
    if words and "=" not in words[0]:
        words[0] = f"alertname={words[0]}"
    times = {f"{end}sAt": line.last(end) for end in ("start", "end") if line.last(end)}
    await client.ask("POST", "alerts", [{"labels": _labels(words), **times,
                                         "annotations": _labels(line.all("annotation"))}])
    return ""


async def _add_silence(client: _Client, line: ParsedOptions, words: list[str]) -> str:
    if not words:
        raise _Refused("no matchers specified")
    if not line.last("comment"):
        raise _Refused("comment required by config")
    now_ns = client.execution.process.wall_ns()
    found = [each for word in _named(words) for each in matchers(word)]
    until_ns = now_ns + duration_ms(line.last("duration", "1h")) * MILLISECOND
    answer = await client.ask("POST", "silences", {
        "matchers": [{"name": one.label, "value": one.value, "isRegex": "~" in one.sign,
                      "isEqual": one.sign in ("=", "=~")} for one in found],
        "startsAt": format_micro_time(now_ns), "endsAt": format_micro_time(until_ns),
        "createdBy": line.last("author", "root"), "comment": line.last("comment"),
    })
    return f"{answer['silenceID']}\n"


def _named(words: Sequence[str]) -> list[str]:
    """A first word without a sign is the alert's name."""
    return [word if number or re.search("[=~]", word) else f"alertname={word}" for number, word in enumerate(words)]


def _filter(words: Sequence[str]) -> str:
    return "&".join(f"filter={quote(str(each))}" for word in _named(words) for each in matchers(word))


def _labels(words: Sequence[str]) -> dict[str, str]:
    return {name: value.strip('"') for name, _, value in (word.partition("=") for word in words)}


def _file(client: _Client, path: str) -> str:
    text = client.execution.read(path)
    if text is None:
        raise _Refused(f"open {path}: no such file or directory")
    return text


def _check(path: str, text: str) -> str:
    try:
        found = configuration(text)
    except SettingsError as error:
        raise _Refused(f"Checking '{path}'  FAILED: {error}") from None
    parts = ("global config", "route", f"{len(found.inhibit_rules)} inhibit rules", f"{len(found.receivers)} receivers",
             "0 templates")
    return f"Checking '{path}'  SUCCESS\nFound:\n" + "".join(f" - {part}\n" for part in parts)


def _time(text: str) -> str:
    return f"{text[:10]} {text[11:19]} UTC"


def _table(head: Sequence[str], rows: list[tuple[str, ...]]) -> str:
    widths = [max(len(row[at]) for row in (tuple(head), *rows)) + 2 for at in range(len(head))]
    return "".join("".join(f"{cell:<{width}}" for cell, width in zip(row, widths, strict=True)) + "\n"
                   for row in (tuple(head), *rows))
