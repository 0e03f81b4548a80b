"""The program: asks its targets, evaluates its rules, and answers queries at port 9090."""

from __future__ import annotations

from dataclasses import replace
from typing import Any
from urllib.parse import parse_qs, urlsplit

import orjson

from orrery.client import ApiClient
from orrery.images.addons.events import AlertsChanged, TargetsChanged
from orrery.images.addons.exposition import lines, series_of
from orrery.images.addons.prometheus import pages
from orrery.images.addons.prometheus.alerts import Alerts, RuleAlert
from orrery.images.addons.prometheus.config import USUAL, Job, PrometheusConfig, Rule, configuration
from orrery.images.addons.prometheus.evaluation import NAME, evaluate
from orrery.images.addons.prometheus.notifier import AlertSender
from orrery.images.addons.prometheus.promql import QueryError
from orrery.images.addons.prometheus.scraping import ScrapeError, Scraper
from orrery.images.addons.prometheus.series import Labels, Series, SeriesStore
from orrery.images.addons.prometheus.targets import ScrapeTarget, Targets
from orrery.images.addons.settings import SettingsError, reload_page
from orrery.images.software import launched_version
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND, Fatal, Process, Task, sleep
from orrery.machinery.time import format_time
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

PORT = 9090
FILE = "/etc/prometheus/prometheus.yml"


