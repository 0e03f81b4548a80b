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
            "The control plane appears as Pods too. They are mirror Pods of static Pods, which the kubelets start "
            "themselves.",
            "컨트롤 플레인도 Pod로 보입니다. kubelet이 직접 띄운 스태틱 Pod를 API 서버에 비춘 것(미러 Pod)입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-03", "commands",
        localized("kubectl exec … etcdctl endpoint health", "kubectl exec … etcdctl endpoint health"),
        localized(
            "Runs etcdctl in etcd's container, through API server and kubelet. Healthy means that there is a quorum.",
            "API 서버와 kubelet을 거쳐 etcd 컨테이너 안에서 etcdctl을 실행합니다. 쿼럼이 있어야 healthy입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-04", "commands",
        localized("kubectl get --raw='/healthz'", "kubectl get --raw='/healthz'"),
        localized(
            "The API server answers whether it is healthy. Today people use /livez and /readyz.",
            "API 서버가 스스로 건강한지 답합니다. 건강하면 ok 한마디입니다. 요즘은 /livez와 /readyz를 씁니다.",
        ),
    ),
    AtlasEntry(
        "CMD-05", "commands",
        localized("kubectl get endpoints kube-scheduler", "kubectl get endpoints kube-scheduler"),
        localized(
            "Until 1.19 the leader was noted in an annotation of Endpoints. Today it is in a Lease, so this prints "
            "NotFound, and kubectl get lease shows the holderIdentity.",
            "예전에는 리더가 Endpoints의 어노테이션에 적혔습니다. 1.20부터는 Lease에 적히므로 이 명령은 NotFound로 "
            "끝나고, kubectl get lease가 holderIdentity를 보여 줍니다.",
        ),
    ),
    AtlasEntry(
        "CMD-06", "commands",
        localized('tail -f /var/log/audit.log | grep "Pod"', 'tail -f /var/log/audit.log | grep "Pod"'),
        localized(
            "Follows the audit log that an API server writes on its host. Each server has its own.",
            "API 서버가 자기 호스트의 디스크에 쓰는 감사 로그를 따라갑니다. 서버마다 자기 로그가 따로 있습니다.",
        ),
    ),
    AtlasEntry(
        "CMD-07", "commands",
        localized("journalctl -u kubelet -f", "journalctl -u kubelet -f"),
        localized(
            "Follows the kubelet's log: SyncLoop ADD for a new Pod, PLEG when containers change.",
            "kubelet이 남기는 로그를 따라갑니다. SyncLoop ADD로 Pod를 받고, PLEG가 컨테이너의 변화를 알립니다.",
        ),
    ),
    AtlasEntry(
        "CMD-08", "commands",
        localized("tcpdump -i any port 6443 -n", "tcpdump -i any port 6443 -n"),
        localized(
            "Prints one line per message on port 6443. The content is encrypted (TLS), so only sender, receiver and "
            "size are visible.",
            "6443 포트로 오가는 메시지를 하나씩 찍습니다. 내용은 TLS라 보이지 않고, 누가 누구에게 얼마나 보냈는지만 "
            "보입니다.",
        ),
    ),
    AtlasEntry(
        "CMD-09", "commands",
        localized("etcdctl watch --prefix /registry/pods/", "etcdctl watch --prefix /registry/pods/"),
        localized(
            "Prints key and value for each change of a Pod in etcd. The real value is protobuf; here it is JSON.",
            "Pod가 바뀔 때마다 etcd에 쓰인 키와 값을 찍습니다. 실제 값은 protobuf이고, 여기서는 JSON입니다.",
        ),
    ),
)
