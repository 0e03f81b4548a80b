"""help, with a line for each important command, and history."""

from __future__ import annotations

from orrery.kernel import localized
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState

_CLUSTER = {
    "kubectl": localized("sends requests to the API server (runs on the client, which has the credentials)"),
    "etcdctl": localized("sends requests to etcd: get, watch, endpoint status, member list …"),
    "etcdutl": localized("works with etcd data files offline: snapshot status, snapshot restore"),
    "etcd-backup": localized(
        "backs up etcd incrementally, saving a snapshot and every later revision: run, list, build",
    ),
    "kubeadm": localized("manages nodes and their certificates: upgrade, reset, join, token, certs"),
    "curl": localized(
        "sends an HTTP request to a Pod, a Service or an API server: curl worker-1:30080, "
        "curl -k https://k8s-api:6443/healthz",
    ),
    "dropped": localized("shows which NetworkPolicies dropped recent connections, and why: dropped [POD]"),
    "cloud": localized("manages the simulated cloud: cloud instances, load-balancers, routes, delete worker-2"),
    "minikube": localized("runs the minikube commands used in tutorials: minikube ip, minikube service NAME --url"),
}
_HOST = {
    "ssh": localized("logs in to another host: ssh worker-1 (exit to return)"),
    "journalctl": localized("shows a unit's log: journalctl -u kubelet -f"),
    "systemctl": localized("shows, stops and starts services"),
    "apt": localized("lists and installs kubeadm, kubelet and kubectl"),
    "apt-get": localized("installs packages: apt-get install kubeadm=VERSION"),
    "apt-cache": localized("shows package versions: apt-cache madison kubeadm"),
    "apt-mark": localized("pins package versions: hold, unhold, showhold"),
    "dpkg": localized("shows the installed versions: dpkg -l"),
    "swapon": localized("lists or enables swap space: swapon --show"),
    "swapoff": localized("turns swap off: swapoff -a"),
    "sysctl": localized("shows and sets kernel parameters"),
    "reboot": localized("restarts this node"),
    "tcpdump": localized("shows network messages: tcpdump -i any port 6443 -n"),
    "iptables-save": localized("prints kube-proxy's rules: iptables-save -t nat"),
    "iptables": localized("prints one chain: iptables -t nat -S KUBE-SERVICES"),
    "ip6tables-save": localized("iptables-save for IPv6"),
    "ip6tables": localized("iptables for IPv6"),
    "ipvsadm": localized("prints the IPVS virtual servers: ipvsadm -Ln"),
    "ipset": localized("prints the address sets used in IPVS mode: ipset list KUBE-CLUSTER-IP"),
    "nft": localized("prints the nftables rules: nft list ruleset"),
    "conntrack": localized("lists this host's NAT connections: conntrack -L"),
    "hnsdiag": localized("prints the load balancers of a Windows node"),
    "crictl": localized("talks to the container runtime (CRI): ps, pods, images, pull, stop, version"),
    "docker": localized("queries Docker Engine, if the node runs it: ps, images, logs, inspect, info, version"),
    "ping": localized("measures the round-trip time to another host"),
    "nslookup": localized("queries a name server: nslookup NAME 10.96.0.10"),
    "dig": localized("queries a name server: dig @10.96.0.10 NAME"),
    "ss": localized("shows sockets: ss -ltn"),
    "ip": localized("shows network addresses: ip addr"),
    "ps": localized("shows the processes on this host"),
    "df": localized("shows disk usage"),
    "free": localized("shows memory usage: free -m"),
    "hostname": localized("shows the name of this host"),
    "date": localized("shows the time on this host"),
    "uptime": localized("shows how long this host has been up"),
    "uname": localized("shows the operating system"),
    "whoami": localized("shows the current user"),
}
_FILES = {
    "du": localized("shows file sizes: du -sh /var"),
    "ls": localized("lists files: ls -l /var/lib/etcd"),
    "cd": localized("changes the directory"),
    "pwd": localized("shows the current directory"),
    "cat": localized("shows a file, or writes one: cat > web.yaml <<EOF"),
    "vi": localized("edits a file (press i to type; press Esc, then :wq to save and quit or :q! to discard)"),
    "vim": localized("the same as vi"),
    "nano": localized("edits a file: Ctrl-O saves, Ctrl-X quits"),
    "tail": localized("shows the end of a file; tail -f keeps following it"),
    "head": localized("shows the beginning of a file"),
    "grep": localized("finds matching lines: -i -v -c -E -n -o"),
    "openssl": localized("creates keys and certificate requests: openssl req -new -key a.key -subj /CN=jane"),
    "less": localized("shows text page by page: / searches, q quits"),
    "wc": localized("counts lines, words, bytes"),
    "sort": localized("sorts lines"),
    "uniq": localized("merges repeated lines"),
    "awk": localized("prints columns: awk '{print $1}'"),
    "cut": localized("extracts columns: cut -d: -f1"),
    "sed": localized("replaces text: sed 's/a/b/'"),
    "tr": localized("replaces or deletes characters"),
    "jq": localized("filters JSON: jq .spec"),
    "base64": localized("encodes text as Base64; base64 -d decodes it"),
    "diff": localized("compares two files"),
    "find": localized("finds files: find . -name '*.yaml'"),
    "sha256sum": localized("prints a checksum"),
    "xargs": localized("passes lines as arguments to a command"),
    "tee": localized("copies its input to both the output and a file"),
    "chmod": localized("changes file permissions"),
    "mkdir": localized("makes a directory"),
    "touch": localized("creates an empty file"),
    "rm": localized("deletes files: rm -r DIRECTORY"),
    "mv": localized("moves files"),
    "cp": localized("copies files"),
    "scp": localized("copies a file to another host: scp a.db cp-2:/tmp/"),
}
SHELL_TITLE = localized("Shell")
_SHELL = {
    "echo": localized("prints text"),
    "export": localized("sets an environment variable"),
    "alias": localized("defines a shortcut: alias k=kubectl"),
    "env": localized("shows the environment variables"),
    "sleep": localized("waits in virtual time"),
    "seq": localized("prints numbers: seq 1 5"),
    "printf": localized("prints formatted text"),
    "test": localized("checks a file or compares strings"),
    "timeout": localized("runs a command with a time limit: timeout 5 CMD"),
    "watch": localized("repeats a command: watch -n 1 kubectl get pods"),
    "bash": localized("runs a script: bash FILE, bash -c '…'"),
    "history": localized("shows the command history"),
    "clear": localized("clears the screen"),
    "exit": localized("returns from ssh"),
    "true": localized("always succeeds"),
    "false": localized("always fails"),
    "help": localized("shows this list"),
}
_GROUPS = (
    (localized("Cluster"), _CLUSTER), (localized("This host"), _HOST),
    (localized("Files and text"), _FILES), (SHELL_TITLE, _SHELL),
)
LISTED = tuple(name for _, summaries in _GROUPS for name in summaries)
_TRAILER = localized(
    "You can use |, &&, ||, ;, >, >>, <, <<EOF, $(…), for, while and if. Tab completes, Ctrl-C interrupts, Ctrl-R "
    "searches the history.\nCommands run on the cluster as it is now. While the clock is paused, commands wait.",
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
