"""CMD: the lecture's commands."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CMD-01", "commands",
        localized("kubectl get nodes -o wide", "kubectl get nodes -o wide"),
        localized(
            "Prints one line per node: status, address, operating system and runtime.",
            "노드의 상태와 주소, 운영 체제, 런타임을 한 줄에 하나씩 보여 줍니다.",
        ),
    ),
    AtlasEntry(
        "CMD-02", "commands",
        localized("kubectl get pods -n kube-system", "kubectl get pods -n kube-system"),
        localized(
            "The control plane components also appear as Pods. These are mirror Pods, which represent static Pods "
            "started directly by the kubelet.",
            "컨트롤 플레인도 Pod로 보입니다. kubelet이 직접 띄운 스태틱 Pod를 API 서버에 비춘 것(미러 Pod)입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-03", "commands",
        localized("kubectl exec … etcdctl endpoint health", "kubectl exec … etcdctl endpoint health"),
        localized(
            "Runs etcdctl in the etcd container, via the API server and the kubelet. An endpoint is healthy only if "
            "etcd has quorum.",
            "API 서버와 kubelet을 거쳐 etcd 컨테이너 안에서 etcdctl을 실행합니다. 쿼럼이 있어야 healthy입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-04", "commands",
        localized("kubectl get --raw='/healthz'", "kubectl get --raw='/healthz'"),
        localized(
            "Asks the API server whether it is healthy. This endpoint has been superseded by /livez and /readyz.",
            "API 서버가 정상인지 확인합니다. 지금은 이 엔드포인트 대신 /livez와 /readyz를 씁니다.",
        ),
    ),
    AtlasEntry(
        "CMD-05", "commands",
        localized("kubectl get endpoints kube-scheduler", "kubectl get endpoints kube-scheduler"),
        localized(
            "Up to Kubernetes 1.19, the leader was recorded in an annotation on an Endpoints object. It is now "
            "recorded in a Lease, so this command prints NotFound. Use kubectl get lease to see the holderIdentity.",
            "예전에는 리더가 Endpoints의 어노테이션에 적혔습니다. 1.20부터는 Lease에 적히므로 이 명령은 NotFound로 "
            "끝나고, kubectl get lease가 holderIdentity를 보여 줍니다.",
        ),
    ),
    AtlasEntry(
        "CMD-06", "commands",
        localized('tail -f /var/log/audit.log | grep "Pod"', 'tail -f /var/log/audit.log | grep "Pod"'),
        localized(
            "Follows the audit log that an API server writes on its host. Each server has its own log.",
            "API 서버가 자기 호스트의 디스크에 쓰는 감사 로그를 따라갑니다. 서버마다 자기 로그가 따로 있습니다.",
        ),
    ),
    AtlasEntry(
        "CMD-07", "commands",
        localized("journalctl -u kubelet -f", "journalctl -u kubelet -f"),
        localized(
            "Follows the kubelet's log, which shows SyncLoop ADD for each new Pod and a PLEG event when a container "
            "changes state.",
            "kubelet이 남기는 로그를 따라갑니다. SyncLoop ADD로 Pod를 받고, PLEG가 컨테이너의 변화를 알립니다.",
        ),
    ),
    AtlasEntry(
        "CMD-08", "commands",
        localized("tcpdump -i any port 6443 -n", "tcpdump -i any port 6443 -n"),
        localized(
            "Prints one line per message on port 6443. The content is encrypted with TLS, so only the sender, "
            "receiver and size are visible.",
            "6443 포트로 오가는 메시지를 하나씩 출력합니다. 내용은 TLS라 보이지 않고, 누가 누구에게 얼마나 보냈는지만 "
            "보입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-09", "commands",
        localized("etcdctl watch --prefix /registry/pods/", "etcdctl watch --prefix /registry/pods/"),
        localized(
            "Prints the key and value each time a Pod changes in etcd. Values are JSON here, but protobuf in a real "
            "cluster.",
            "Pod가 바뀔 때마다 etcd에 쓰인 키와 값을 출력합니다. 실제 값은 protobuf이고, 여기서는 JSON입니다.",
        ),
    ),
)
