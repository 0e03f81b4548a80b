"""The scheduler or the controller manager loses its leader, and a standby takes over."""

from orrery.client.election import LEASE_DURATION_NS
from orrery.kernel import SECOND, localized
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, SCHEDULER
from orrery.run.events.labels import host_of
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import BLOCKED, LEADER_LOST, NEW_LEADER, WAITING
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.wording import both, duration, short

_ROLES = {
    SCHEDULER: localized("scheduler"), CONTROLLERS: localized("controller manager"),
}
_MEANWHILE = {
    SCHEDULER: localized("Meanwhile, new Pods get no node."),
    CONTROLLERS: localized("Meanwhile, lost Pods are not replaced."),
}
_OUTAGES = {SCHEDULER: "outage/scheduler", CONTROLLERS: "outage/controllers"}


def _lost(fault: ObservedFault) -> list[str]:
    return [name for name in _ROLES if name in fault.before.leaders and name not in fault.after.leaders]


class FailoverTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        self._names = _lost(fault)
        self._name = self._names[-1]

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        quorum = fault.after.quorum
        is_about_etcd = fault.subject.endswith("/etcd")
        return (
            bool(_lost(fault))
            and not is_about_etcd
            and fault.after.has_api
            and quorum is not None
            and quorum.state == "held"
        )

    def own_outages(self) -> tuple[str, ...]:
        return tuple(_OUTAGES[name] for name in self._names) if self.story.state != "done" else ()

    def advance(self) -> None:
        silences, now_ns, role = self.sources.inquire().silences, self.sources.now_ns, _ROLES[self._name]
        old = self.fault.before.leaders[self._name]
        if not self.has_opened:
            self.story.tell(self._opening(old))
        elif all(silences.works(name, now_ns) for name in self._names):
            new = silences.leader(self._name, now_ns).source
            self.conclude(
                NEW_LEADER,
                localized(
                    "The {role} on {host} holds the Lease after {time}, and catches up on what was left undone.",
                    role=role, host=short(host_of(new)), time=self.took,
                ),
                about=[f"component:{new}"],
            )
        elif self.story.quiet_ns >= SECOND and silences.of_all(self._name, now_ns):
            self.story.block(
                StepText(
                    "none", BLOCKED,
                    both(
                        localized("No other {role} can take over, so you have to repair one.", role=role),
                        _MEANWHILE[self._name],
                    ),
                    tone="bad",
                )
            )
        elif self.story.quiet_ns >= SECOND:
            self.story.tell(
                StepText(
                    "lease", WAITING,
                    both(
                        localized(
                            "A standby may take over only when the Lease has not been renewed for {time}.",
                            time=duration(LEASE_DURATION_NS),
                        ),
                        _MEANWHILE[self._name],
                    ),
                    f"leader-elect-lease-duration={LEASE_DURATION_NS // SECOND}s", "wait",
                )
            )

    def _opening(self, old: str) -> StepText:
        if self.fault.subject in (old, host_of(old)):
            form = localized("The only active {role} has stopped.")
        else:
            form = localized("The active {role} has lost its API server on {host}.")
        means = form.filled({"role": _ROLES[self._name], "host": short(host_of(old))})
        background = localized("Only the instance that holds a Lease works. The others stand by.")
        title = LEADER_LOST
        return StepText("opening", title, both(self.news, means), background, "bad", [f"component:{old}"])
