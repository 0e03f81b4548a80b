"""The program in a container crashes, hangs or leaks memory."""

from orrery.kernel import SECOND, TraceEvent, localized
from orrery.machinery.objects import Object, dig, pod_is_active, uid_of
from orrery.machinery.resources import PODS
from orrery.node.events import ContainerChanged, ProbeResult
from orrery.node.kubelet.reasons import RestartBackOff
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.facts.workloads.status import container_of
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import BLOCKED, EVICTED, NOT_REPLACED, RECOVERED
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_KUBELET, LiveStory, StepText
from orrery.run.narration.stories.teller import FOLLOWS_NS
from orrery.run.narration.stories.wording import both, called, duration, short
from orrery.run.narration.stories.workload import workloads_of
from orrery.run.words import settings

LOOP, HANG, LEAK = "crash-loop", "hang-container", "leak-memory"
SETTLES_NS = SECOND  # until the stored status follows the container
GROWS_NS = 30 * SECOND  # until a leak is plain to see
_TITLES = {HANG: localized("Hung"), LEAK: localized("Leaking")}
_BACK_OFF = localized("Back-off")


def _pod_of(sources: StorySources, fault: ObservedFault) -> Object | None:
    stored = sources.objects.get(PODS, *fault.subject.split("/")[:2])
    return stored.document if stored is not None else None


class ContainerTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        pod = _pod_of(sources, fault) or {}
        self._uid, self._name, self._container = uid_of(pod), called(pod), fault.subject.split("/")[2]
        self._spec = container_of(pod, self._container)
        self._about = [f"pod:{self._uid}"]
        self._restarted_ns: int | None = None
        self._ready_ns = 0
        story.topic = "load" if fault.name == LEAK else ""
        self._owners = workloads_of(sources, [pod])

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        return fault.hits_container and not fault.is_repair and _pod_of(sources, fault) is not None

    def _tell(self, key: str, title: str, sentence: str, background: str = "", *, by_kubelet: bool = True) -> None:
        by = BY_KUBELET if by_kubelet else ()
        self.story.tell(StepText(key, title, sentence, background, "wait", self._about, by))

    def on_event(self, event: TraceEvent) -> None:
        super().on_event(event)
        if not isinstance(event, ContainerChanged | ProbeResult) or self.story.state == "done":
            return
        if (event.uid, event.container) != (self._uid, self._container):
            return
        if isinstance(event, ProbeResult):
            if not event.success and self.fault.name == HANG and self._restarted_ns is None:
                self._probe_failed(event.probe)
        elif event.state == "exited" and event.reason == "OOMKilled":
            self._tell(
                "killed", "OOMKilled",
                localized("The container has used up the memory that it may have, so the Linux kernel kills it."),
                localized(
                    "A container that exceeds its CPU limit is only slowed down, but memory cannot be taken back.",
                ),
                by_kubelet=False,
            )
        elif event.state == "running":
            self._restarted_ns = event.time_ns
            self._tell(
                "restarted", localized("Restarted"),
                localized(
                    "The kubelet restarts the container in the same Pod. It needs no scheduler or controller for that.",
                ),
                localized("The Pod keeps its name, its node and its address."),
            )

    def _probe_failed(self, probe: str) -> None:
        setting = localized(
            "A probe is a regular check by the kubelet. It has to fail several times in a row ({setting}).",
            setting=settings.probe(self._spec, probe, passes=False),
        )
        if probe == "readiness":
            self._tell(
                probe, localized("Not ready"),
                localized(
                    "The readiness probe gets no answer, so the Pod stops receiving requests. That does not restart "
                    "it.",
                ),
                setting,
            )
        else:
            self._tell(
                probe, localized("Not alive"),
                localized(
                    "The {probe} probe gets no answer, so the kubelet stops the container, by force after its grace "
                    "period.",
                    probe=probe,
                ),
                setting,
            )

    def advance(self) -> None:
        if not self.story.steps:
            self._open()
            return
        pod = _pod_of(self.sources, self.fault)
        if pod is None or uid_of(pod) != self._uid or not pod_is_active(pod):
            self._after_its_end(pod)
            return
        inquiry, now_ns = self.sources.inquire(), self.sources.now_ns
        lasts = self.fault.name != "crash-container" and inquiry.has_fault(
            pod, self._container, self.fault.name, now_ns
        )
        self._ready_ns = (self._ready_ns or now_ns) if self.sources.is_ready(pod) else 0
        back_off = inquiry.report(pod, RestartBackOff)
        if back_off is not None and self.story.state == "running":
            self._back_off(back_off.reason)
        elif lasts and self.fault.name == HANG:
            self._hang()
        elif lasts and self.fault.name == LEAK and not self.story.has("killed"):
            self._leak()
        elif self._ready_ns and not (lasts and self.fault.name == LOOP) and self._has_settled():
            self._conclude(lasts)
        elif not lasts and self.story.quiet_ns > 30 * SECOND:
            self.workloads = self._owners
            self.tell_obstacle()

    def _open(self) -> None:
        outage = self.outage()
        means = (
            localized("Its process still exists, so Kubernetes notices nothing yet.")
            if self.fault.name == HANG
            else ""
        )
        harm = with_causes(outage.title, ()) if outage is not None else ""
        title = _TITLES.get(self.fault.name, localized("Crashed"))
        sentence = both(both(self.fault.sentence, harm), means)
        self.story.tell(StepText("outage" if harm else "opening", title, sentence, tone="bad", about=self._about))

    def _has_settled(self) -> bool:
        is_told = self._restarted_ns is not None or self.fault.name != "crash-container"
        return (
            is_told
            and self.sources.now_ns - max(self._restarted_ns or 0, self._ready_ns) >= FOLLOWS_NS
            and self.harm() is None
        )

    def _back_off(self, reason: RestartBackOff) -> None:
        if self.fault.name != LOOP:
            self._tell(
                "back-off", _BACK_OFF,
                localized(
                    "The container has crashed before, so the kubelet waits {time} before it restarts it.",
                    time=duration(round(reason.back_off_s * SECOND)),
                ),
            )
            return
        self.story.block(
            StepText(
                "loop", "CrashLoopBackOff",
                localized(
                    "It crashes again and again, so the kubelet waits twice as long before each restart, up to 5 "
                    "minutes.",
                ),
                localized(
                    "The Pod still exists, so no controller replaces it. It stays like this until the program is "
                    "fixed.",
                ),
                "bad", self._about,
            )
        )

    def _hang(self) -> None:
        """A probe that has not failed by its deadline, such as one that only opens a port, will not fail."""
        if self.story.has("liveness", "startup"):
            return
        probes = (self._spec.get(name) for name in ("readinessProbe", "livenessProbe"))
        seconds = max(
            (
                each.get("failureThreshold", 3) * (each.get("periodSeconds", 10) + each.get("timeoutSeconds", 1))
                + each.get("initialDelaySeconds", 0)
                for each in probes
                if each
            ),
            default=0,
        )
        has_liveness = "livenessProbe" in self._spec
        is_known = self.story.has("readiness") and not has_liveness
        if self.story.quiet_ns < SETTLES_NS or (
            not is_known and self.sources.now_ns - self.story.began_ns < (seconds + 2) * SECOND
        ):
            return
        sentence = (
            localized(
                "Its liveness probe still passes, so nothing restarts {pod}. It hangs until you repair or delete it.",
                pod=self._name,
            )
            if has_liveness
            else localized(
                "{pod} has no liveness probe, so nothing restarts it. It hangs until you repair or delete it.",
                pod=self._name,
            )
        )
        harm = self.harm()
        self.story.block(StepText("hangs", BLOCKED, sentence, harm.texts[0] if harm else "", "bad", self._about))

    def _leak(self) -> None:
        if self.story.quiet_ns < GROWS_NS:
            return
        limit = dig(self._spec, "resources", "limits", "memory")
        sentence = (
            localized(
                "Unless the node runs short, nothing steps in below the container's memory limit of {limit}.",
                limit=short(str(limit)),
            )
            if limit
            else localized("The container has no memory limit, so it can grow until its node runs short.")
        )
        self._tell("grows", localized("Growing"), sentence, by_kubelet=False)

    def _after_its_end(self, pod: Object | None) -> None:
        if dig(pod, "status", "reason") == "Evicted":
            self._tell(
                "evicted", EVICTED,
                localized(
                    "The node runs short of memory, so its kubelet evicts {pod} to protect the others.", pod=self._name,
                ),
            )
        self.workloads = [each for each in self._owners if each.kind != "Pod"]
        for each in self.workloads:
            each.refresh()
        if not any(not each.is_gone for each in self.workloads):
            self.story.end(
                StepText(
                    "result", NOT_REPLACED,
                    localized("{pod} has ended for good, and no controller replaces it.", pod=self._name),
                    tone="bad", about=self._about,
                )
            )
        elif self.is_over():
            self.conclude(
                RECOVERED,
                both(
                    localized(
                        "{pod} has ended, and {name} has all the Pods that it wants again.",
                        pod=self._name, name=self.workloads[0].name,
                    ),
                    self.recovery(),
                ),
            )

    def _conclude(self, lasts: bool) -> None:
        sentence = localized("{pod} is ready again after {time}.", pod=self._name, time=self.took)
        more = (
            localized("The leak is not fixed, so this will repeat.")
            if lasts
            else ""
        )
        self.conclude(RECOVERED, both(sentence, more or self.recovery()), about=self._about)

    def look_back(self) -> None:
        """Another round of the same fault does not replace the result."""
