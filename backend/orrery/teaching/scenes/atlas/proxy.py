"""PROXY: kube-proxy."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "PROXY-01", "service",
        localized("Implements Services", "서비스 추상화 구현"),
        localized(
            "A Service is just an API object. Its address works because kube-proxy writes forwarding rules on every "
            "node.",
            "Service는 API 오브젝트일 뿐입니다. 모든 노드의 kube-proxy가 규칙을 써야 비로소 주소 노릇을 합니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-02", "traffic",
        localized("Balances and routes traffic", "로드 밸런싱과 라우팅"),
        localized(
            "Requests to one address are spread across several Pods. kube-proxy just writes the rules, and the kernel "
            "on the sending node picks the Pod.",
            "같은 주소로 보낸 요청을 여러 Pod가 나눠 받습니다. 고르는 것은 요청이 떠나는 노드의 커널입니다. "
            "kube-proxy는 규칙만 씁니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-03", "service",
        localized("Maintains network rules", "네트워크 규칙 관리"),
        localized(
            "kube-proxy updates the rules when endpoints change, but no more than once a second.",
            "엔드포인트가 바뀌면 규칙도 바뀝니다. 새 Pod가 들어오고 사라진 Pod는 빠지며, 다시 쓰는 것은 많아야 1초에 "
            "한 번입니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-04", "cluster-dns",
        localized("Service discovery", "서비스 디스커버리"),
        localized(
            "A Pod finds a Service by querying the cluster's name server. The query itself goes to a Service address, "
            "so it also depends on kube-proxy's rules.",
            "Pod는 클러스터의 네임 서버에 Service를 묻습니다. 그 질문도 Service 주소로 가므로 kube-proxy의 규칙이 "
            "필요합니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-05", "traffic",
        localized("Traffic inside the cluster", "클러스터 내부 트래픽"),
        localized(
            "Before a packet sent to a cluster IP leaves the node, its destination is rewritten to a Pod's address "
            "(DNAT).",
            "Pod가 클러스터 IP로 보낸 패킷은 그 노드를 떠나기 전에 목적지가 Pod의 주소로 바뀝니다(DNAT).",
        ),
    ),
    AtlasEntry(
        "PROXY-06", "traffic",
        localized("External traffic", "외부에서 오는 트래픽"),
        localized(
            "An external request can arrive at the NodePort on any node. That node forwards it to a Pod, which may "
            "add an extra hop.",
            "외부 요청은 아무 노드의 NodePort로 들어옵니다. 그 노드가 Pod로 전달하므로 홉이 하나 늘 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-07", "service",
        localized("iptables mode", "iptables 모드"),
        localized(
            "kube-proxy creates one KUBE-SVC chain per Service port and one KUBE-SEP chain per endpoint. This is the "
            "default mode on Linux.",
            "Service 포트마다 KUBE-SVC 체인, 엔드포인트마다 KUBE-SEP 체인을 둡니다. 리눅스의 기본값입니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-08", "ipvs",
        localized("IPVS mode", "IPVS 모드"),
        localized(
            "Each Service is a virtual server that the kernel finds in a single lookup. An algorithm such as round "
            "robin (rr) or least connections (lc) picks the Pod.",
            "Service마다 커널에 가상 서버를 두고 한 번에 찾습니다. Pod는 라운드 로빈(rr), 최소 연결(lc) 같은 "
            "알고리즘으로 고릅니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-09", "userspace",
        localized("Userspace mode (legacy)", "유저스페이스 모드(과거)"),
        localized(
            "Up to Kubernetes 1.25, kube-proxy could forward every connection itself. This was slow, and traffic "
            "stopped whenever kube-proxy crashed.",
            "쿠버네티스 1.25까지는 kube-proxy가 연결을 직접 전달할 수 있었습니다. 느리고, 죽으면 끊겼습니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-10", "windows-node",
        localized("Kernelspace mode", "커널스페이스 모드"),
        localized(
            "On Windows nodes, kube-proxy configures load balancers in the Windows kernel.",
            "윈도우 노드에서는 kube-proxy가 윈도우 커널에 로드 밸런서를 씁니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-11", "service",
        localized("Virtual service IPs", "서비스 IP 가상화"),
        localized(
            "A cluster IP does not belong to any host. It exists only in the nodes' forwarding rules.",
            "클러스터 IP는 어느 머신의 주소도 아닙니다. 노드의 규칙 안에만 있습니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-12", "service",
        localized("Load balancing across endpoints", "엔드포인트 로드 밸런싱"),
        localized(
            "With three endpoints, the rules match with probabilities of 1/3, 1/2 and 1. Each rule sees only the "
            "connections that earlier rules did not match, so each endpoint gets a third.",
            "셋이면 규칙의 확률이 1/3, 1/2, 1입니다. 앞의 규칙을 지나친 패킷만 다음 규칙에 오므로 모두 1/3씩 받습니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-13", "session-affinity",
        localized("Session affinity", "세션 어피니티"),
        localized(
            "With sessionAffinity: ClientIP, a client keeps reaching the same Pod until it has been idle for three "
            "hours (the default timeout).",
            "sessionAffinity: ClientIP이면 클라이언트가 마지막 요청 뒤 세 시간 동안 같은 Pod로 갑니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-14", "service",
        localized("External IPs and NodePort", "외부 IP와 NodePort"),
        localized(
            "Every node has rules for a Service's NodePort (a port from 30000 to 32767) and for its external IPs.",
            "NodePort는 30000~32767에서 하나를 받아 모든 노드의 규칙에 들어가고, 외부 IP는 클러스터 IP 옆에 나란히 "
            "적힙니다.",
        ),
    ),
    AtlasEntry(
        "PROXY-15", "network-policy",
        localized("Network policy", "네트워크 정책"),
        localized(
            "A NetworkPolicy specifies which connections are allowed for the Pods it selects. The network plugin "
            "drops all other connections. kube-proxy is not involved.",
            "NetworkPolicy는 Pod에 허용할 연결을 정합니다. 나머지는 노드의 네트워크 플러그인이 버립니다. kube-proxy가 "
            "하는 일이 아닙니다.",
        ),
    ),
)
