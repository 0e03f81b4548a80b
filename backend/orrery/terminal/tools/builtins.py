"""help, with a line for each important command, and history."""

from __future__ import annotations

from orrery.kernel import localized
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState

_CLUSTER = {
    "kubectl": localized(
        "sends requests to the API server (runs on the client, which has the credentials)",
        "API 서버에 요청 (자격 증명이 있는 클라이언트에서 실행)",
    ),
    "etcdctl": localized(
        "sends requests to etcd: get, watch, endpoint status, member list …",
        "etcd에 직접 요청: get, watch, endpoint status, member list …",
    ),
    "etcdutl": localized(
        "works with etcd data files offline: snapshot status, snapshot restore",
        "중지된 etcd의 파일 관리: snapshot status, snapshot restore",
    ),
    "etcd-backup": localized(
        "backs up etcd incrementally, saving a snapshot and every later revision: run, list, build",
        "증분 백업: 스냅샷과 그 뒤의 모든 리비전 (run, list, build)",
    ),
    "kubeadm": localized(
        "manages nodes and their certificates: upgrade, reset, join, token, certs",
        "노드 업그레이드·초기화·추가, 인증서 갱신: upgrade, reset, join, token, certs",
    ),
    "curl": localized(
        "sends an HTTP request to a Pod, a Service or an API server: curl worker-1:30080, "
        "curl -k https://k8s-api:6443/healthz",
        "Pod, Service, API 서버에 HTTP 요청: curl worker-1:30080, curl -k https://k8s-api:6443/healthz",
    ),
    "dropped": localized(
        "shows which NetworkPolicies dropped recent connections, and why: dropped [POD]",
        "최근 연결을 버린 NetworkPolicy와 이유: dropped [POD]",
    ),
    "cloud": localized(
        "manages the simulated cloud: cloud instances, load-balancers, routes, delete worker-2",
        "클라우드의 명령: cloud instances, load-balancers, routes, delete worker-2",
    ),
    "minikube": localized(
        "runs the minikube commands used in tutorials: minikube ip, minikube service NAME --url",
        "튜토리얼용: minikube ip, minikube service 이름 --url",
    ),
}
_HOST = {
    "ssh": localized(
        "logs in to another host: ssh worker-1 (exit to return)", "다른 호스트에 접속: ssh worker-1 (돌아오기: exit)",
    ),
    "journalctl": localized(
        "shows a unit's log: journalctl -u kubelet -f", "유닛의 로그 보기: journalctl -u kubelet -f",
    ),
    "systemctl": localized("shows, stops and starts services", "서비스 상태 보기, 중지, 시작"),
    "apt": localized("lists and installs kubeadm, kubelet and kubectl", "kubeadm, kubelet, kubectl 조회와 설치"),
    "apt-get": localized("installs packages: apt-get install kubeadm=VERSION", "설치: apt-get install kubeadm=버전"),
    "apt-cache": localized("shows package versions: apt-cache madison kubeadm", "버전 보기: apt-cache madison kubeadm"),
    "apt-mark": localized("pins package versions: hold, unhold, showhold", "버전 고정: hold, unhold, showhold"),
    "dpkg": localized("shows the installed versions: dpkg -l", "설치된 버전 보기: dpkg -l"),
    "swapon": localized("lists or enables swap space: swapon --show", "스왑 보기, 켜기: swapon --show"),
    "swapoff": localized("turns swap off: swapoff -a", "스왑 끄기: swapoff -a"),
    "sysctl": localized("shows and sets kernel parameters", "커널 파라미터 보기, 설정"),
    "reboot": localized("restarts this node", "이 노드 재부팅"),
    "tcpdump": localized(
        "shows network messages: tcpdump -i any port 6443 -n", "네트워크 메시지 보기: tcpdump -i any port 6443 -n",
    ),
    "iptables-save": localized(
        "prints kube-proxy's rules: iptables-save -t nat", "kube-proxy 규칙 보기: iptables-save -t nat",
    ),
    "iptables": localized(
        "prints one chain: iptables -t nat -S KUBE-SERVICES", "체인 하나 보기: iptables -t nat -S KUBE-SERVICES",
    ),
    "ip6tables-save": localized("iptables-save for IPv6", "IPv6용 iptables-save"),
    "ip6tables": localized("iptables for IPv6", "IPv6용 iptables"),
    "ipvsadm": localized(
        "prints the IPVS virtual servers: ipvsadm -Ln", "IPVS 모드의 가상 서버 보기: ipvsadm -Ln",
    ),
    "ipset": localized(
        "prints the address sets used in IPVS mode: ipset list KUBE-CLUSTER-IP",
        "IPVS 모드의 주소 집합 보기: ipset list KUBE-CLUSTER-IP",
    ),
    "nft": localized(
        "prints the nftables rules: nft list ruleset", "nftables 모드의 규칙 보기: nft list ruleset",
    ),
    "conntrack": localized(
        "lists this host's NAT connections: conntrack -L",
        "이 호스트가 주소를 바꾼 연결 보기: conntrack -L",
    ),
    "hnsdiag": localized("prints the load balancers of a Windows node", "윈도우 노드의 로드 밸런서 보기"),
    "crictl": localized(
        "talks to the container runtime (CRI): ps, pods, images, pull, stop, version",
        "컨테이너 런타임 조회·제어(CRI): ps, pods, images, pull, stop, version",
    ),
    "docker": localized(
        "queries Docker Engine, if the node runs it: ps, images, logs, inspect, info, version",
        "Docker Engine이 있는 노드에서 조회: ps, images, logs, inspect, info, version",
    ),
    "ping": localized("measures the round-trip time to another host", "다른 호스트까지의 왕복 시간 측정"),
    "nslookup": localized("queries a name server: nslookup NAME 10.96.0.10", "DNS 조회: nslookup NAME 10.96.0.10"),
    "dig": localized("queries a name server: dig @10.96.0.10 NAME", "DNS 조회: dig @10.96.0.10 NAME"),
    "ss": localized("shows sockets: ss -ltn", "소켓 보기: ss -ltn"),
    "ip": localized("shows network addresses: ip addr", "네트워크 주소 보기: ip addr"),
    "ps": localized("shows the processes on this host", "이 호스트의 프로세스 보기"),
    "df": localized("shows disk usage", "디스크 사용량 보기"),
    "free": localized("shows memory usage: free -m", "메모리 사용량 보기: free -m"),
    "hostname": localized("shows the name of this host", "이 호스트의 이름 보기"),
    "date": localized("shows the time on this host", "이 호스트의 시각 보기"),
    "uptime": localized("shows how long this host has been up", "부팅 후 지난 시간 보기"),
    "uname": localized("shows the operating system", "운영 체제 정보 보기"),
    "whoami": localized("shows the current user", "현재 사용자 보기"),
}
_FILES = {
    "du": localized("shows file sizes: du -sh /var", "파일 크기 보기: du -sh /var"),
    "ls": localized("lists files: ls -l /var/lib/etcd", "파일 목록 보기: ls -l /var/lib/etcd"),
    "cd": localized("changes the directory", "디렉터리 이동"),
    "pwd": localized("shows the current directory", "현재 디렉터리 보기"),
    "cat": localized(
        "shows a file, or writes one: cat > web.yaml <<EOF", "파일 내용 보기, 파일 쓰기: cat > web.yaml <<EOF",
    ),
    "vi": localized(
        "edits a file (press i to type; press Esc, then :wq to save and quit or :q! to discard)",
        "파일 편집: i로 입력, Esc 다음 :wq로 저장 후 종료, :q!로 버리고 종료",
    ),
    "vim": localized("the same as vi", "vi와 같음"),
    "nano": localized("edits a file: Ctrl-O saves, Ctrl-X quits", "파일 편집: Ctrl-O로 저장, Ctrl-X로 종료"),
    "tail": localized("shows the end of a file; tail -f keeps following it", "파일의 끝부분 보기, 계속 보기: tail -f"),
    "head": localized("shows the beginning of a file", "파일의 앞부분 보기"),
    "grep": localized("finds matching lines: -i -v -c -E -n -o", "일치하는 줄 찾기: -i -v -c -E -n -o"),
    "openssl": localized(
        "creates keys and certificate requests: openssl req -new -key a.key -subj /CN=jane",
        "키와 인증서 요청 만들기: openssl req -new -key a.key -subj /CN=jane",
    ),
    "less": localized("shows text page by page: / searches, q quits", "한 화면씩 보기: /는 검색, q는 종료"),
    "wc": localized("counts lines, words, bytes", "줄, 단어, 바이트 수 세기"),
    "sort": localized("sorts lines", "줄 정렬"),
    "uniq": localized("merges repeated lines", "연속된 같은 줄을 하나로 합치기"),
    "awk": localized("prints columns: awk '{print $1}'", "열 출력: awk '{print $1}'"),
    "cut": localized("extracts columns: cut -d: -f1", "열 잘라 내기: cut -d: -f1"),
    "sed": localized("replaces text: sed 's/a/b/'", "텍스트 바꾸기: sed 's/a/b/'"),
    "tr": localized("replaces or deletes characters", "문자 바꾸기, 삭제"),
    "jq": localized("filters JSON: jq .spec", "JSON 필터링: jq .spec"),
    "base64": localized("encodes text as Base64; base64 -d decodes it", "인코딩, 디코딩: base64 -d"),
    "diff": localized("compares two files", "두 파일 비교"),
    "find": localized("finds files: find . -name '*.yaml'", "파일 찾기: find . -name '*.yaml'"),
    "sha256sum": localized("prints a checksum", "체크섬 출력"),
    "xargs": localized("passes lines as arguments to a command", "줄을 명령의 인수로 전달"),
    "tee": localized("copies its input to both the output and a file", "출력을 파일에도 저장"),
    "chmod": localized("changes file permissions", "파일 권한 바꾸기"),
    "mkdir": localized("makes a directory", "디렉터리 만들기"),
    "touch": localized("creates an empty file", "빈 파일 만들기"),
    "rm": localized("deletes files: rm -r DIRECTORY", "파일 삭제: rm -r 디렉터리"),
    "mv": localized("moves files", "파일 이동"),
    "cp": localized("copies files", "파일 복사"),
    "scp": localized(
        "copies a file to another host: scp a.db cp-2:/tmp/", "다른 호스트로 파일 복사: scp a.db cp-2:/tmp/",
    ),
}
SHELL_TITLE = localized("Shell", "셸")
_SHELL = {
    "echo": localized("prints text", "텍스트 출력"),
    "export": localized("sets an environment variable", "환경 변수 설정"),
    "alias": localized("defines a shortcut: alias k=kubectl", "별칭: alias k=kubectl"),
    "env": localized("shows the environment variables", "환경 변수 보기"),
    "sleep": localized("waits in virtual time", "가상 시간으로 대기"),
    "seq": localized("prints numbers: seq 1 5", "숫자 출력: seq 1 5"),
    "printf": localized("prints formatted text", "형식에 맞춰 출력"),
    "test": localized("checks a file or compares strings", "파일 검사, 텍스트 비교"),
    "timeout": localized("runs a command with a time limit: timeout 5 CMD", "시간이 지나면 명령 종료: timeout 5 명령"),
    "watch": localized("repeats a command: watch -n 1 kubectl get pods", "명령 반복: watch -n 1 kubectl get pods"),
    "bash": localized("runs a script: bash FILE, bash -c '…'", "스크립트 실행: bash 파일, bash -c '…'"),
    "history": localized("shows the command history", "명령 기록 보기"),
    "clear": localized("clears the screen", "화면 지우기"),
    "exit": localized("returns from ssh", "ssh에서 돌아오기"),
    "true": localized("always succeeds", "항상 성공"),
    "false": localized("always fails", "항상 실패"),
    "help": localized("shows this list", "이 목록 보기"),
}
_GROUPS = (
    (localized("Cluster", "클러스터"), _CLUSTER), (localized("This host", "호스트"), _HOST),
    (localized("Files and text", "파일과 텍스트"), _FILES), (SHELL_TITLE, _SHELL),
)
LISTED = tuple(name for _, summaries in _GROUPS for name in summaries)
_TRAILER = localized(
    "You can use |, &&, ||, ;, >, >>, <, <<EOF, $(…), for, while and if. Tab completes, Ctrl-C interrupts, Ctrl-R "
    "searches the history.\nCommands run on the cluster as it is now. While the clock is paused, commands wait.",
    "|, &&, ||, ;, >, >>, <, <<EOF, $(…), for, while, if를 쓸 수 있습니다. Tab은 자동 완성, Ctrl-C는 중단, Ctrl-R은 "
    "기록 검색입니다.\n명령은 현재의 클러스터에서 실행됩니다. 시계가 멈춰 있으면 명령도 기다립니다.",
)


async def help_(shell: ShellState, invocation: Invocation) -> int:
    for title, summaries in _GROUPS:
        name = shell.translated(title)
        invocation.stdout(f"\x1b[1m{name}\x1b[0m\n" if invocation.is_terminal else f"{name}\n")
        for name, summary in summaries.items():
            invocation.stdout(f"  {name:<11} {shell.translated(summary)}\n")
    invocation.stdout(f"\n{shell.translated(_TRAILER)}\n")
    return 0


async def history(shell: ShellState, invocation: Invocation) -> int:
    for number, line in enumerate(shell.history, 1):
        invocation.stdout(f"{number:5}  {line}\n")
    return 0
