"""Scripts of `orrery run`: what people do during a run, and when, as a YAML list of steps.

    - at: 10s
      apply: web.yaml            # a file beside the script, or the objects themselves
    - at: 30s
      fault: slow-disk           # a fault by its name, with its arguments beside it
      host: cp-1
      extra_ms: 200
    - at: 1m
      scale: {namespace: default, name: web, replicas: 5}
    - at: 2m
      delete: {resource: deployments, namespace: default, name: web}
    - at: 3m
      run: kubectl get nodes     # a line for the terminal, optionally with a host
    - at: 4m
      addWorker: {zone: zone-a}  # or {}
    - at: 5m
      removeWorker: worker-1

Times are virtual, from the beginning of the run.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from orrery.kernel.faults import find_fault
from orrery.machinery.encoding.documents import read_document, read_documents
from orrery.machinery.encoding.text import mentioned_path, read_text
from orrery.machinery.time import duration_setting

VERBS = ("apply", "fault", "scale", "delete", "run", "addWorker", "removeWorker")
NEEDED = {"scale": ("namespace", "name", "replicas"), "delete": ("resource", "namespace", "name")}


class ScriptError(ValueError):
    """What is wrong with a script, in one sentence that names the step."""


@dataclass(frozen=True, slots=True)
class Step:
    """What to do at a virtual time: one of `VERBS` with its arguments."""

    at_ns: int
    verb: str
    arguments: Mapping[str, Any]


def read_script(path: Path) -> list[Step]:
    """The steps of a script in the order of their times. Raises ScriptError, or OSError for a file that cannot be
    read."""
    try:
        steps = read_document(read_text(path)) or []
    except ValueError as error:
        raise ScriptError(str(error)) from None
    if not isinstance(steps, list):
        raise ScriptError("a script must be a list of steps, each with 'at' and one of " + ", ".join(VERBS))
    read = [_step(step, f"step {number}", path.parent) for number, step in enumerate(steps, start=1)]
    return sorted(read, key=lambda step: step.at_ns)


def _step(step: object, place: str, folder: Path) -> Step:
    if not isinstance(step, dict):
        raise ScriptError(f"{place} is not an object with 'at' and one of {', '.join(VERBS)}")
    verbs = [verb for verb in VERBS if verb in step]
    if len(verbs) != 1:
        raise ScriptError(f"{place} needs exactly one of {', '.join(VERBS)}")
    verb = verbs[0]
    at_ns = _span_ns(step.get("at"), place)
    arguments = {key: value for key, value in step.items() if key not in ("at", verb)}
    if verb == "fault":
        return Step(at_ns, verb, _fault(step[verb], arguments, place))
    host = arguments.pop("host", "") if verb == "run" else ""
    if arguments:
        raise ScriptError(f"{place} has an unknown field {next(iter(arguments))!r}")
    if verb == "apply":
        return Step(at_ns, verb, {"documents": _documents(step[verb], place, folder)})
    if verb == "run":
        return Step(at_ns, verb, {"line": _text(step[verb], f"{place}: run needs a command line"), "host": str(host)})
    if verb == "addWorker":
        return Step(at_ns, verb, _zone(step[verb], place))
    if verb == "removeWorker":
        return Step(at_ns, verb, {"name": _text(step[verb], f"{place}: removeWorker needs a worker name")})
    return Step(at_ns, verb, _named(verb, step[verb], place))


def _text(what: object, problem: str) -> str:
    if not isinstance(what, str) or not what.strip():
        raise ScriptError(problem)
    return what.strip()


def _zone(what: object, place: str) -> dict[str, str]:
    problem = f"{place}: addWorker needs {{}}, or a zone as in {{zone: zone-a}}"
    if not isinstance(what, dict) or what.keys() - {"zone"}:
        raise ScriptError(problem)
    return {key: _text(value, problem) for key, value in what.items()}


def _fault(name: object, given: Mapping[str, Any], place: str) -> dict[str, Any]:
    try:
        return {"name": str(name), **find_fault(str(name)).read(given)}
    except ValueError as error:
        raise ScriptError(f"{place}: {error}") from None


def _documents(what: object, place: str, folder: Path) -> list[dict[str, Any]]:
    if isinstance(what, str):
        try:
            loaded = read_documents(read_text(mentioned_path(folder, what)))
        except OSError as error:
            raise ScriptError(f"{place}: {what} cannot be read: {error.strerror}") from None
        except ValueError as error:
            raise ScriptError(f"{place}: {what}: {error}") from None
    else:
        loaded = what if isinstance(what, list) else [what]
    if not loaded or not all(isinstance(document, dict) for document in loaded):
        raise ScriptError(f"{place}: apply needs a file name or objects")
    return loaded


def _named(verb: str, what: object, place: str) -> dict[str, Any]:
    needed = NEEDED[verb]
    if not isinstance(what, dict) or sorted(what) != sorted(needed):
        raise ScriptError(f"{place}: {verb} needs {', '.join(needed)}")
    return what


def _span_ns(value: object, place: str) -> int:
    span_ns = duration_setting(value)
    if span_ns is None:
        raise ScriptError(f"{place}: 'at' must be a time such as 500ms, 10s or 1h30m, not {value!r}")
    return span_ns
