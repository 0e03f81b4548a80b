"""What the page says about each fault and repair. The definitions are in `orrery.kernel.faults`.

{subject} is what it hits: a host, a component, a link's two hosts.
"""

from collections.abc import Mapping

from orrery.kernel import localized
from orrery.run.words.fault_texts_of_cluster import CONTAINERS, ZONES
from orrery.run.words.fault_wording import Texts

PROCESSES = {
    "crash-process": Texts(
        icon="cross",
        action=localized("Crash"),
        title=localized("{subject} has crashed"),
        sentence=localized("{subject} has crashed."),
        watch=localized("Watch which components notice and how long it takes them."),
        watch_at={
            "etcd": localized(
                "Expected: if this member was the leader, the others elect a new one in a higher term. They need a "
                "majority to do so. Writes wait until then.",
            ),
            "kube-apiserver": localized(
                "Expected: the load balancer stops using this API server, and clients reopen their watches on another "
                "one.",
            ),
            "kube-scheduler": localized(
                "Expected: if this scheduler was the leader, Pods stay Pending until another one acquires the lease.",
            ),
            "kube-controller-manager": localized(
                "Expected: if this controller manager was the leader, nothing is reconciled until another one takes "
                "over.",
            ),
            "kubelet": localized(
                "Expected: the node's Pods keep running, but the node becomes NotReady after the node controller's "
                "grace period (50 s by default).",
            ),
            "kube-proxy": localized("Expected: existing rules stay, but new endpoints are not added on this node."),
            "containerd": localized(
                "Expected: containers keep running, but the kubelet cannot start new ones and reports the problem.",
            ),
            "dockerd": localized(
                "Expected: the containers stop along with dockerd and restart when dockerd comes back.",
            ),
            "load-balancer": localized("Expected: the API is unreachable, but running Pods keep running."),
        },
    ),
    "hang-process": Texts(
        icon="hang",
        action=localized("Hang"),
        title=localized("{subject} is hung"),
        sentence=localized("{subject} is hung: the process exists but does not respond."),
        watch=localized(
            "Expected: the process exists but does not respond. Other components only find out through timeouts.",
        ),
        watch_at={
            "etcd": localized(
                "Expected: a hung leader is replaced. When the old leader resumes, it sees the higher term and steps "
                "down.",
            ),
        },
    ),
    "restart-process": Texts(
        icon="power",
        always=True,
        action=localized("Restart"),
        title=localized("{subject} restarts"),
        sentence=localized("{subject} restarts."),
    ),
    "resume-process": Texts(
        icon="play",
        action=localized("Resume (stop hanging)"),
        title=localized("{subject} resumes"),
        sentence=localized("{subject} resumes where it left off."),
    ),
}

HOSTS = {
    "break-gpu": Texts(
        icon="cross",
        needs="kubelet",
        action=localized("Break a GPU"),
        title=localized("a GPU on {subject} is broken"),
        sentence=localized("A GPU on {subject} is broken."),
        watch=localized(
            "Expected: the driver that provides the GPU reports the fault. Pods that claim the GPU are evicted.",
        ),
    ),
    "heal-break-gpu": Texts(
        action=localized("Repair the GPU"),
        title=localized("the GPU on {subject} is working again"),
        sentence=localized("The GPU on {subject} is working again."),
    ),
    "crash-host": Texts(
        icon="power",
        action=localized("Crash host"),
        title=localized("host {subject} is down"),
        sentence=localized("Host {subject} is down, along with everything on it."),
        watch=localized(
            "Expected: everything on the host stops immediately, and data that was not synced to disk is lost.",
        ),
        watch_at={
            "control-plane": localized(
                "Expected: an API server, an etcd member, a scheduler and a controller manager stop together. The "
                "others take over.",
            ),
            "worker": localized(
                "Expected: the node becomes NotReady after the node controller's grace period (50 s by default). "
                "Later, its Pods are evicted and recreated on other nodes.",
            ),
        },
    ),
    "shutdown-host": Texts(
        icon="power",
        action=localized("Shut down gracefully"),
        title=localized("host {subject} was shut down"),
        sentence=localized("Host {subject} was told to shut down."),
        watch=localized(
            "Expected: the host writes its data to disk and powers off. Other hosts only find out through timeouts.",
        ),
        watch_at={
            "worker": localized(
                "Expected: the kubelet terminates its Pods first, so they are replaced right away. A real node does "
                "this only if shutdownGracePeriod is set.",
            ),
        },
    ),
    "restart-host": Texts(
        icon="power",
        action=localized("Start host"),
        title=localized("host {subject} boots"),
        sentence=localized("Host {subject} is booting up again."),
    ),
    "skew-clock": Texts(
        icon="clock",
        action=localized("clock"),
        title=localized("the clock on {subject} is wrong"),
        sentence=localized("The clock on {subject} is wrong."),
        watch=localized(
            "Expected: anything that compares timestamps misbehaves (leases, certificates, ages). Raft is not "
            "affected.",
        ),
    ),
    "heal-skew-clock": Texts(
        action=localized("Correct the clock"),
        title=localized("the clock on {subject} is correct again"),
        sentence=localized("The clock on {subject} is correct again."),
    ),
}

