"""Every command by its name. To add one, write a coroutine in `tools` and add it here. Those without one are the
shell's, or tools of userland: they are here for `help` and completion.

`etcdctl` is imported when it is used, because it loads etcd's protobuf messages.
"""

from __future__ import annotations

from dataclasses import replace

from orrery.cluster import pki_files
from orrery.kernel import LocalizedText, localized
from orrery.machinery.workloads.runtimes import unit_of
from orrery.terminal import kubectl, static_pod_names
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState, Tool
from orrery.terminal.host_files import HostFiles
from orrery.terminal.journal import DESCRIPTIONS
from orrery.terminal.kubectl.config import PATH as KUBECONFIG
from orrery.terminal.tools import (
    builtins,
    cloud,
    containers,
    copying,
    docker,
    kubeadm,
    logs,
    network,
    openssl,
    rules,
)

_OF_THE_ADMIN = (KUBECONFIG, "/etc/kubernetes/admin.conf")  # both mean the kubeconfig on the client


async def _etcdctl(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcdctl

    def read_pem(path: str) -> str | None:
        return shell.files.text(path) or pki_files.certificate_or_key(shell.services.config, shell.host, path)

    return await etcdctl(invocation, read_pem, shell.variables, _host_files(shell))


async def _etcdutl(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcdutl

    return await etcdutl(invocation, _host_files(shell))


async def _etcd_backup(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcd_backup

    return await etcd_backup(invocation, _host_files(shell))


def _etcd_backup_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete_etcd_backup

    return complete_etcd_backup(words, current)


def _host_files(shell: ShellState) -> HostFiles:
    return HostFiles(shell.host, shell.files.directory, shell.files.system.is_folder)


def _etcdutl_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete_etcdutl

    return complete_etcdutl(words, current)


def _etcd_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete

    return complete(words, current)


def _hosts(shell: ShellState, words: list[str], current: str) -> list[str]:
    return [name for name in shell.services.kernel.hosts if name.startswith(current)] if not words else []


def _unit_names(processes: list[str], current: str) -> list[str]:
    units = [unit_of(name) for name in dict.fromkeys(processes) if name in DESCRIPTIONS]
    return [unit for unit in units if unit.startswith(current)]


def _units(shell: ShellState, words: list[str], current: str) -> list[str]:
    flags = ["-u", "-f", "-n", "--since", "--until", "-o", "-p", "-r", "--no-pager", "--merge"]
    if words and words[-1] in ("-u", "--unit"):
        units = [p.name for host in shell.services.kernel.hosts.values() for p in host.processes.values()]
        return _unit_names(units, current)
    return [flag for flag in flags if flag.startswith(current)]


def _certificates(shell: ShellState, words: list[str], current: str) -> list[str]:
    return [word for word in kubeadm.completions(words) if word.startswith(current)]


def _services(shell: ShellState, words: list[str], current: str) -> list[str]:
    if not words:
        return [
            verb
            for verb in ("status", "start", "stop", "restart", "is-active", "list-units")
            if verb.startswith(current)
        ]
    return _unit_names([*shell.host.processes], current)


def _capture(shell: ShellState, words: list[str], current: str) -> list[str]:
    if words and words[-1] == "-i":
        return [name for name in ("any", "eth0", "lo") if name.startswith(current)]
    if words and words[-1] == "host":
        return _hosts(shell, [], current)
    if words and words[-1] == "port":
        return [port for port in ("6443", "2379", "2380", "10010") if port.startswith(current)]
    return [
        word
        for word in ("-i", "-n", "-c", "port", "host", "src", "dst", "and", "or", "not")
        if word.startswith(current)
    ]


def _runtime(shell: ShellState, words: list[str], current: str) -> list[str]:
    names = () if words else ("ps", "pods", "images", "pull", "inspect", "info")
    return [name for name in names if name.startswith(current)]


async def _kubectl(shell: ShellState, invocation: Invocation) -> int:
    def print_note(other: str, real: str) -> None:
        invocation.stderr(
            shell.translated(
                localized(
                    "-- this cluster calls {other} {real}: using the static Pod of {real} --",
                    "-- 이 클러스터에서는 {other} 대신 {real} 노드를 사용합니다 --",
                    other=other, real=real,
                )
            )
            + "\n"
        )

    arguments = static_pod_names.replaced(shell.services.config, invocation.arguments, print_note)
    if (path := shell.variables.get("KUBECONFIG")) and shell.files.resolve(path) not in _OF_THE_ADMIN:
        arguments = (f"--kubeconfig={path}", *arguments)
    return await kubectl.kubectl(replace(invocation, arguments=arguments))


async def _kubectl_words(shell: ShellState, invocation: Invocation, words: list[str]) -> list[str]:
    return await kubectl.complete(invocation, words)


_SUMMARIES: dict[str, LocalizedText] = {
    "awk": localized("prints columns: awk '{print $1}'", "열 출력: awk '{print $1}'"),
    "cut": localized("cuts out columns: cut -d: -f1", "열 잘라 내기: cut -d: -f1"),
    "sed": localized("replaces text: sed 's/a/b/'", "텍스트 바꾸기: sed 's/a/b/'"),
    "tr": localized("replaces or deletes characters", "문자 바꾸기, 삭제"),
    "jq": localized("filters JSON: jq .spec", "JSON 필터링: jq .spec"),
    "base64": localized("encodes; base64 -d decodes", "인코딩, 디코딩: base64 -d"),
    "diff": localized("compares two files", "두 파일 비교"),
    "find": localized("finds files: find . -name '*.yaml'", "파일 찾기: find . -name '*.yaml'"),
    "sha256sum": localized("prints a checksum", "체크섬 출력"),
    "xargs": localized("passes lines as arguments to a command", "줄을 명령의 인수로 전달"),
}
_SHELL_SUMMARIES: dict[str, LocalizedText] = {
    "seq": localized("prints numbers: seq 1 5", "숫자 출력: seq 1 5"),
    "printf": localized("prints formatted text", "형식에 맞춰 출력"),
    "test": localized("checks a file or compares texts", "파일 검사, 텍스트 비교"),
    "timeout": localized("ends a command after a time: timeout 5 CMD", "시간이 지나면 명령 종료: timeout 5 명령"),
    "watch": localized("repeats a command: watch -n 1 kubectl get pods", "명령 반복: watch -n 1 kubectl get pods"),
    "bash": localized("runs a script: bash FILE, bash -c '…'", "스크립트 실행: bash 파일, bash -c '…'"),
}

COMMANDS: dict[str, Tool] = {
    "kubectl": Tool(
        _kubectl,
        localized(
            "sends requests to the API server (runs on the client, which has the credentials)",
            "API 서버에 요청 (자격 증명이 있는 클라이언트에서 실행)",
        ),
        "cluster",
        on_client=True,
        ask=_kubectl_words,
    ),
    "etcdctl": Tool(
        _etcdctl,
        localized(
            "sends requests to etcd: get, watch, endpoint status, member list …",
            "etcd에 직접 요청: get, watch, endpoint status, member list …",
        ),
        "cluster",
        _etcd_words,
        reads_terminal=True,
    ),
    "etcdutl": Tool(
        _etcdutl,
        localized(
            "works on the files of a stopped etcd: snapshot status, snapshot restore",
            "중지된 etcd의 파일 관리: snapshot status, snapshot restore",
        ),
        "cluster",
        _etcdutl_words,
    ),
    "etcd-backup": Tool(
        _etcd_backup,
        localized(
            "incremental backups: a snapshot and every later revision (run, list, build)",
            "증분 백업: 스냅샷과 그 뒤의 모든 리비전 (run, list, build)",
        ),
        "cluster",
        _etcd_backup_words,
    ),
    "kubeadm": Tool(
        kubeadm.kubeadm,
        localized(
            "when certificates expire, and new ones, on a control plane (certs check-expiration, certs renew all); "
            "tokens to join machines (token create --print-join-command)",
            "컨트롤 플레인에서 인증서 만료일 확인과 갱신 (certs check-expiration, certs renew all), "
            "머신을 추가할 토큰 (token create --print-join-command)",
        ),
        "cluster",
        _certificates,
    ),
    "curl": Tool(
        None,
        localized(
            "sends an HTTP request to a Pod, a Service or an API server: curl worker-1:30080, curl -k "
            "https://k8s-api:6443/healthz",
            "Pod, 서비스, API 서버에 HTTP 요청: curl worker-1:30080, curl -k https://k8s-api:6443/healthz",
        ),
        "cluster",
    ),
    "dropped": Tool(
        network.dropped,
        localized(
            "says which NetworkPolicies dropped the last connections, and why: dropped [POD]",
            "최근 연결을 버린 네트워크 정책과 이유: dropped [POD]",
        ),
        "cluster",
    ),
    "cloud": Tool(
        cloud.cloud,
        localized(
            "the cloud's own command: cloud instances, load-balancers, routes, delete worker-2",
            "클라우드의 명령: cloud instances, load-balancers, routes, delete worker-2",
        ),
        "cluster",
        on_client=True,
    ),
    "ssh": Tool(
        None,
        localized(
            "logs in to another host: ssh worker-1 (exit to return)",
            "다른 호스트에 접속: ssh worker-1 (돌아오기: exit)",
        ),
        "host",
        _hosts,
    ),
    "journalctl": Tool(
        logs.journalctl,
        localized("shows the log of a unit: journalctl -u kubelet -f", "유닛의 로그 보기: journalctl -u kubelet -f"),
        "host",
        _units,
    ),
    "systemctl": Tool(
        logs.systemctl,
        localized("shows, stops and starts services", "서비스 상태 보기, 중지, 시작"),
        "host",
        _services,
    ),
    "tcpdump": Tool(
        None,
        localized(
            "shows network messages: tcpdump -i any port 6443 -n", "네트워크 메시지 보기: tcpdump -i any port 6443 -n",
        ),
        "host",
        _capture,
    ),
    "iptables-save": Tool(
        rules.command("iptables-save"),
        localized(
            "prints kube-proxy's rules: iptables-save -t nat",
            "kube-proxy 규칙 보기: iptables-save -t nat",
        ),
        "host",
    ),
    "iptables": Tool(
        rules.command("iptables"),
        localized(
            "prints one chain: iptables -t nat -S KUBE-SERVICES",
            "체인 하나 보기: iptables -t nat -S KUBE-SERVICES",
        ),
        "host",
    ),
    "ip6tables-save": Tool(
        rules.command("ip6tables-save"), localized("iptables-save for IPv6", "IPv6용 iptables-save"), "host"
    ),
    "ip6tables": Tool(rules.command("ip6tables"), localized("iptables for IPv6", "IPv6용 iptables"), "host"),
    "ipvsadm": Tool(
        rules.command("ipvsadm"),
        localized(
            "prints the virtual servers of the mode IPVS: ipvsadm -Ln",
            "IPVS 모드의 가상 서버 보기: ipvsadm -Ln",
        ),
        "host",
    ),
    "ipset": Tool(
        rules.command("ipset"),
        localized(
            "prints the address sets of the mode IPVS: ipset list KUBE-CLUSTER-IP",
            "IPVS 모드의 주소 집합 보기: ipset list KUBE-CLUSTER-IP",
        ),
        "host",
    ),
    "nft": Tool(
        rules.command("nft"),
        localized(
            "prints the rules of the mode nftables: nft list ruleset",
            "nftables 모드의 규칙 보기: nft list ruleset",
        ),
        "host",
    ),
    "conntrack": Tool(
        rules.command("conntrack"),
        localized(
            "prints the connections that this host has translated: conntrack -L",
            "이 호스트가 주소를 바꾼 연결 보기: conntrack -L",
        ),
        "host",
    ),
    "hnsdiag": Tool(
        rules.command("hnsdiag"),
        localized(
            "prints the load balancers of a Windows node",
            "윈도우 노드의 로드 밸런서 보기",
        ),
        "host",
    ),
    "crictl": Tool(
        containers.crictl,
        localized(
            "talks to the container runtime (CRI): ps, pods, images, pull, stop, version",
            "컨테이너 런타임 조회·제어(CRI): ps, pods, images, pull, stop, version",
        ),
        "host",
        _runtime,
    ),
    "docker": Tool(
        docker.docker,
        localized(
            "queries Docker Engine, on a node that has it: ps, images, logs, inspect, info, version",
            "Docker Engine이 있는 노드에서 조회: ps, images, logs, inspect, info, version",
        ),
        "host",
        docker.complete,
    ),
    "ping": Tool(
        None,
        localized("measures the round-trip time to another host", "다른 호스트까지의 왕복 시간 측정"),
        "host",
        _hosts,
    ),
    "nslookup": Tool(
        None,
        localized("asks a name server: nslookup NAME 10.96.0.10", "DNS 조회: nslookup NAME 10.96.0.10"),
        "host",
    ),
    "dig": Tool(
        None, localized("asks a name server: dig @10.96.0.10 NAME", "DNS 조회: dig @10.96.0.10 NAME"), "host"
    ),
    "ss": Tool(None, localized("shows sockets: ss -ltn", "소켓 보기: ss -ltn"), "host"),
    "ip": Tool(None, localized("shows network addresses: ip addr", "네트워크 주소 보기: ip addr"), "host"),
    "ps": Tool(None, localized("shows the processes on this host", "이 호스트의 프로세스 보기"), "host"),
    "df": Tool(None, localized("shows disk usage", "디스크 사용량 보기"), "host"),
    "du": Tool(None, localized("shows the size of files: du -sh /var", "파일 크기 보기: du -sh /var"), "files"),
    "free": Tool(None, localized("shows memory usage: free -m", "메모리 사용량 보기: free -m"), "host"),
    "hostname": Tool(None, localized("shows the name of this host", "이 호스트의 이름 보기"), "host"),
    "date": Tool(None, localized("shows the time on this host", "이 호스트의 시각 보기"), "host"),
    "uptime": Tool(None, localized("shows how long this host has been up", "부팅 후 지난 시간 보기"), "host"),
    "uname": Tool(None, localized("shows the operating system", "운영 체제 정보 보기"), "host"),
    "whoami": Tool(None, localized("shows the current user", "현재 사용자 보기"), "host"),
    "ls": Tool(
        None,
        localized("lists files: ls -l /var/lib/etcd", "파일 목록 보기: ls -l /var/lib/etcd"),
        "files",
    ),
    "cd": Tool(None, localized("changes the directory", "디렉터리 이동"), "files"),
    "pwd": Tool(None, localized("shows the current directory", "현재 디렉터리 보기"), "files"),
    "cat": Tool(
        None,
        localized(
            "shows a file, or writes one: cat > web.yaml <<EOF", "파일 내용 보기, 파일 쓰기: cat > web.yaml <<EOF",
        ),
        "files",
        reads_terminal=True,
    ),
    "tail": Tool(
        None,
        localized("shows the end of a file; tail -f keeps following it", "파일의 끝부분 보기, 계속 보기: tail -f"),
        "files",
    ),
    "head": Tool(None, localized("shows the beginning of a file", "파일의 앞부분 보기"), "files"),
    "grep": Tool(
        None,
        localized("finds matching lines: -i -v -c -E -n -o", "일치하는 줄 찾기: -i -v -c -E -n -o"),
        "files",
    ),
    "openssl": Tool(
        openssl.openssl,
        localized(
            "makes keys and requests for certificates: openssl req -new -key a.key -subj /CN=jane",
            "키와 인증서 요청 만들기: openssl req -new -key a.key -subj /CN=jane",
        ),
        "files",
    ),
    "less": Tool(None, localized("the same as cat", "cat과 같음"), "files"),
    "wc": Tool(None, localized("counts lines, words, bytes", "줄, 단어, 바이트 수 세기"), "files"),
    "sort": Tool(None, localized("sorts lines", "줄 정렬"), "files"),
    "uniq": Tool(None, localized("merges repeated lines", "연속된 같은 줄을 하나로 합치기"), "files"),
    **{name: Tool(None, summary, "files") for name, summary in _SUMMARIES.items()},
    "tee": Tool(None, localized("also writes the output to a file", "출력을 파일에도 저장"), "files"),
    "chmod": Tool(None, localized("changes the permissions of a file", "파일 권한 바꾸기"), "files"),
    "mkdir": Tool(None, localized("makes a directory", "디렉터리 만들기"), "files"),
    "touch": Tool(None, localized("creates an empty file", "빈 파일 만들기"), "files"),
    "rm": Tool(None, localized("deletes files: rm -r DIRECTORY", "파일 삭제: rm -r 디렉터리"), "files"),
    "mv": Tool(None, localized("moves files", "파일 이동"), "files"),
    "cp": Tool(None, localized("copies files", "파일 복사"), "files"),
    "scp": Tool(
        copying.scp,
        localized("copies a file to another host: scp a.db cp-2:/tmp/", "다른 호스트로 파일 복사: scp a.db cp-2:/tmp/"),
        "files",
    ),
    "echo": Tool(None, localized("prints text", "텍스트 출력"), "shell"),
    "export": Tool(None, localized("sets an environment variable", "환경 변수 설정"), "shell"),
    "alias": Tool(None, localized("renames a command: alias k=kubectl", "별칭: alias k=kubectl"), "shell"),
    "env": Tool(None, localized("shows the environment variables", "환경 변수 보기"), "shell"),
    "sleep": Tool(None, localized("waits in virtual time", "가상 시간으로 대기"), "shell"),
    **{name: Tool(None, summary, "shell") for name, summary in _SHELL_SUMMARIES.items()},
    "history": Tool(builtins.history, localized("shows the command history", "명령 기록 보기"), "shell"),
    "clear": Tool(None, localized("clears the screen", "화면 지우기"), "shell"),
    "exit": Tool(None, localized("returns from ssh", "ssh에서 돌아오기"), "shell"),
    "true": Tool(None, localized("always succeeds", "항상 성공"), "shell"),
    "false": Tool(None, localized("always fails", "항상 실패"), "shell"),
    "help": Tool(builtins.help_, localized("shows this list", "이 목록 보기"), "shell"),
}
