"""The part of `fault_texts` about containers and zones."""

from orrery.kernel import localized
from orrery.run.words.fault_wording import Texts

CONTAINERS = {
    "crash-container": Texts(
        icon="cross",
        action=localized("Crash container", "컨테이너 강제 종료"),
        title=localized("container {subject} has crashed", "{subject} 비정상 종료"),
        sentence=localized("The program in {subject} has crashed.", "{subject}의 프로그램이 비정상 종료했습니다."),
        watch=localized(
            "Expected: the kubelet restarts the container in the same Pod, unless restartPolicy is Never. After "
            "further crashes, the kubelet waits 10 s before restarting it, then 20 s, and so on.",
            "예상 결과: restartPolicy가 Never가 아니면 kubelet이 같은 Pod에서 컨테이너를 다시 시작합니다. 또 "
            "종료되면 10초, 20초로 대기 시간이 늘어납니다.",
        ),
    ),
    "heal-crash-container": Texts(
        action=localized("Leave it to the kubelet", "kubelet에 맡기기"),
        title=localized("crash fault cleared on {subject}", "{subject} 비정상 종료 상황 끝남"),
        sentence=localized(
            "The crash fault on {subject} has been cleared. Restarting the container is up to the kubelet.",
            "{subject}의 비정상 종료 상황이 끝났습니다. 재시작은 kubelet이 맡습니다.",
        ),
    ),
    "crash-loop": Texts(
        icon="cross",
        action=localized("Keep crashing", "계속 강제 종료"),
        title=localized("{subject} keeps crashing", "{subject} 비정상 종료 반복"),
        sentence=localized(
            "The program in {subject} crashes every time it starts.",
            "{subject}의 프로그램이 시작할 때마다 비정상 종료합니다.",
        ),
        watch=localized(
            "Expected: the Pod goes into CrashLoopBackOff and is not replaced. The delay between restarts doubles, "
            "up to five minutes.",
            "예상 결과: Pod는 CrashLoopBackOff가 되고 대체되지 않습니다. 재시작 간격은 최대 5분까지 두 배씩 "
            "늘어납니다.",
        ),
    ),
    "heal-crash-loop": Texts(
        action=localized("Stop the crashes", "반복 종료 멈추기"),
        title=localized("{subject} no longer crashes", "{subject} 반복 종료 멈춤"),
        sentence=localized(
            "{subject} no longer crashes. The kubelet still waits for any back-off to expire.",
            "{subject}(이/가) 더는 비정상 종료하지 않습니다. 남은 백오프 시간은 그대로 기다립니다.",
        ),
    ),
    "hang-container": Texts(
        icon="hang",
        action=localized("Hang container", "컨테이너를 응답 없음으로 만들기"),
        title=localized("container {subject} is hung", "{subject} 응답 없음"),
        sentence=localized("The program in {subject} is hung.", "{subject}의 프로그램이 응답하지 않습니다."),
        watch=localized(
            "Expected: requests and HTTP probes time out, but TCP probes pass. The container is restarted only if a "
            "liveness probe fails. Even then, the kubelet first waits out the grace period.",
            "예상 결과: 요청과 HTTP 프로브는 타임아웃되지만 TCP 프로브는 성공합니다. liveness 프로브가 실패해야만 "
            "유예 기간 뒤에 다시 시작됩니다.",
        ),
    ),
    "heal-hang-container": Texts(
        icon="play",
        action=localized("Resume container", "다시 응답하게 만들기"),
        title=localized("{subject} is no longer hung", "{subject} 응답 없음 해소"),
        sentence=localized("{subject} is no longer hung.", "{subject}의 응답 없음 상태가 끝났습니다."),
    ),
    "leak-memory": Texts(
        icon="clock",
        action=localized("Leak memory", "메모리 누수 일으키기"),
        title=localized("{subject} is leaking memory", "{subject} 메모리 누수"),
        sentence=localized(
            "The program in {subject} is leaking memory.",
            "{subject}의 프로그램에서 메모리가 누수되고 있습니다.",
        ),
        watch=localized(
            "Expected: its memory usage grows for about a minute. If the container has a memory limit, it is then "
            "OOMKilled. Otherwise, the node runs short of memory and evicts the Pod.",
            "예상 결과: 약 1분 동안 메모리가 늘어납니다. 제한이 있으면 OOMKilled되고, 없으면 노드의 메모리가 "
            "부족해져 Pod가 축출됩니다.",
        ),
    ),
    "heal-leak-memory": Texts(
        action=localized("Stop the leak", "메모리 누수 멈추기"),
        title=localized("{subject} no longer leaks memory", "{subject} 메모리 누수 끝남"),
        sentence=localized(
            "The memory that {subject} leaked has been freed.",
            "{subject}에서 누수된 메모리가 해제되었습니다.",
        ),
    ),
}

ZONES = {
    "crash-zone": Texts(
        icon="power",
        action=localized("Crash zone", "존 끄기"),
        title=localized("{subject} has lost power", "{subject} 존 정전"),
        sentence=localized("{subject} has lost power.", "{subject} 존의 전원이 나갔습니다."),
        watch=localized(
            "Expected: all nodes in the zone become NotReady together. Their Pods are evicted later and recreated in "
            "other zones, if there is room.",
            "예상 결과: 존의 노드가 함께 NotReady가 됩니다. Pod는 나중에 축출되고, 다른 존에 자리가 있으면 그곳에 "
            "다시 만들어집니다.",
        ),
    ),
    "heal-crash-zone": Texts(
        icon="power",
        action=localized("Start zone", "존 켜기"),
        title=localized("{subject} boots", "{subject} 존 부팅"),
        sentence=localized("The machines in {subject} are booting up again.", "{subject} 존의 머신이 다시 켜집니다."),
    ),
    "isolate-zone": Texts(
        icon="cut",
        action=localized("Isolate zone", "존 격리"),
        title=localized("{subject} is isolated", "{subject} 존 격리"),
        sentence=localized(
            "{subject} is cut off: its machines can only reach each other.",
            "{subject} 존이 격리되어 존 안의 머신끼리만 통신할 수 있습니다.",
        ),
        watch=localized(
            "Expected: the zone's nodes become NotReady, as if they had crashed. Their Pods keep running and can "
            "still reach each other.",
            "예상 결과: 존의 노드는 꺼졌을 때처럼 NotReady가 되지만, Pod는 계속 실행되고 서로 통신할 수 있습니다.",
        ),
    ),
    "heal-isolate-zone": Texts(
        action=localized("Reconnect zone", "존 다시 연결"),
        title=localized("{subject} is reconnected", "{subject} 존 다시 연결됨"),
        sentence=localized("{subject} is reconnected.", "{subject} 존이 다시 연결되었습니다."),
    ),
}