DISKS = {
    "slow-disk": Texts(
        icon="disk",
        action=localized("disk sync"),
        title=localized("the disk on {subject} is slow"),
        sentence=localized("The disk on {subject} is slow."),
        watch=localized("Expected: writes take longer, because they must reach the disk before they are acknowledged."),
        watch_at={
            "etcd": localized(
                "Expected: a slow leader slows every write. A slow follower causes no delay, because the other "
                "members form a majority.",
            ),
        },
    ),
    "heal-slow-disk": Texts(
        action=localized("Make the disk fast again"),
        title=localized("the disk on {subject} is fast again"),
        sentence=localized("The disk on {subject} is back to normal speed."),
    ),
    "fill-disk": Texts(
        icon="disk",
        action=localized("Fill the disk"),
        title=localized("the disk on {subject} is full"),
        sentence=localized("The disk on {subject} is full."),
        watch=localized("Expected: every write fails, and the error is reported."),
        watch_at={
            "etcd": localized("Expected: an etcd member stops if it cannot write to its log. The others continue."),
            "worker": localized(
                "Expected: the node reports DiskPressure and accepts no new Pods. Its kubelet evicts the existing "
                "Pods.",
            ),
        },
    ),
    "heal-fill-disk": Texts(
        action=localized("Free the disk"),
        title=localized("the disk on {subject} has space again"),
        sentence=localized("The disk on {subject} has space again."),
    ),
    "lose-writes-disk": Texts(
        icon="disk",
        needs="etcd",
        action=localized("Make the disk lose writes"),
        title=localized("the disk on {subject} is losing writes"),
        sentence=localized("The disk on {subject} acknowledges writes without saving them."),
        watch=localized("Expected: the disk acknowledges writes, but loses them if the power fails."),
    ),
    "heal-lose-writes-disk": Texts(
        action=localized("Stop losing writes"),
        title=localized("the disk on {subject} no longer loses writes"),
        sentence=localized("The disk on {subject} no longer loses writes."),
    ),
    "tear-disk": Texts(
        icon="disk",
        needs="etcd",
        action=localized("Cause torn writes on power loss"),
        title=localized("the disk on {subject} is prone to torn writes"),
        sentence=localized("If the power fails, the disk on {subject} will save only part of any unfinished write."),
        watch=localized(
            "Expected: after a power loss, the member repairs the half-written end of its log and continues.",
        ),
    ),
    "heal-tear-disk": Texts(
        action=localized("Stop torn writes"),
        title=localized("the disk on {subject} is safe from torn writes"),
        sentence=localized("The disk on {subject} is no longer prone to torn writes."),
    ),
    "corrupt-disk": Texts(
        icon="disk",
        needs="etcd",
        action=localized("Flip a bit in the etcd log"),
        variants=(
            (
                localized("Flip a bit in the etcd keys"),
                {"path": "/var/lib/etcd/member/snap/db"},
            ),
        ),
        title=localized("a bit flipped on {subject}'s disk"),
        sentence=localized("A bit flipped on {subject}'s disk."),
        watch=localized(
            "Expected: etcd rejects a damaged log the next time it starts. It detects damaged keys by comparing "
            "checksums.",
        ),
    ),
    "heal-corrupt-disk": Texts(
        action=localized("Restore the flipped bits"),
        title=localized("the files on {subject} are restored"),
        sentence=localized(
            "The flipped bits on {subject}'s disk have been restored. The processes that read those files are "
            "restarting.",
        ),
    ),
    "heal-disk": Texts(
        action=localized("Repair the disk"),
        title=localized("the disk on {subject} is repaired"),
        sentence=localized("The disk on {subject} has been repaired."),
    ),
}

