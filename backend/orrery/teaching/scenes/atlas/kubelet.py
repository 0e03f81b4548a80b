"""KLET: kubelet."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "KLET-01", "pod-life",
        localized("The node agent", "노드의 에이전트"),
        localized(
            "Watches the Pods assigned to its node, starts and stops them according to their specs, and reports their "
            "status.",
            "자기 노드에 배정된 Pod만 watch로 받고, 그 Pod를 스펙대로 만들고, 지우고, 보고합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-02", "pod-life",
        localized("Pod lifecycle", "Pod 생명주기 관리"),
        localized(
            "Inside the kubelet, a dedicated worker manages each Pod from startup to cleanup. A deleted Pod is given "
            "a grace period, and its object is removed once all its containers have stopped.",
            "Pod마다 워커 하나가 시작, 실행, 종료, 정리의 단계를 맡습니다. 지울 때는 유예 시간을 주고, 다 멈춘 뒤에 "
            "오브젝트를 없앱니다.",
        ),
    ),
    AtlasEntry(
        "KLET-03", "pod-life",
        localized("Talks to the runtime", "런타임과 통신"),
        localized(
            "The kubelet does not create containers itself. It calls containerd on the same host and waits for the "
            "response.",
            "컨테이너를 직접 만들지 않습니다. 같은 머신의 containerd에 요청하고 대답을 기다립니다.",
        ),
    ),
    AtlasEntry(
        "KLET-04", "worker-crash",
        localized("Reports the node's status", "노드 상태 보고"),
        localized(
            "Renews its Lease every ten seconds and patches the Node when something changes. If these reports stop, "
            "the node becomes NotReady.",
            "10초마다 Lease를 갱신하고, 상태가 바뀌면 노드의 컨디션을 수정합니다. 보고가 끊기면 노드는 NotReady가 "
            "됩니다.",
        ),
    ),
    AtlasEntry(
        "KLET-05", "csi-hang",
        localized("Mounts volumes", "볼륨 마운트"),
        localized(
            "The kubelet does not start containers until all of the Pod's volumes are mounted. If a mount fails, it "
            "reports FailedMount and retries.",
            "Pod의 볼륨이 모두 마운트되어야 컨테이너를 시작합니다. 마운트에 실패하면 FailedMount로 알리고 다시 "
            "시도합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-06", "probes",
        localized("Health checks", "헬스 체크"),
        localized(
            "When a readiness probe fails, the Pod stops receiving traffic. When a liveness probe fails, the "
            "container is restarted.",
            "준비성 프로브가 실패하면 트래픽을 받지 않게 되고, 활성 프로브가 실패하면 컨테이너가 다시 시작됩니다.",
        ),
    ),
    AtlasEntry(
        "KLET-07", "resource-limits",
        localized("Monitors resource usage", "리소스 사용량 감시"),
        localized(
            "The kubelet measures each container's usage. It evicts Pods when they exceed a storage limit or when the "
            "node runs low on memory or disk space. The kernel enforces memory limits.",
            "컨테이너마다 사용량을 잽니다. 저장 공간 제한을 넘거나 노드의 메모리, 디스크가 모자라면 Pod를 축출합니다. "
            "메모리 제한은 커널이 적용합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-08", "pod-life",
        localized("Reads and runs Pod specs", "Pod 스펙 해석과 실행"),
        localized(
            "Creates and starts the containers listed in the spec, one at a time, in a shared sandbox.",
            "스펙의 컨테이너들을 샌드박스 하나에 차례로 만들어 시작합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-09", "image-pull",
        localized("Pulls images", "이미지 풀링"),
        localized(
            "imagePullPolicy determines whether an image is pulled. A failed pull causes ErrImagePull, followed by "
            "ImagePullBackOff with increasing delays.",
            "imagePullPolicy에 따라 받을지 정합니다. 실패하면 ErrImagePull, 이어 점점 길어지는 ImagePullBackOff입니다.",
        ),
    ),
    AtlasEntry(
        "KLET-10", "volume-claim",
        localized("Sets up networking and storage", "네트워크와 스토리지 설정"),
        localized(
            "Before the first container starts, the volumes are mounted and the runtime assigns the Pod an IP address.",
            "첫 컨테이너가 시작되기 전에 볼륨이 마운트되고, 런타임이 Pod에 주소를 줍니다.",
        ),
    ),
    AtlasEntry(
        "KLET-11", "exec",
        localized("Collects logs", "로그 수집"),
        localized(
            "The runtime writes a container's output to a file on the node. The kubelet rotates the file at 10 MiB, "
            "and kubectl logs shows only the latest file.",
            "런타임이 컨테이너의 출력을 노드의 파일에 씁니다. kubelet은 10MiB가 넘으면 새 파일로 바꾸며, kubectl "
            "logs는 가장 최근 파일만 보여 줍니다.",
        ),
    ),
    AtlasEntry(
        "KLET-12", "autoscaling",
        localized("Exposes metrics", "메트릭 노출"),
        localized(
            "The kubelet publishes each container's CPU time and memory usage at /metrics/resource, where "
            "metrics-server collects them.",
            "모든 컨테이너의 CPU 시간과 메모리를 /metrics/resource로 노출하고, metrics-server가 이를 읽습니다.",
        ),
    ),
    AtlasEntry(
        "KLET-13", "security-context",
        localized("Applies security contexts", "보안 컨텍스트 적용"),
        localized(
            "The kubelet passes the user, groups, capabilities and read-only root setting to the runtime, which "
            "applies them.",
            "사용자, 그룹, capability, 읽기 전용 루트를 kubelet이 전하고 런타임이 적용합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-14", "kubelet-certificate",
        localized("HTTPS to the API server", "API 서버와의 HTTPS 통신"),
        localized(
            "Both sides present certificates. The kubelet renews its certificate before it expires.",
            "양쪽이 인증서를 제시합니다. kubelet은 만료되기 전에 자기 인증서를 갱신합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-15", "pod-life",
        localized("CRI (Container Runtime Interface)", "CRI (Container Runtime Interface)"),
        localized(
            "The kubelet calls RunPodSandbox, PullImage, CreateContainer and StartContainer, in that order. When the "
            "Pod is deleted, it stops the containers and then the sandbox.",
            "kubelet은 RunPodSandbox, PullImage, CreateContainer, StartContainer를 차례로 호출합니다. Pod를 삭제하면 "
            "컨테이너, 샌드박스 순으로 중지합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-16", "pod-life",
        localized("CNI (Container Network Interface)", "CNI (Container Network Interface)"),
        localized(
            "The plugin's ADD command assigns a new sandbox an address from the node's podCIDR, and DEL releases it. "
            "The plugin is now called by the runtime rather than the kubelet.",
            "샌드박스가 생기면 CNI 플러그인의 ADD가 노드의 podCIDR에서 주소를 주고, 사라질 때 DEL이 회수합니다. "
            "지금은 kubelet이 아니라 런타임이 부릅니다.",
        ),
    ),
    AtlasEntry(
        "KLET-17", "volume-claim",
        localized("CSI (Container Storage Interface)", "CSI (Container Storage Interface)"),
        localized(
            "A driver on each node registers with the kubelet. Before a Pod starts, the driver mounts the volume on "
            "the node (NodeStageVolume) and into the Pod (NodePublishVolume). Both mounts are removed when they are "
            "no longer needed.",
            "노드마다 DaemonSet으로 뜬 드라이버가 kubelet에 등록합니다. kubelet은 Pod를 시작하기 전에 "
            "NodeStageVolume으로 볼륨을 노드에, NodePublishVolume으로 Pod에 마운트하게 하고, 끝나면 역순으로 "
            "해제합니다.",
        ),
    ),
    AtlasEntry(
        "KLET-18", "device-plugin",
        localized("Device plugins", "장치 플러그인 (Device Plugin)"),
        localized(
            "A plugin advertises devices such as GPUs as a node resource, and each container that requests a device "
            "gets its own. With dynamic resource allocation, Pods claim devices by their properties.",
            "플러그인이 GPU 같은 장치를 알리면 노드의 리소스가 되고, 컨테이너마다 따로 배정됩니다. 동적 리소스 "
            "할당에서는 Pod가 속성을 조건으로 장치를 요청합니다.",
        ),
    ),
)
