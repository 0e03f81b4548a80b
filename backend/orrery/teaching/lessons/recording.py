"""Turns what a person has done in a run into the steps of a lesson."""

import base64
import math
import re
from collections.abc import Iterator, Sequence
from typing import Any

import orjson
import yaml

from orrery.cluster import default_config
from orrery.kernel import SECOND, Input
from orrery.kernel.faults import find_fault
from orrery.machinery.objects import controller_of, labels_of, name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.records.lessons import RecordedStep, RecordRequest
from orrery.run.actions.workers import ADD_WORKER, REMOVE_WORKER
from orrery.teaching.lessons.actions import LONGEST_WAIT_NS
from orrery.teaching.lessons.showing import NAMES, VIEWS
from orrery.teaching.pictures import PictureRun

SETTLE_S = 30  # the longest wait in the preparation
_SHOWN = {view or "stage": name for name, view in VIEWS.items()}


class _Recorder:
    def __init__(self, run: PictureRun) -> None:
        self._run = run
        self._hosts: dict[int, str] = {}  # of the terminals
        self.left_out: dict[str, None] = {}

    def actions(self, inputs: Sequence[Input], end_ns: int, longest_s: float) -> list[dict[str, Any]]:
        """The actions, each followed by a wait as long as the person's pause."""
        done = [(item.time_ns, action) for item in inputs for action in self._action(item)]
        found = []
        for (time_ns, action), next_ns in zip(done, [*(at_ns for at_ns, _ in done[1:]), end_ns], strict=False):
            found += [action, *wait(next_ns - time_ns, longest_s)]
        return found

    def _action(self, item: Input) -> Iterator[dict[str, Any]]:
        payload = item.given
        if item.kind == "terminal-open":
            self._hosts[payload["session"]] = payload["host"]
        elif item.kind == "terminal-line" and payload["text"].strip():
            host = self._hosts.get(payload["session"])
            line = self._general(payload["text"], item.time_ns)
            yield {"run": line, **({"host": host} if host else {}), "background": True}
        elif item.kind == "terminal-save":
            self.left_out[f"saving {payload['name']} in the editor"] = None
        elif item.kind == "terminal-download":
            self.left_out["a file from the internet: put its text into the lesson"] = None
        elif item.kind == "fault":
            given = self._arguments(payload)
            pod = {"pod": self._general(given["pod"], item.time_ns)} if "pod" in given else {}
            yield {"fault": payload["name"], **given, **pod}
        elif item.kind == ADD_WORKER:
            yield {"addWorker": dict(payload)}
        elif item.kind == REMOVE_WORKER:
            yield {"removeWorker": payload["host"]}
        elif item.kind == "apply":
            yield {"apply": payload["documents"], "mayFail": True}
        elif item.kind in ("scale", "delete"):
            named = {**payload, "name": self._general(payload["name"], item.time_ns)}
            yield {item.kind: {key: value for key, value in named.items() if value != ""}, "mayFail": True}
        elif item.kind == "request" and payload["method"] != "GET":
            body = base64.b64decode(payload["body"])
            if payload["method"] == "POST" and body.startswith(b"{") and b'"apiVersion"' in body:
                yield {"apply": orjson.loads(body), "mayFail": True}
            else:
                self.left_out[f"{payload['method']} {payload['path']}"] = None
        elif not item.kind.startswith(("terminal-", "request", "hang-up", "outside-clock")):
            self.left_out[item.kind] = None

    @staticmethod
    def _arguments(payload: Any) -> dict[str, Any]:
        """The arguments, with the names that people write where only the name differs."""
        names = {each.name: each.request_name for each in find_fault(payload["name"]).parameters}
        is_plain = not any(name.endswith("_ns") for name in payload["arguments"])
        return {names[name] if is_plain else name: value for name, value in payload["arguments"].items()}

    def _general(self, text: str, time_ns: int) -> str:
        """Generalizes the name of a Pod that a controller has named, because it differs in the next run."""
        for pod in self._pods(time_ns):
            app = labels_of(pod).get("app")
            if app and controller_of(pod) and re.search(r"-[a-z0-9]{5}$", name_of(pod)):
                text = text.replace(name_of(pod), f"${{{{ apps['{app}'].pods[0] }}}}")
        return text

    def _pods(self, time_ns: int) -> list[Any]:
        versions = self._run.projections.object_versions
        return [versions.document(past, version) for past, version in versions.at(time_ns) if past.resource is PODS]

    def picture(self, step: RecordedStep) -> dict[str, Any]:
        view, _, part = step.view.partition("/")
        show = _SHOWN.get(view) or (part if part in NAMES else None)
        kind, _, name = step.subject.partition(":")
        subjects = [name] if kind in ("host", "component") else [step.subject] if kind == "object" else []
        for pod in self._pods(step.t_ns) if kind == "pod" else ():
            if uid_of(pod) == name:
                app = labels_of(pod).get("app")
                subjects = [f"app={app}" if app else f"pod/{pod['metadata']['namespace']}/{name_of(pod)}"]
        return {**({"show": show} if show else {}), **({"subjects": subjects} if show and subjects else {})}


def wait(span_ns: int, longest_s: float) -> list[dict[str, Any]]:
    return [{"wait": f"{min(math.ceil(span_ns / SECOND), longest_s):g}s"}] if span_ns > 0 else []


def lesson_text(run: PictureRun, asked: RecordRequest) -> str:
    """The lesson's file. What was done before the recording began prepares the cluster."""
    recorder, inputs = _Recorder(run), list(run.kernel.inbox.inputs)
    longest_s = LONGEST_WAIT_NS / SECOND
    before = recorder.actions([item for item in inputs if item.time_ns < asked.from_ns], asked.from_ns, SETTLE_S)
    steps: list[dict[str, Any]] = []
    for step, from_ns in zip(asked.steps, [asked.from_ns, *(each.t_ns for each in asked.steps)], strict=False):
        is_last = step is asked.steps[-1]
        own = [item for item in inputs if from_ns <= item.time_ns < step.t_ns + is_last]
        actions = recorder.actions(own, step.t_ns, longest_s) or wait(step.t_ns - from_ns, longest_s)
        steps.append({**({"do": actions} if actions else {}), "say": step.say, **recorder.picture(step)})
    if before:
        steps[0] = {"start": {"do": before}, **steps[0]}
    notes = [f"# Not recorded: {' '.join(what.split())}\n" for what in recorder.left_out]
    if run.cluster.config != default_config():
        notes.append("# This was not recorded on the default cluster. Set start.cluster to your configuration file.\n")
    part = {"title": asked.title, "minutes": len(steps), "steps": steps}
    lesson = {"format": "lesson/1", "title": asked.title, "parts": [part]}
    return "".join(notes) + yaml.safe_dump(orjson.loads(orjson.dumps(lesson)), sort_keys=False, allow_unicode=True)
