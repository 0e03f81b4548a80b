"""The reasons of the kubelet."""

from orrery.kernel import localized
from orrery.node.kubelet import reasons
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import clock, quoted


def of_start(reason: reasons.StartReason, name: str) -> str:
    match reason:
        case reasons.ImagePulling(image, False):
            return localized(
                "{name} waits while the kubelet pulls {image}",
                "kubelet이 {name}의 이미지 {image}(을/를) 받는 중입니다",
                name=name, image=cut(image),
            )
        case reasons.ImagePulling(image):
            return localized(
                "{name} waits for {image}, which the kubelet pulls after the images that were requested earlier",
                "kubelet이 먼저 요청된 이미지부터 받으므로 {name}의 이미지 {image}(은/는) 차례를 기다립니다",
                name=name, image=cut(image),
            )
        case reasons.StartFailed(_, message):
            return localized(
                "the kubelet's last attempt to start {name} failed, and it will try again: {message}",
                "kubelet이 마지막 시도에서 {name}(을/를) 시작하지 못했고, 다시 시도할 예정입니다: {message}",
                name=name, message=quoted(message),
            )
        case reasons.VolumesAwaited():
            return localized(
                "{name} cannot start until its volumes are ready on its node",
                "{name}(은/는) 노드에 볼륨이 준비되어야 시작할 수 있습니다", name=name,
            )
        case reasons.RestartBackOff(container, code, ending, back_off_s, _, due_ns):
            return localized(
                "container {container} of {name} {ended}, and the kubelet waits {seconds:g} s, until {time}, before "
                "the next restart",
                "{name}의 컨테이너 {container}(이/가) {ended}. kubelet은 {seconds:g}초의 대기가 끝나는 {time}에 다시 "
                "시작합니다",
                container=cut(container), name=name, ended=ended(code, ending), seconds=back_off_s, time=clock(due_ns),
            )
        case reasons.InitAwaited(container):
            return localized(
                "{name} starts its other containers only after the init container {container} has finished, and that "
                "is still running",
                "{name}의 init 컨테이너 {container}(이/가) 아직 실행 중이며, 끝나야 나머지 컨테이너가 시작됩니다",
                name=name, container=cut(container),
            )
        case reasons.HookAwaited(container):
            return localized(
                "{name} waits for the postStart hook of container {container} to finish",
                "{name}(이/가) 컨테이너 {container}의 postStart 훅이 끝나기를 기다립니다", name=name,
                container=cut(container),
            )
        case reasons.ProbeAwaited(container, probe, delay_s, period_s):
            return localized(
                "{name} is not ready until container {container} passes its {probe} probe ({setting})",
                "{name}(은/는) 컨테이너 {container}의 {probe} 프로브가 성공해야 준비 상태가 됩니다({setting})",
                name=name, container=cut(container), probe=probe, setting=probe_setting(delay_s, period_s),
            )


def of_stop(reason: reasons.StopReason, name: str) -> str:
    match reason:
        case reasons.StopAwaited(grace_s, due_ns, False):
            return localized(
                "{name} has not exited on SIGTERM yet, so the kubelet waits out its grace period of {seconds} s, and "
                "kills it at {time}",
                "{name}(이/가) SIGTERM을 받고도 아직 끝나지 않아, kubelet은 유예 시간 {seconds}초가 끝나는 {time}에 "
                "강제로 종료합니다",
                name=name, seconds=grace_s, time=clock(due_ns),
            )
        case reasons.StopAwaited(grace_s, due_ns):
            return localized(
                "{name} is stopping: the kubelet gives its preStop hook and its containers {seconds} s to end, and "
                "kills what still runs at {time}",
                "{name}(은/는) 종료 중입니다. kubelet은 preStop 훅과 컨테이너가 끝나기를 {seconds}초 동안 기다리고 "
                "{time}에 강제로 종료합니다",
                name=name, seconds=grace_s, time=clock(due_ns),
            )
        case reasons.RuntimeFailed(message):
            return localized(
                "the container runtime has failed a request for {name}, and the kubelet keeps trying: {message}",
                "컨테이너 런타임이 {name}에 대한 요청을 처리하지 못해 kubelet이 계속 다시 시도합니다: {message}",
                name=name, message=quoted(message),
            )


def of_own_node(reason: reasons.OwnNodeReason, name: str) -> str:
    match reason:
        case reasons.RegistrationFailed():
            return localized(
                "the kubelet of {name} has started but cannot register with the API server, so it does not learn which "
                "Pods to run",
                "{name}의 kubelet이 시작되었지만 API 서버에 등록하지 못해 어떤 Pod를 실행할지 알지 못합니다", name=name,
            )
        case reasons.WatchBackOff(due_ns):
            return localized(
                "the kubelet of {name} has lost its watch on the API server, and learns of changes to its Pods only "
                "when it tries again at {time}",
                "{name}의 kubelet은 API 서버에 대한 watch가 끊겨, {time}에 다시 연결해야 Pod의 변경을 알 수 있습니다",
                name=name, time=clock(due_ns),
            )
        case reasons.NodeDeleted():
            return localized(
                "{name} was deleted and nothing has crashed, but a kubelet registers its Node only once, so it has to "
                "be restarted",
                "{name}(은/는) 삭제되었을 뿐 장애는 없습니다. kubelet은 시작할 때 한 번만 노드를 등록하므로 kubelet을 "
                "다시 시작해야 합니다",
                name=name,
            )
        case reasons.ResourceShort(condition, signal, threshold, is_evicting):
            follows = (
                localized("evicts Pods until there is enough again", "여유가 생길 때까지 Pod를 축출합니다")
                if is_evicting
                else localized("evicts Pods if that lasts", "이 상태가 계속되면 Pod를 축출합니다")
            )
            return localized(
                "{name} has {condition}, because {signal} is below {threshold}, and its kubelet {follows}",
                "{signal}(이/가) {threshold} 미만이어서 {name}(은/는) {condition} 상태이고, kubelet이 {follows}",
                name=name, condition=condition, signal=signal, threshold=threshold, follows=follows,
            )
        case reasons.PressureHeld(condition, transition_s, due_ns):
            return localized(
                "the shortage on {name} is over, but the kubelet reports {condition} for {seconds} s after that, until "
                "{time} (evictionPressureTransitionPeriod)",
                "{name}의 부족은 해소되었지만 kubelet은 그로부터 {seconds}초가 지나는 {time}까지 {condition}(을/를) "
                "유지합니다(evictionPressureTransitionPeriod)",
                name=name, condition=condition, seconds=transition_s, time=clock(due_ns),
            )


def ended(exit_code: int, ending: str) -> str:
    """Says how a container ended. `ending` is the runtime's word for it."""
    if ending == "OOMKilled":
        return localized("was killed for lack of memory (OOMKilled)", "메모리 부족으로 강제 종료되었습니다(OOMKilled)")
    if ending == "Unknown":
        return localized("was lost when its machine went off", "머신이 꺼지면서 사라졌습니다")
    return localized("exited with code {code}", "종료 코드 {code}(으로/로) 끝났습니다", code=exit_code)


def probe_setting(initial_delay_s: int, period_s: int) -> str:
    """Returns the setting that decides when a probe can first pass."""
    return f"initialDelaySeconds={initial_delay_s}" if initial_delay_s else f"periodSeconds={period_s}"