class Prometheus:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch, scraper: Scraper) -> None:
        self._process = process
        self._api = api
        self._launch = launch
        self._scraper = scraper
        self._store = SeriesStore()
        self._alerts = Alerts(self._store)
        self._known: dict[ScrapeTarget, dict[str, Series]] = {}  # by how a target writes them
        self._errors: dict[ScrapeTarget, str] = {}  # of the last time; "" if it answered
        self._configuration = PrometheusConfig((), (), 0)
        self._targets = Targets(api)
        self._tasks: list[Task] = []
        self._traced_errors: dict[ScrapeTarget, str] = {}
        self._traced_alerts: list[tuple[str, str, str]] | None = None

    async def run(self) -> None:
        self._use(self._read_configuration())
        self._launch.serve(PORT, self.answer)
        self._launch.on_hangup(self._reload)
        self._process.log('level=INFO msg="Server is ready to receive web requests."')
        await self._process.event().wait()

    def _read_configuration(self) -> PrometheusConfig:
        """Raises Fatal."""
        launch = self._launch
        path = launch.flag("config.file") or FILE
        text = launch.read(path)
        if text is None and path != FILE:
            raise _refused(path, f"open {path}: no such file or directory")
        folders = dict.fromkeys(each.rpartition("/")[0] for each in launch.files)
        paths = (f"{folder}/{name}" for folder in folders for name in launch.entries(folder))
        files = {each: found for each in paths if (found := launch.read(each)) is not None}
        try:
            return configuration(text or USUAL, files, path.rpartition("/")[0])
        except SettingsError as error:
            raise _refused(path, str(error)) from None

    def _reload(self) -> str:
        """Returns why it keeps the old configuration, or ""."""
        try:
            self._use(self._read_configuration())
        except Fatal as error:
            self._process.log(str(error), "error")
            return str(error)
        self._process.log('level=INFO msg="Completed loading of configuration file"')
        return ""

    def _use(self, new: PrometheusConfig) -> None:
        """Rules that have not changed keep their alerts, and jobs that are gone lose their targets."""
        old = [rule for group in self._configuration.groups for rule in group.rules]
        groups = tuple(
            group._replace(rules=tuple(old.pop(old.index(rule)) if rule in old else rule for rule in group.rules))
            for group in new.groups
        )
        self._alerts.keep((rule for group in groups for rule in group.rules), self._now_ms())
        for job in self._configuration.jobs:
            if all(job.name != each.name for each in new.jobs):
                self._keep_targets(job, [])
        self._configuration = replace(new, groups=groups)
        self._launch.ignore(new.ignored)
        self._targets.follow((*new.jobs, *new.alertmanagers))
        self._trace_alerts()
        for task in self._tasks:
            task.kill()
        self._tasks = [self._process.spawn(self._begin(), name="targets")]

    async def _begin(self) -> None:
        process, found = self._process, self._configuration
        notifier = AlertSender(process, self._scraper, self._launch.pod, found.evaluation_ns)
        await self._targets.start()
        self._tasks += [process.spawn(self._scrape(job), name=f"scrape {job.name}") for job in found.jobs]
        self._tasks.append(process.spawn(self._evaluate(notifier), name="rules"))

    def _now_ms(self) -> int:
        return self._process.wall_ns() // MILLISECOND

    async def _scrape(self, job: Job) -> None:
        while True:
            self._process.kernel.cause = NO_CAUSE
            begin_ns, targets = self._process.now_ns, self._targets.of(job)
            async with self._process.task_group() as group:
                for target in targets:
                    group.spawn(self._read(target), name=target.url)
            self._keep_targets(job, targets)
            await self._process.kernel.parking.pause(max(SECOND, begin_ns + job.interval_ns - self._process.now_ns))

    def _keep_targets(self, job: Job, targets: list[ScrapeTarget]) -> None:
        """Forgets the job's other targets."""
        self._store.end_others(
            targets, lambda one: isinstance(one, ScrapeTarget) and one.labels["job"] == job.name, self._now_ms()
        )
        for gone in [each for each in self._errors if each.labels["job"] == job.name and each not in targets]:
            del self._errors[gone], self._known[gone]
        self._trace_targets()

    async def _read(self, target: ScrapeTarget) -> None:
        begin_ns, begin_ms = self._process.now_ns, self._now_ms()
        try:
            text, self._errors[target] = await self._scraper.read(target.url), ""
        except ScrapeError as error:
            text, self._errors[target] = "", str(error)
        own, known = target.labels, self._known.setdefault(target, {})
        samples = list[tuple[Series, float]]()
        for head, value, _ in lines(text):
            series = known.get(head)
            if series is None:
                name, labels = series_of(head)
                series = known[head] = self._store.series({**labels, **own, NAME: name})
            samples.append((series, value))
        took_s = (self._process.now_ns - begin_ns) / SECOND
        results = {"up": float(not self._errors[target]), "scrape_duration_seconds": took_s,
                   "scrape_samples_scraped": float(len(samples))}
        samples += [(self._store.series({**own, NAME: name}), value) for name, value in results.items()]
        self._store.put(target, begin_ms, samples)

    async def _evaluate(self, notifier: AlertSender) -> None:
        while True:
            await sleep(self._configuration.evaluation_ns)
            self._process.kernel.cause = NO_CAUSE
            for group in self._configuration.groups:
                self._alerts.evaluate(group, self._now_ms())
                due = [*self._alerts.take_due(group, self._now_ms())]
                if due:
                    notifier.send(due, self._alertmanagers())
            self._trace_alerts()

    def _trace_targets(self) -> None:
        if self._errors != self._traced_errors:
            self._traced_errors = dict(self._errors)
            found = [(one.labels["job"], one.labels.get("instance", one.url), why) for one, why in self._errors.items()]
            self._process.emit(TargetsChanged(targets=found), follow=False)

    def _trace_alerts(self) -> None:
        rules = [rule for group in self._configuration.groups for rule in group.rules if rule.alert]
        alerts: list[tuple[str, str, str]] = [
            (rule.alert, one.state, one.annotations.get("summary") or one.labels.get("instance", ""))
            for rule in rules for one in self._alerts.of(rule)
        ]
        if alerts != self._traced_alerts:
            self._traced_alerts = alerts
            self._process.emit(AlertsChanged(rules=len(rules), alerts=alerts), follow=False)

    def _alertmanagers(self) -> list[ScrapeTarget]:
        return [target for each in self._configuration.alertmanagers for target in self._targets.of(each)]

    # -- the API

    async def answer(self, request: Request) -> HttpPage:
        """Answers a request to the HTTP API: https://prometheus.io/docs/prometheus/latest/querying/api."""
        parts = urlsplit(request.path)
        query = {key: values[-1] for key, values in parse_qs(f"{parts.query}&{request.body}").items()}
        match parts.path:
            case "/-/healthy":
                return HttpPage(code=200, text="Prometheus Server is Healthy.\n")
            case "/-/ready":
                return HttpPage(code=200, text="Prometheus Server is Ready.\n")
            case "/-/reload" if "--web.enable-lifecycle" in self._launch.arguments:
                return reload_page(request, self._reload)
            case "/-/reload":
                return HttpPage(code=403, text="Lifecycle API is not enabled.")
            case "/metrics":
                version = launched_version(self._launch, "prometheus")
                return HttpPage(code=200, text=f'prometheus_build_info{{version="{version}"}} 1\n')
            case "/api/v1/query":
                answer = self._result(query.get("query", ""))
                return HttpPage(code=200 if answer["status"] == "success" else 400, text=orjson.dumps(answer).decode())
            case "/api/v1/targets":
                return _answer({"activeTargets": [*map(self._shown_target, self._errors)], "droppedTargets": []})
            case "/api/v1/alerts":
                return _answer({"alerts": [alert for rule in self._rules() for alert in rule.get("alerts", ())]})
            case "/api/v1/alertmanagers":
                active = [{"url": target.url} for target in self._alertmanagers()]
                return _answer({"activeAlertmanagers": active, "droppedAlertmanagers": []})
            case "/api/v1/rules":
                groups = [{"name": group.name, "file": group.file, "rules": [*map(self._shown_rule, group.rules)]}
                          for group in self._configuration.groups]
                return _answer({"groups": groups})
            case "/" | "/query" | "/graph":
                asked = query.get("query", "")
                return HttpPage(code=200, text=pages.query_page(asked, self._result(asked) if asked else None))
            case "/alerts":
                return HttpPage(code=200, text=pages.alerts_page(self._rules()))
            case "/targets":
                return HttpPage(code=200, text=pages.targets_page(map(self._shown_target, self._errors)))
        return HttpPage(code=404, text="404 page not found\n")

    def _rules(self) -> list[dict[str, Any]]:
        return [self._shown_rule(rule) for group in self._configuration.groups for rule in group.rules]

    def _result(self, query: str) -> dict[str, Any]:
        """What the API answers to a query."""
        time_ms = self._now_ms()
        try:
            found = evaluate(self._store, query, time_ms)
        except QueryError as error:
            return {"status": "error", "errorType": "bad_data", "error": f'invalid parameter "query": {error}'}
        time_s = time_ms / 1000
        if isinstance(found, list):
            result: Any = [{"metric": one.labels, "value": [time_s, _number(one.value)]} for one in found]
            return _success({"resultType": "vector", "result": result})
        kind = "string" if isinstance(found, str) else "scalar"
        return _success({"resultType": kind, "result": [time_s, found if isinstance(found, str) else _number(found)]})

    def _shown_target(self, target: ScrapeTarget) -> dict[str, Any]:
        error = self._errors[target]
        return {"labels": target.labels, "scrapePool": target.labels["job"], "scrapeUrl": target.url,
                "lastError": error, "health": "down" if error else "up"}

    def _shown_rule(self, rule: Rule) -> dict[str, Any]:
        problem = self._alerts.problems.get(id(rule), "")
        health = {"query": rule.expression, "labels": rule.labels, "health": "err" if problem else "ok",
                  **({"lastError": problem} if problem else {})}
        if not rule.alert:
            return {"name": rule.record, "type": "recording", **health}
        alerts = self._alerts.of(rule)
        state = max((one.state for one in alerts), default="inactive", key=("pending", "firing").index)
        return {"name": rule.alert, "type": "alerting", "state": state, "duration": rule.for_ms // 1000,
                "annotations": rule.annotations, "alerts": [*map(_shown_alert, alerts)], **health}


def _refused(path: str, problem: str) -> Fatal:
    return Fatal(f'level=ERROR msg="Error loading config" file={path} err="{problem}"')


def _success(data: object) -> dict[str, Any]:
    return {"status": "success", "data": data}


def _answer(data: object) -> HttpPage:
    return HttpPage(code=200, text=orjson.dumps(_success(data)).decode())


def _number(value: float) -> str:
    """A value as Go writes it."""
    if value != value or value in (float("inf"), float("-inf")):
        return {"nan": "NaN", "inf": "+Inf", "-inf": "-Inf"}[str(value)]
    return str(int(value)) if value == int(value) and abs(value) < 1e21 else repr(value)


def _shown_alert(alert: RuleAlert) -> dict[str, Any]:
    labels: Labels = alert.labels
    return {"labels": labels, "annotations": alert.annotations, "state": alert.state,
            "activeAt": format_time(alert.since_ms * MILLISECOND), "value": _number(alert.value)}
