"""The reasons of the kubelet."""

from orrery.kernel import localized
from orrery.node.kubelet import reasons
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import clock, quoted


def of_start(reason: reasons.StartReason, name: str) -> str:
    match reason:
        case reasons.ImagePulling(image, False):
            return localized("{name} waits while the kubelet pulls {image}", name=name, image=cut(image))
        case reasons.ImagePulling(image):
            return localized(
                "{name} waits for {image}, which the kubelet pulls after the images that were requested earlier",
                name=name, image=cut(image),
            )
        case reasons.StartFailed(_, message):
            return localized(
                "the kubelet's last attempt to start {name} failed, and it will try again: {message}",
                name=name, message=quoted(message),
            )
        case reasons.VolumesAwaited():
            return localized("{name} cannot start until its volumes are ready on its node", name=name)
        case reasons.RestartBackOff(container, code, ending, back_off_s, _, due_ns):
            return localized(
                "container {container} of {name} {ended}, and the kubelet waits {seconds:g} s, until {time}, before "
                "the next restart",
                container=cut(container), name=name, ended=ended(code, ending), seconds=back_off_s, time=clock(due_ns),
            )
        case reasons.InitAwaited(container):
            return localized(
                "{name} starts its other containers only after the init container {container} has finished, and that "
                "is still running",
                name=name, container=cut(container),
            )
        case reasons.HookAwaited(container):
            return localized(
                "{name} waits for the postStart hook of container {container} to finish",
                name=name,
                container=cut(container),
            )
        case reasons.ProbeAwaited(container, probe, delay_s, period_s):
            return localized(
                "{name} is not ready until container {container} passes its {probe} probe ({setting})",
                name=name, container=cut(container), probe=probe, setting=probe_setting(delay_s, period_s),
            )


def of_stop(reason: reasons.StopReason, name: str) -> str:
    match reason:
        case reasons.StopAwaited(grace_s, due_ns, False):
            return localized(
                "{name} has not exited on SIGTERM yet, so the kubelet waits out its grace period of {seconds} s, and "
                "kills it at {time}",
                name=name, seconds=grace_s, time=clock(due_ns),
            )
        case reasons.StopAwaited(grace_s, due_ns):
            return localized(
                "{name} is stopping: the kubelet gives its preStop hook and its containers {seconds} s to end, and "
                "kills what still runs at {time}",
                name=name, seconds=grace_s, time=clock(due_ns),
            )
        case reasons.RuntimeFailed(message):
            return localized(
                "the container runtime has failed a request for {name}, and the kubelet keeps trying: {message}",
                name=name, message=quoted(message),
            )


def of_own_node(reason: reasons.OwnNodeReason, name: str) -> str:
    match reason:
        case reasons.RegistrationFailed():
            return localized(
                "the kubelet of {name} has started but cannot register with the API server, so it does not learn which "
                "Pods to run",
                name=name,
            )
        case reasons.WatchBackOff(due_ns):
            return localized(
                "the kubelet of {name} has lost its watch on the API server, and learns of changes to its Pods only "
                "when it tries again at {time}",
                name=name, time=clock(due_ns),
            )
        case reasons.NodeDeleted():
            return localized(
                "{name} was deleted and nothing has crashed, but a kubelet registers its Node only once, so it has to "
                "be restarted",
                name=name,
            )
        case reasons.ResourceShort(condition, signal, threshold, is_evicting):
            follows = (
                localized("evicts Pods until there is enough again")
                if is_evicting
                else localized("evicts Pods if that lasts")
            )
            return localized(
                "{name} has {condition}, because {signal} is below {threshold}, and its kubelet {follows}",
                name=name, condition=condition, signal=signal, threshold=threshold, follows=follows,
            )
        case reasons.PressureHeld(condition, transition_s, due_ns):
            return localized(
                "the shortage on {name} is over, but the kubelet reports {condition} for {seconds} s after that, until "
                "{time} (evictionPressureTransitionPeriod)",
                name=name, condition=condition, seconds=transition_s, time=clock(due_ns),
            )


def ended(exit_code: int, ending: str) -> str:
    """Says how a container ended. `ending` is the runtime's word for it."""
    if ending == "OOMKilled":
        return localized("was killed for lack of memory (OOMKilled)")
    if ending == "Unknown":
        return localized("was lost when its machine went off")
    return localized("exited with code {code}", code=exit_code)


def probe_setting(initial_delay_s: int, period_s: int) -> str:
    """Returns the setting that decides when a probe can first pass."""
    return f"initialDelaySeconds={initial_delay_s}" if initial_delay_s else f"periodSeconds={period_s}"
