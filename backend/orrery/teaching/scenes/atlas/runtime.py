"""RT: the container runtime."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "RT-01", "pod-life",
        localized("containerd", "containerd"),
        localized(
            "A process on each node that handles the kubelet's CRI calls. It appears in the Node's status as "
            "containerd://.",
            "노드마다 따로 도는 프로세스입니다. kubelet의 CRI 호출을 받아 일하고, 노드 상태에 containerd://로 "
            "적힙니다.",
        ),
    ),
    AtlasEntry(
        "RT-02", "container-runtimes",
        localized("CRI-O", "CRI-O"),
        localized(
            "A runtime built specifically for Kubernetes. As configured here, it requires full image names that "
            "include the registry.",
            "쿠버네티스 전용 런타임입니다. 여기의 설정에서는 레지스트리까지 포함한 전체 이미지 이름을 써야 합니다.",
        ),
    ),
    AtlasEntry(
        "RT-03", "container-runtimes",
        localized("Docker Engine (legacy)", "Docker Engine (과거)"),
        localized(
            "Up to Kubernetes 1.23, the kubelet talked to Docker through dockershim. By default, Docker's containers "
            "stop when its daemon does.",
            "쿠버네티스 1.23까지는 kubelet이 dockershim으로 연결했습니다. 기본 설정에서는 데몬이 종료되면 컨테이너도 "
            "종료됩니다.",
        ),
    ),
    AtlasEntry(
        "RT-04", "sandboxed-runtime",
        localized("Other CRI runtimes", "다른 CRI 런타임"),
        localized(
            "A RuntimeClass specifies the handler that starts a Pod's containers, such as runc or gVisor's runsc.",
            "RuntimeClass에 컨테이너를 실행할 핸들러를 적습니다. 보통 runc이고, gVisor는 runsc입니다.",
        ),
    ),
    AtlasEntry(
        "RT-05", "image-pull",
        localized("Image API", "이미지 관리 API"),
        localized(
            "ImageStatus checks whether an image is on the node. If not, PullImage fetches it.",
            "ImageStatus로 있는지 묻고, 없으면 PullImage로 받습니다.",
        ),
    ),
    AtlasEntry(
        "RT-06", "pod-life",
        localized("Container lifecycle API", "컨테이너 생명주기 API"),
        localized(
            "The main calls are CreateContainer, StartContainer and StopContainer. Creating a container and starting "
            "it are separate steps.",
            "CreateContainer, StartContainer, StopContainer로 이어집니다. 만드는 것과 시작하는 것은 다른 호출입니다.",
        ),
    ),
    AtlasEntry(
        "RT-07", "pod-life",
        localized("Sandbox API", "샌드박스 관리 API"),
        localized(
            "RunPodSandbox creates the Pod's sandbox. StopPodSandbox and RemovePodSandbox tear it down.",
            "RunPodSandbox로 Pod의 샌드박스를 만들고, StopPodSandbox와 RemovePodSandbox로 정리합니다.",
        ),
    ),
    AtlasEntry(
        "RT-08", "exec",
        localized("Streaming API", "스트리밍 API"),
        localized(
            "Exec, Attach and PortForward keep a connection open so that either side can send data at any time.",
            "Exec, Attach, PortForward는 연결을 열어 두고 양쪽이 언제든 데이터를 보낼 수 있습니다.",
        ),
        step="connect",
    ),
    AtlasEntry(
        "RT-09", "pod-life",
        localized("Runs and manages containers", "컨테이너 실행과 관리"),
        localized(
            "The runtime tracks each container's state (created, running or exited) and reports it to the kubelet.",
            "컨테이너의 상태가 created, running, exited로 바뀌는 것을 kubelet에게 알립니다.",
        ),
    ),
    AtlasEntry(
        "RT-10", "image-pull",
        localized("Pulls and caches images", "이미지 풀링과 캐싱"),
        localized(
            "An image's manifest and layers are pulled from the registry once. Later Pods on the same node reuse them.",
            "처음에는 매니페스트와 레이어를 이미지 레지스트리에서 받고, 같은 노드의 다음 Pod는 받은 것을 씁니다.",
        ),
    ),
    AtlasEntry(
        "RT-11", "pod-life",
        localized("Network namespaces", "네트워크 네임스페이스 관리"),
        localized(
            "All containers in a Pod share the sandbox's network namespace, so they have the same IP address.",
            "Pod의 컨테이너는 샌드박스 하나의 네트워크를 같이 씁니다. 그래서 Pod마다 IP가 하나입니다.",
        ),
    ),
    AtlasEntry(
        "RT-12", "volume-claim",
        localized("Storage mounts", "스토리지 마운트"),
        localized(
            "The kubelet prepares each volume on the node. The runtime mounts it into the containers that ask for it.",
            "kubelet이 노드에 볼륨을 준비하면, 런타임이 필요한 컨테이너에 마운트합니다.",
        ),
    ),
    AtlasEntry(
        "RT-13", "security-context",
        localized("Security contexts", "보안 컨텍스트"),
        localized(
            "The runtime starts the program with the user, groups and capabilities specified in the Pod.",
            "런타임은 Pod가 허용한 사용자, 그룹, capability로 프로그램을 시작합니다.",
        ),
    ),
)
