"""The part of `fault_texts` about containers and zones."""

from orrery.kernel import localized
from orrery.run.words.fault_wording import Texts

CONTAINERS = {
    "crash-container": Texts(
        icon="cross",
        action=localized("Crash container"),
        title=localized("container {subject} has crashed"),
        sentence=localized("The program in {subject} has crashed."),
        watch=localized(
            "Expected: the kubelet restarts the container in the same Pod, unless restartPolicy is Never. After "
            "further crashes, the kubelet waits 10 s before restarting it, then 20 s, and so on.",
        ),
    ),
    "heal-crash-container": Texts(
        action=localized("Leave it to the kubelet"),
        title=localized("crash fault cleared on {subject}"),
        sentence=localized(
            "The crash fault on {subject} has been cleared. Restarting the container is up to the kubelet.",
        ),
    ),
    "crash-loop": Texts(
        icon="cross",
        action=localized("Keep crashing"),
        title=localized("{subject} keeps crashing"),
        sentence=localized("The program in {subject} crashes every time it starts."),
        watch=localized(
            "Expected: the Pod goes into CrashLoopBackOff and is not replaced. The delay between restarts doubles, "
            "up to five minutes.",
        ),
    ),
    "heal-crash-loop": Texts(
        action=localized("Stop the crashes"),
        title=localized("{subject} no longer crashes"),
        sentence=localized("{subject} no longer crashes. The kubelet still waits for any back-off to expire."),
    ),
    "hang-container": Texts(
        icon="hang",
        action=localized("Hang container"),
        title=localized("container {subject} is hung"),
        sentence=localized("The program in {subject} is hung."),
        watch=localized(
            "Expected: requests and HTTP probes time out, but TCP probes pass. The container is restarted only if a "
            "liveness probe fails. Even then, the kubelet first waits out the grace period.",
        ),
    ),
    "heal-hang-container": Texts(
        icon="play",
        action=localized("Resume container"),
        title=localized("{subject} is no longer hung"),
        sentence=localized("{subject} is no longer hung."),
    ),
    "leak-memory": Texts(
        icon="clock",
        action=localized("Leak memory"),
        title=localized("{subject} is leaking memory"),
        sentence=localized("The program in {subject} is leaking memory."),
        watch=localized(
            "Expected: its memory usage grows for about a minute. If the container has a memory limit, it is then "
            "OOMKilled. Otherwise, the node runs short of memory and evicts the Pod.",
        ),
    ),
    "heal-leak-memory": Texts(
        action=localized("Stop the leak"),
        title=localized("{subject} no longer leaks memory"),
        sentence=localized("The memory that {subject} leaked has been freed."),
    ),
}

ZONES = {
    "crash-zone": Texts(
        icon="power",
        action=localized("Crash zone"),
        title=localized("{subject} has lost power"),
        sentence=localized("{subject} has lost power."),
        watch=localized(
            "Expected: all nodes in the zone become NotReady together. Their Pods are evicted later and recreated in "
            "other zones, if there is room.",
        ),
    ),
    "heal-crash-zone": Texts(
        icon="power",
        action=localized("Start zone"),
        title=localized("{subject} boots"),
        sentence=localized("The machines in {subject} are booting up again."),
    ),
    "isolate-zone": Texts(
        icon="cut",
        action=localized("Isolate zone"),
        title=localized("{subject} is isolated"),
        sentence=localized("{subject} is cut off: its machines can only reach each other."),
        watch=localized(
            "Expected: the zone's nodes become NotReady, as if they had crashed. Their Pods keep running and can "
            "still reach each other.",
        ),
    ),
    "heal-isolate-zone": Texts(
        action=localized("Reconnect zone"),
        title=localized("{subject} is reconnected"),
        sentence=localized("{subject} is reconnected."),
    ),
}
