"""The links that say why a container was restarted."""

from dataclasses import replace

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, find_condition
from orrery.node.kubelet.reasons import RestartBackOff
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, title
from orrery.run.facts.causal.log import CausalFact
from orrery.run.facts.workloads.status import container_of, statuses
from orrery.run.words.names import cut
from orrery.run.words.reasons.kubelet import ended
from orrery.run.words.reasons.parts import quoted

_BY_SIGNAL = 128  # the lowest exit code that a signal causes
_STOPPED = (137, 143)  # by SIGKILL and SIGTERM
_KILLING = ("liveness", "startup")
_WAS_HUNG = localized("its program was hung because of an injected fault")


def last(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    """Returns why a container was restarted; nothing if none was."""
    for status in statuses(pod):
        if not (end := dig(status, "lastState", "terminated")) or dig(status, "state", "terminated", "exitCode") == 0:
            continue
        probe = _fatal_probe(inquiry, pod, status["name"])
        what = (
            ended(end.get("exitCode", 0), end.get("reason", ""))
            if probe is None
            else localized("failed its {probe} probe", probe=probe.kind)
        )
        text = localized(
            "container {container} of {name} {ended}, so the kubelet restarted it in the same Pod (restarts: {count})",
            container=cut(status["name"]), name=title(pod), count=status.get("restartCount", 0), ended=what,
        )
        was_hung = probe is not None and inquiry.has_fault(pod, status["name"], "hang-container", probe.time_ns)
        why = [ChainLink(_WAS_HUNG)] if was_hung else last_words(inquiry, pod, status["name"], end.get("exitCode", 0))
        return [replace(each, outlook="settled") for each in (ChainLink(text), *why)]
    return []


def crashing(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    """Returns the last restart of a Pod whose previous run has failed before it became ready."""
    unready_since = (find_condition(pod, "Ready") or {}).get("lastTransitionTime", "")
    for status in statuses(pod):
        end = dig(status, "lastState", "terminated", default={})
        has_failed = end.get("exitCode") or (end and _fatal_probe(inquiry, pod, status["name"]))
        if has_failed and unready_since <= (end.get("startedAt") or ""):
            return [replace(each, outlook="blocked") for each in last(inquiry, pod)]
    return []


def why_ended(inquiry: WhyInquiry, pod: Object, back_off: RestartBackOff) -> list[ChainLink]:
    """Returns the hook or probe for which the kubelet ended a container, or else what its program said last."""
    if failures := inquiry.evidence.events(pod, "FailedPostStartHook"):
        text = localized(
            "the kubelet kills a container whose postStart hook fails, and that has happened: {message}",
            message=quoted(failures[-1][1].get("message", "")),
        )
        return [ChainLink(text, "blocked")]
    if (probe := _fatal_probe(inquiry, pod, back_off.container)) is None:
        return last_words(inquiry, pod, back_off.container, back_off.exit_code)
    text = localized("the kubelet had stopped it, because it failed its {probe} probe", probe=probe.kind)
    return [ChainLink(text, "blocked")]


def last_words(inquiry: WhyInquiry, pod: Object, container: str, exit_code: int) -> list[ChainLink]:
    """Returns what a program logged before it failed by itself; nothing if it succeeded or was killed."""
    exits = [each for each in inquiry.evidence.facts(pod, "exited") if each.part == container]
    if not exits or exit_code in (0, *_STOPPED) or _fatal_probe(inquiry, pod, container) is not None:
        return []
    image = cut(container_of(pod, container).get("image", ""))
    if line := exits[-1].detail:
        text = localized("its program ({image}) had logged {line}", image=image, line=quoted(line))
    elif exit_code >= _BY_SIGNAL:
        return []  # as after a power loss
    else:
        text = localized(
            "Orrery does not know why its program ({image}) failed, because it logged nothing", image=image,
        )
    return [ChainLink(text, "blocked")]


def _fatal_probe(inquiry: WhyInquiry, pod: Object, container: str) -> CausalFact | None:
    facts = [each for each in inquiry.evidence.facts(pod, "exited", *_KILLING) if each.part == container]
    exits = [at for at, each in enumerate(facts) if each.kind == "exited" and at]
    return next((facts[at - 1] for at in exits[-1:] if facts[at - 1].kind in _KILLING), None)
