"""An option that only adds diagnostics does not stop its command, which says that the extra output is missing."""

import pytest
from terminal_client import TerminalClient, fresh


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    client = fresh()
    client.run("echo a > f; mkdir empty; openssl genrsa -out a.key; kubectl create deployment web --image=nginx:1.27")
    return client


@pytest.mark.parametrize(("line", "option", "effect"), [
    ("kubectl -v=6 create configmap a", "-v", "kubectl get configmap a"),
    ("kubectl create configmap b --v 9", "-v", "kubectl get configmap b"),
    ("kubectl --vmodule loader=6 create configmap c", "--vmodule", "kubectl get configmap c"),
    ("kubectl create configmap d --profile=cpu", "--profile", "kubectl get configmap d"),
    ("etcdctl --debug put a b", "--debug", "etcdctl get a | grep b"),
    ("ETCDCTL_DEBUG=true etcdctl put c d", "--debug", "etcdctl get c | grep d"),
    ("kubeadm -v=5 token create --description=first", "-v", "kubeadm token list | grep first"),
    ("kubeadm token create --description=second --v 5", "--v", "kubeadm token list | grep second"),
    ("crictl --debug ps > listed", "--debug", "grep etcd listed"),
    ("crictl ps -v > listed", "-v", "grep etcd listed"),
    ("wget -qv --no-check-certificate -O live https://cp-1:6443/livez", "-v", "grep ok live"),
    ("ssh -vvv worker-1 touch /tmp/a", "-v", "ssh worker-1 test -f /tmp/a"),
    ("scp -v f worker-1:/tmp/f", "-v", "ssh worker-1 test -f /tmp/f"),
    ("openssl req -new -verbose -key a.key -subj /CN=a -out a.csr", "-verbose", "test -s a.csr"),
    ("chmod -v 755 f", "-v", "test -x f"),
    ("rmdir --verbose empty", "--verbose", "test ! -d empty"),
    ("gzip -kv f", "-v", "test -f f.gz"),
    ("tcpdump -vv -c 1 > packets", "-v", "test -s packets"),
    ("ip -s link > links", "-s", "grep eth0 links"),
    ("swapoff -av", "-v", "test -z \"$(swapon --show)\""),
    ("modprobe -v br_netfilter", "-v", "lsmod | grep br_netfilter"),
    ("apt-get -V update > updated", "-V", "test -s updated"),
    ("sed --debug s/a/b/ f > changed", "--debug", "grep b changed"),
    ("curl -sk --trace-time https://cp-1:6443/livez > live", "--trace-time", "grep ok live"),
    ("curl -#k https://cp-1:6443/livez > live", "-#", "grep ok live"),
    ("date --debug > today", "--debug", "test -s today"),
    ("cp --debug f copied", "--debug", "test -f copied"),
    ("sort --debug f > sorted", "--debug", "grep a sorted"),
    ("crictl --enable-tracing ps > listed", "--enable-tracing", "grep etcd listed"),
    ("kubeadm token list --log-file=log > listed", "--log-file", "test -f listed"),
    ("bash -v -c 'touch made'", "-v", "test -f made"),
])
def test_the_command_runs_and_says_once_what_is_missing(
    terminal: TerminalClient, line: str, option: str, effect: str
) -> None:
    printed = terminal.run(f"{{ {line}; }} 2> said && {effect} && echo DONE")
    assert printed.endswith("DONE\n")
    assert terminal.run("cat said").count(f": the extra output of {option} is not simulated\n") == 1


@pytest.mark.parametrize("line", [
    "kubectl get nodes -v=0", "etcdctl --debug=false get a", "kubeadm version -v 0",
    "kubeadm certs check-expiration --skip-headers",
])
def test_nothing_is_missing_while_the_option_is_off(terminal: TerminalClient, line: str) -> None:
    assert terminal.run(f"{line} > /dev/null; echo $?") == "0\n"


def test_scale_with_a_timeout_waits_for_the_replicas(terminal: TerminalClient) -> None:
    counted = "kubectl get deployment web -o jsonpath={.status.replicas}"
    assert terminal.run(f"kubectl scale deployment web --replicas=3 --timeout=20s; {counted}").endswith("scaled\n3")
    terminal.run("kubectl create quota few --hard=pods=3; sleep 2")
    assert terminal.run("kubectl scale deployment web --replicas=5 --timeout=3s; echo $?") == (
        'error: timed out waiting for "web" to be synced\n1\n'
    )


def test_a_warning_becomes_an_error_after_the_command_has_run(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl create configmap e --warnings-as-errors; echo $?") == "configmap/e created\n0\n"
    printed = terminal.run("kubectl get endpoints --warnings-as-errors; echo $?")
    assert "kubernetes" in printed and printed.endswith("error: 1 warning received\n1\n")
