"""The steps of a scene for each action of a lesson."""

from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.kernel.localized import error_message
from orrery.machinery.cel import CelError
from orrery.machinery.time import duration_setting
from orrery.records.actions import ApplyResult
from orrery.teaching.lessons.format import LessonAction
from orrery.teaching.lessons.observations import observer_of
from orrery.teaching.scenes import terminal
from orrery.teaching.scenes.scene import Do, Expect, SceneRun, Step, StepFailed, Wait

LONGEST_WAIT_NS = 30 * MINUTE
TERMINAL = "terminal"  # the note of the last command
SHOWN_OF_ERROR = 200


def steps_of(action: LessonAction, place: str, *, may_fail: bool = False) -> tuple[Step, ...]:
    """An action's steps, each named by its `place` in the file. `may_fail`: a failure is an outcome."""
    limit_ns = duration_setting(action.within) or 0
    if action.wait is not None:
        return _waiting(action.wait, place, action.within)
    if (condition := action.expect) is not None:
        return (Expect(place, explained(lambda run: _expect(run, condition))),)
    if (saved := action.save) is not None:
        return (Do(place, explained(lambda run: _save(run, saved))),)
    if action.fault is not None:
        return (Do(place, explained(lambda run: _fault(run, action))),)
    if (worker := action.add_worker) is not None:
        return (Do(place, explained(lambda run: run.workers.add(str(observer_of(run).filled(worker.zone))))),)
    if (name := action.remove_worker) is not None:
        return (Do(place, explained(lambda run: run.workers.remove(str(observer_of(run).filled(name))))),)
    sent = Do(place, explained(lambda run: _type(run, action) if action.run is not None else _request(run, action)))
    if action.background:
        return (sent,)
    answered = Wait(place, lambda run: run.notes["is_over"](), limit_ns, brisk=True, late=localized(
        "this did not finish within {limit} (add 'background: true' for a command that keeps running)",
        limit=action.within,
    ))
    return (sent, answered) if may_fail or action.may_fail else (sent, answered, Expect(place, _has_succeeded))


def explained(work: Callable[[SceneRun], Any]) -> Callable[[SceneRun], Any]:
    """Shows the sentences of errors, because here they are mistakes in the file."""
    def guarded(run: SceneRun) -> Any:
        try:
            return work(run)
        except CelError as error:
            raise StepFailed(localized("an expression cannot be evaluated: {error}", error=str(error))) from None
        except ValueError as error:
            raise StepFailed(error_message(error)) from None

    return guarded


def _waiting(what: str, place: str, within: str) -> tuple[Step, ...]:
    span_ns = duration_setting(what)
    if span_ns is not None:
        return (
            Do(place, lambda run: run.notes.update(until_ns=run.kernel.now_ns + span_ns)),
            Wait(place, lambda run: run.kernel.now_ns >= run.notes["until_ns"], span_ns + MINUTE, brisk=True),
        )

    late = localized("this condition was not met within {limit}: {condition}", limit=within, condition=what)
    holds = explained(lambda run: observer_of(run).holds_yet(what))
    return (Wait(place, holds, duration_setting(within) or 0, brisk=True, late=late),)


def _expect(run: SceneRun, condition: str) -> bool:
    if not observer_of(run).holds(condition):
        raise StepFailed(localized("this is not true: {condition}", condition=condition))
    return True


def _save(run: SceneRun, saved: dict[str, str]) -> None:
    observer = observer_of(run)
    for name, expression in saved.items():
        observer.saved[name] = observer.value(expression)


def _fault(run: SceneRun, action: LessonAction) -> None:
    """Applies a fault. A host or component with * stands for all that match."""
    arguments, hosts = observer_of(run).filled(action.fault_arguments), run.kernel.hosts
    key = "component" if "component" in arguments else "host"
    pattern = str(arguments.get(key, ""))
    if "*" not in pattern:
        run.actions.fault(str(action.fault), **arguments)
        return
    names = [f"{host}/{name}" for host in hosts for name in hosts[host].processes] if key == "component" else hosts
    found = [name for name in names if fnmatchcase(name, pattern)]
    if not found:
        raise StepFailed(localized("nothing matches {pattern}", pattern=pattern))
    for name in found:
        run.actions.fault(str(action.fault), **{**arguments, key: name})


def _type(run: SceneRun, action: LessonAction) -> None:
    """Types a command, which ends the previous one."""
    observer = observer_of(run)
    line, host = (str(observer.filled(text or "")) for text in (action.run, action.host))
    if TERMINAL in run.notes:
        terminal.close(run, TERMINAL)
    terminal.type_line(run, TERMINAL, line.strip(), host=host, shares_home=True)
    screen: terminal.Screen = run.notes[TERMINAL]
    run.notes["is_over"] = lambda: not screen.busy
    observer.last = lambda: {
        "ok": not screen.busy and run.terminal.status(screen.session) == 0, "output": screen.text, "line": screen.line,
        "changed": False,
    }


def _request(run: SceneRun, action: LessonAction) -> None:
    observer, results = observer_of(run), list[ApplyResult]()
    if action.scale is not None:
        flow = run.actions.scale(**observer.filled(action.scale.model_dump()))
    elif action.delete is not None:
        flow = run.actions.delete(**observer.filled(action.delete.model_dump()))
    else:
        flow = run.actions.apply(observer.filled(action.apply if isinstance(action.apply, list) else [action.apply]))
    run.actions.on_results(flow, results.extend)
    run.notes["is_over"] = lambda: bool(results)
    observer.last = lambda: {
        "ok": bool(results) and all(result.verb != "failed" for result in results),
        "output": "\n".join(result.message for result in results if result.message), "line": "", "changed": False,
    }


def _has_succeeded(run: SceneRun) -> bool:
    last = observer_of(run).last()
    if not last["ok"]:
        raise StepFailed(localized(
            "this action failed (add 'mayFail: true' if that is intended): {output}",
            output=" ".join(last["output"].split())[-SHOWN_OF_ERROR:],
        ))
    return True