NETWORK = {
    "cut-link": Texts(
        icon="cut",
        action=localized("Cut link to {peer}"),
        title=localized("link {subject} is cut"),
        sentence=localized("The link {subject} is cut."),
        watch=localized("Expected: messages on this link are held up and retransmitted, and eventually time out."),
        watch_at={
            "etcd": localized("Expected: Raft continues wherever a majority can still communicate."),
            "one-way": localized("Expected: messages get through in one direction, so only one side sees timeouts."),
        },
    ),
    "heal-cut-link": Texts(
        action=localized("Reconnect link to {peer}"),
        title=localized("link {subject} is reconnected"),
        sentence=localized("The link {subject} is reconnected."),
    ),
    "slow-link": Texts(
        icon="clock",
        action=localized("latency"),
        title=localized("link {subject} is slow"),
        sentence=localized("The link {subject} is slow."),
        watch=localized("Expected: responses arrive late. A message that arrives after the timeout counts as lost."),
        watch_at={
            "etcd": localized(
                "Expected: when the latency gets close to the election timeout, the leader changes often.",
            ),
        },
    ),
    "heal-slow-link": Texts(
        action=localized("Make the link fast again"),
        title=localized("link {subject} is fast again"),
        sentence=localized("The link {subject} is back to normal speed."),
    ),
    "drop-link": Texts(
        icon="cut",
        action=localized("loss"),
        title=localized("link {subject} is dropping messages"),
        sentence=localized("The link {subject} is dropping messages."),
        watch=localized("Expected: TCP retransmits, so loss shows up as latency. Raft resends its messages."),
    ),
    "heal-drop-link": Texts(
        action=localized("Stop losing messages"),
        title=localized("link {subject} no longer drops messages"),
        sentence=localized("The link {subject} no longer drops messages."),
    ),
    "heal-link": Texts(
        action=localized("Repair link to {peer}"),
        title=localized("link {subject} is repaired"),
        sentence=localized("The link {subject} is repaired."),
    ),
    "partition": Texts(
        icon="cut",
        action=localized("Isolate from all hosts"),
        title=localized("the network is split: {subject}"),
        sentence=localized("The network is split: hosts on different sides cannot reach each other."),
        watch=localized("Expected: no traffic crosses the partition, and each side only finds out through timeouts."),
        watch_at={
            "etcd": localized(
                "Expected: only the side with an etcd majority keeps working. The other side cannot change anything.",
            ),
            "worker": localized(
                "Expected: a worker that is cut off becomes NotReady, as if it had crashed, but its Pods keep running.",
            ),
        },
    ),
    "heal-partition": Texts(
        action=localized("Reconnect the network"),
        title=localized("the network is reconnected"),
        sentence=localized("The network is reconnected."),
    ),
    "heal-links": Texts(
        action=localized("Repair all links"),
        title=localized("all links are repaired"),
        sentence=localized("All links have been repaired."),
    ),
    "heal-all": Texts(
        action=localized("Repair everything"),
        title=localized("all faults are repaired"),
        sentence=localized("All injected faults have been repaired."),
    ),
}

FAULT_TEXTS: Mapping[str, Texts] = {**PROCESSES, **HOSTS, **DISKS, **NETWORK, **CONTAINERS, **ZONES}
