"""The program: takes alerts at port 9093, and answers its API."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qs, urlsplit

import orjson

from orrery.images.addons.alertmanager import pages
from orrery.images.addons.alertmanager.alerts import Alert, AlertStore, read_alert, shown_alert
from orrery.images.addons.alertmanager.config import USUAL, AlertmanagerConfig, configuration
from orrery.images.addons.alertmanager.dispatcher import Dispatcher
from orrery.images.addons.alertmanager.matchers import Matcher, match_all, matchers
from orrery.images.addons.alertmanager.muting import Muting
from orrery.images.addons.alertmanager.notifying import Notifier
from orrery.images.addons.alertmanager.silences import Silences, shown_silence
from orrery.images.addons.settings import SettingsError, reload_page
from orrery.images.software import launched_version
from orrery.kernel import Fatal, Process
from orrery.machinery.time import format_micro_time
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Execution, Launch

PORT = 9093
FILE = "/etc/alertmanager/alertmanager.yml"
Query = dict[str, list[str]]


class Alertmanager:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, network: PodNetwork, launch: Launch) -> None:
        self._process = process
        self._launch = launch
        self._version = launched_version(launch, "alertmanager")
        self._begun_ns = process.wall_ns()
        self._text, self._configuration = self._read_configuration()
        self._alerts = AlertStore()
        self._silences = Silences(process.wall_ns, process.random.uuid)
        self._muting = Muting(self._alerts, self._silences, self._configuration.inhibit_rules)
        execution = Execution(process, (), len, len, launch.ip, launch.pod, launch.image, launch.read)
        notifier = Notifier(process, network, execution, f"{launch.namespace}/{launch.pod}")
        self._dispatcher = Dispatcher(
            process, lambda name: self._configuration.receivers.get(name, ()),
            lambda alert, now_ns: self._muting.mutes(alert.labels, now_ns), notifier.send,
        )

    async def run(self) -> None:
        self._launch.serve(PORT, self.answer)
        self._launch.on_hangup(self._reload)
        self._process.log(f'level=INFO msg="Listening on" address=[::]:{PORT}')
        await self._process.event().wait()

    def _read_configuration(self) -> tuple[str, AlertmanagerConfig]:
        path = self._launch.flag("config.file") or FILE
        text = self._launch.read(path)
        try:
            if text is None and path != FILE:
                raise SettingsError(f"open {path}: no such file or directory")
            found = configuration(text or USUAL)
        except SettingsError as error:
            raise Fatal(f'level=ERROR msg="Loading configuration file failed" file={path} err="{error}"') from None
        self._launch.ignore(found.ignored)
        return text or USUAL, found

    def _reload(self) -> str:
        """Returns why it keeps the old configuration, or ""."""
        try:
            self._text, self._configuration = self._read_configuration()
        except Fatal as error:
            self._process.log(str(error), "error")
            return str(error)
        self._muting.rules = self._configuration.inhibit_rules
        self._dispatcher.clear()
        for alert in self._alerts.firing(self._process.wall_ns()):
            self._route(alert)
        self._process.log('level=INFO msg="Completed loading of configuration file"')
        return ""

    # -- the API: https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml

    async def answer(self, request: Request) -> HttpPage:
        parts = urlsplit(request.path)
        query = parse_qs(parts.query)
        try:
            if parts.path.startswith("/api/v2/"):
                return self._api(request, parts.path.removeprefix("/api/v2").rstrip("/"), query)
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            return _json(str(error), 400)
        now_ns = self._process.wall_ns()
        match parts.path:
            case "/-/healthy" | "/-/ready":
                return HttpPage(code=200, text="OK")
            case "/-/reload":
                return reload_page(request, self._reload)
            case "/metrics":
                firing = len(self._alerts.firing(now_ns))
                return HttpPage(code=200, text=f'alertmanager_build_info{{version="{self._version}"}} 1\n'
                                f'alertmanager_alerts{{state="active"}} {firing}\n')
            case "/" | "/alerts":
                return HttpPage(code=200, text=pages.alerts_page(self._found_alerts({})))
            case "/silences":
                return HttpPage(code=200, text=pages.silences_page(self._found_silences({})))
            case "/status":
                return HttpPage(code=200, text=pages.status_page(self._text))
        if parts.path.startswith("/api/v1/"):
            return HttpPage(code=410, text="The API v1 was removed in version 0.27.0; use /api/v2.\n")
        return HttpPage(code=404, text="404 page not found\n")

    def _api(self, request: Request, path: str, query: Query) -> HttpPage:
        match request.method, path:
            case "GET", "/status":
                return _json(self._status())
            case "GET", "/receivers":
                return _json([{"name": name} for name in sorted(self._configuration.receivers)])
            case "GET", "/alerts":
                return _json(self._found_alerts(query))
            case "GET", "/alerts/groups":
                return _json(self._found_groups(query))
            case "POST", "/alerts":
                return self._take(orjson.loads(request.body))
            case "GET", "/silences":
                return _json(self._found_silences(query))
            case "POST", "/silences":
                try:
                    return _json({"silenceID": self._silences.put(orjson.loads(request.body))})
                except KeyError as error:
                    return _json(f"silence {error.args[0]} not found", 404)
        name = re.fullmatch(r"/silence/([^/]+)", path)
        silence = self._silences.get(name[1]) if name is not None else None
        if silence is not None and request.method == "GET":
            return _json(shown_silence(silence, self._process.wall_ns()))
        if silence is not None and request.method == "DELETE":
            self._silences.expire(silence.id)
            return HttpPage(code=200, text="")
        return HttpPage(code=404, text="")

    def _take(self, documents: list[dict[str, Any]]) -> HttpPage:
        """Notes the valid alerts."""
        now_ns, problems = self._process.wall_ns(), []
        for document in documents:
            try:
                alert = read_alert(document, now_ns, self._configuration.resolve_ns)
                alert = self._alerts.put(alert, now_ns)
            except ValueError as error:
                problems.append(str(error))
                continue
            self._route(alert)
        return _json("; ".join(problems), 400) if problems else HttpPage(code=200, text="")

    def _route(self, alert: Alert) -> None:
        for route in self._configuration.route.match(alert.labels):
            self._dispatcher.put(alert, route)

    def _status(self) -> dict[str, Any]:
        return {
            "cluster": {"status": "disabled"}, "config": {"original": self._text},
            "uptime": format_micro_time(self._begun_ns), "versionInfo": {"version": self._version},
        }

    def _filter(self, query: Query) -> Callable[[Alert], bool]:
        """Which alerts a request asks for."""
        wanted, now_ns = _conditions(query), self._process.wall_ns()

        def fits(alert: Alert) -> bool:
            status = self._muting.status(alert, now_ns)
            hidden = (_refuses(query, "active") and status["state"] == "active") or (
                _refuses(query, "silenced") and status["silencedBy"]) or (
                _refuses(query, "inhibited") and status["inhibitedBy"])
            return not hidden and match_all(wanted, alert.labels)

        return fits

    def _shown(self, alert: Alert) -> dict[str, Any]:
        receivers = [route.receiver for route in self._configuration.route.match(alert.labels)]
        return shown_alert(alert, receivers, self._muting.status(alert, self._process.wall_ns()))

    def _found_alerts(self, query: Query) -> list[dict[str, Any]]:
        fits, receiver = self._filter(query), re.compile(query.get("receiver", [".*"])[-1])
        shown = [self._shown(alert) for alert in self._alerts.firing(self._process.wall_ns()) if fits(alert)]
        return [one for one in shown if any(receiver.fullmatch(each["name"]) for each in one["receivers"])]

    def _found_groups(self, query: Query) -> list[dict[str, Any]]:
        fits, now_ns, found = self._filter(query), self._process.wall_ns(), []
        for group in sorted(self._dispatcher.groups.values(), key=lambda one: (one.key, one.route.receiver)):
            alerts = [alert for _, alert in sorted(group.alerts.items())
                      if not alert.is_resolved(now_ns) and fits(alert)]
            if alerts:
                found.append({"alerts": [*map(self._shown, alerts)], "labels": group.labels,
                              "receiver": {"name": group.route.receiver}})
        return found

    def _found_silences(self, query: Query) -> list[dict[str, Any]]:
        wanted, now_ns = _conditions(query), self._process.wall_ns()
        return [shown_silence(one, now_ns) for one in self._silences.all()
                if all(each in one.matchers for each in wanted)]


def _conditions(query: Query) -> list[Matcher]:
    return [each for text in query.get("filter", ()) for each in matchers(text)]


def _refuses(query: Query, name: str) -> bool:
    return query.get(name, ["true"])[-1] == "false"


def _json(data: object, code: int = 200) -> HttpPage:
    return HttpPage(code=code, text=orjson.dumps(data).decode() + "\n")
