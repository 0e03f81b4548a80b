"""No client or tool of a machine accepts a flag and ignores it: each reads all that it declares, and refuses others."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

import pytest
from terminal_client import TerminalClient, fresh

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation
from orrery.terminal.etcdctl import backup, command, txns
from orrery.terminal.etcdctl.etcdutl import RESTORE, SYNTAX
from orrery.terminal.kubectl.flags import GLOBAL, Flags
from orrery.terminal.kubectl.registry import VERBS
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.tools import containers, docker, kubeadm, logs, openssl, systemctl
from orrery.userland.options import OptionSyntax, ParsedOptions

CONFIG = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: [{name: worker-1}, {name: moby, runtime: docker}]
"""
FILES = """
RELEASES=https://github.com/kubernetes-sigs/metrics-server/releases
kubectl create deployment web --image=nginx:1.27 --port=80
kubectl run p --image=nginx:1.27 -l app=p
kubectl wait --for=condition=Ready pod/p
kubectl create cm c -o yaml --dry-run=client > c.yaml
kubectl create role r --verb=get --resource=pods -o yaml --dry-run=client > role.yaml
kubectl create rolebinding b --role=r --user=u -o yaml --dry-run=client >> binding.yaml
kubectl get pod p -o yaml > p.yaml
echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: d}},' > d.yaml
echo ' template: {metadata: {labels: {a: d}}, spec: {containers: [{name: d, image: nginx}]}}}}' >> d.yaml
kubectl create -f d.yaml
"""
KUBECTL = """
create -f c.yaml; create --raw /x -f c.yaml; create cm a; create deploy a --image=a --dry-run=client
create clusterrole a --verb=get --resource=pods; create clusterrolebinding a --clusterrole=a
create role a --verb=get --resource=pods; create rolebinding a --role=a; create ns a; create sa a
create cronjob a --image=a --schedule=@daily; create job a --image=a --dry-run=client; create quota a --dry-run=client
create ingress a --default-backend=a:80; create pdb a --selector=a=b --min-available=1; create pc a
create secret generic a; create secret tls b --cert=c.yaml --key=c.yaml
create secret docker-registry c --docker-username=a --docker-password=b
create svc clusterip a --tcp=80; create svc nodeport b --tcp=80; create svc loadbalancer c --tcp=80
create svc externalname d --external-name=a; create token a --bound-object-kind=Pod --bound-object-name=p
expose deploy web; expose -f p.yaml; run q --image=busybox -i --attach --rm --restart=Never -- true < c.yaml
run q --image=a --dry-run=client; explain pod.spec.hostname; get pods; get -f c.yaml -o yaml; describe -f c.yaml
describe cm a; delete cm a; delete -f c.yaml --dry-run=client; top node; top pod; version; events
api-resources --namespaced --api-group=; create token default; debug p --image=a --copy-to=s --share-processes
scale deploy web --replicas=1; scale -f c.yaml --replicas=1; autoscale deploy web --max=2; autoscale -f c.yaml --max=2
rollout status deploy/web; rollout history deploy/web; rollout undo deploy/web; rollout pause deploy/web
rollout resume deploy/web; rollout restart deploy/web; rollout status deploy/web
rollout status -f c.yaml; rollout history -f c.yaml; rollout undo -f c.yaml; rollout pause -f c.yaml
rollout resume -f c.yaml; rollout restart -f c.yaml
set env -f p.yaml A=b --dry-run=client; set image -f p.yaml p=a --dry-run=client; set selector -f p.yaml a=b
set resources -f p.yaml --limits=cpu=1; set sa -f p.yaml a
certificate approve -f c.yaml; certificate deny -f c.yaml; certificate deny b; certificate deny b
cordon worker-1; uncordon worker-1; taint node worker-1 a=b:PreferNoSchedule; logs p; exec p -- true < c.yaml
exec -it p -- true < c.yaml; auth can-i get pods; auth can-i --list; auth whoami; auth reconcile -f role.yaml
auth reconcile -f binding.yaml; debug -f p.yaml --image=busybox --copy-to=r -- true; diff -f c.yaml; apply -f c.yaml
apply -f immutable.yaml; apply -f changed.yaml; patch -f c.yaml --patch-file=c.yaml; replace -f c.yaml --force
wait -f c.yaml --for=create; wait cm c --for=create; label -f c.yaml a=b; label cm c b=c; annotate -f c.yaml a=b
annotate cm c b=c; config view; config get-contexts; config set-context a; config set-cluster a
config set-credentials a; set env pod p A=b; set image pod p p=a --dry-run=client; set selector pod p a=b
set resources pod p --limits=cpu=1; set sa pod p a; get cm none; logs p --tail=1
logs deploy/web; kustomize; cp c.yaml p:/tmp; cluster-info dump > /dev/null; apply view-last-applied -f c.yaml
apply view-last-applied cm c; set subject -f binding.yaml --user=a; set subject rolebinding a --user=a
config set-cluster a --certificate-authority=a; config set-credentials a --client-key=a --username=a --password=a
port-forward p 70000; port-forward p 22:80; proxy --port=22; scale deploy web --replicas=2
"""
MORE = """
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: i}, immutable: true, data: {a: x}}' > immutable.yaml
sed 's/a: x/a: z/' immutable.yaml > changed.yaml
openssl genrsa -out a.key; openssl genpkey -algorithm EC; openssl ecparam -genkey; openssl rand -hex 1
openssl req -new -key a.key -subj /CN=a -out a.csr; openssl req -in a.csr
openssl req -x509 -keyout b.key -subj /CN=b -out b.crt; openssl x509 -in b.crt
openssl x509 -req -in a.csr -CA b.crt -CAkey b.key; openssl verify -CAfile b.crt b.crt; openssl pkey -in a.key -pubout
echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a}," > csr.yaml
echo " spec: {request: $(base64 -w0 a.csr), signerName: a.io/b, usages: [client auth]}}" >> csr.yaml
kubectl create -f csr.yaml; kubectl certificate approve a; kubectl certificate approve a
sed 's/name: a/name: b/' csr.yaml | kubectl create -f -
kubectl apply -f $RELEASES/latest/download/components.yaml
etcdctl put a 1; etcdctl get a; etcdctl del a; etcdctl compaction 1; timeout 1 etcdctl watch a; etcdctl defrag
printf '\\nput a 1\\nget b\\ndel c\\n' | etcdctl txn; etcdctl endpoint health; etcdctl endpoint status
etcdctl endpoint hashkv; etcdctl member list; etcdctl member add a --peer-urls=x; etcdctl member update 1
timeout 1 etcdctl lock a; etcdctl elect a; timeout 1 etcdctl make-mirror cp-1:1 --prefix=a
etcdctl user add a < c.yaml; etcdctl user passwd a < c.yaml; etcdctl user get a; etcdctl role grant-permission a read a
etcdctl role revoke-permission a a; etcdctl lease timetolive 1; etcdctl lease keep-alive 1
etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt version; etcdctl --cacert=b.crt --command-timeout=1s get a
etcdctl snapshot save s.db; etcdctl snapshot restore s.db; etcdutl snapshot status s.db
etcdutl snapshot restore s.db --data-dir=d; timeout 1 etcd-backup run; etcd-backup list; etcd-backup build a
kubeadm token create; journalctl -u none; journalctl -n 1; systemctl status kubelet
systemctl enable kubelet; systemctl is-active kubelet; systemctl show kubelet; systemctl list-units
ssh worker-1 'crictl ps; crictl pods; crictl images; crictl inspect a; crictl info; crictl stop none'
c=$(crictl ps -q --name etcd); crictl logs $c > /dev/null; crictl rm $c
ssh moby 'docker ps; docker images; docker inspect $(docker ps -q); for c in $(docker ps -q); do docker logs $c; done'
timeout 1 kubectl attach p -it < c.yaml; sleep 45
"""
LAST = "kubectl drain -l kubernetes.io/os=linux --force --delete-emptydir-data --ignore-daemonsets --timeout=1s"
ALWAYS_FAIL = ("edit",)


def all_verbs(verbs: Sequence[Verb] = VERBS) -> Iterator[Verb]:
    for verb in verbs:
        yield from (verb, *all_verbs(verb.verbs))


class Reading:
    """Notes which flags each command asks for."""

    def __init__(self, patch: pytest.MonkeyPatch) -> None:
        self.by_verb: dict[str, set[str]] = defaultdict(set)
        self.by_syntax: dict[tuple[str, ...], set[str]] = defaultdict(set)
        start, read = Kubectl.__init__, OptionSyntax.read
        places: dict[int, tuple[object, set[str]]] = {}  # by the id of Flags or ParsedOptions, which it keeps alive

        def started(kubectl: Kubectl, *arguments: Any) -> None:
            start(kubectl, *arguments)
            places[id(kubectl.flags)] = (kubectl.flags, self.by_verb[kubectl.verb.name])

        def has_read(syntax: OptionSyntax, words: Sequence[str]) -> ParsedOptions:
            given = read(syntax, words)
            places[id(given)] = (given, self.by_syntax[tuple(syntax.names)])
            return given

        def noting(method: Any) -> Any:
            def ask(owner: object, name: str, *more: object) -> Any:
                places.get(id(owner), (None, self.by_verb[""]))[1].add(name)
                return method(owner, name, *more)

            return ask

        patch.setattr(Kubectl, "__init__", started)
        patch.setattr(OptionSyntax, "read", has_read)
        patch.setattr(Flags, "__getitem__", noting(Flags.__getitem__))
        for name in ("__contains__", "last", "all"):
            patch.setattr(ParsedOptions, name, noting(getattr(ParsedOptions, name)))


@pytest.mark.integration
def test_every_command_reads_each_flag_that_it_declares(monkeypatch: pytest.MonkeyPatch) -> None:
    """A new flag or command fails here until a line above makes the command read it."""
    terminal = TerminalClient(Simulation(7, parse(CONFIG)))
    reading = Reading(monkeypatch)
    lines = [f"kubectl {part.strip()}" for line in KUBECTL.strip().splitlines() for part in line.split(";")]
    for line in (*(FILES + MORE).splitlines(), *lines, LAST):
        terminal.run(line, limit_s=120)

    unread = {
        verb.name: [f.name for f in verb.flags if not (f.harmless or f.fixed or f.name in reading.by_verb[verb.name])]
        for verb in all_verbs() if verb.name not in ALWAYS_FAIL
    }
    unread["kubectl"] = [flag.name for flag in GLOBAL if not (flag.harmless or flag.name in reading.by_verb[""])]
    shared = command.syntax_of("").names
    tables = {
        "etcdctl": {name: command.syntax_of(name) for name in command.COMMANDS}, "txn": txns.OPERATIONS,
        "etcdutl": {"status": SYNTAX, "restore": RESTORE}, "etcd-backup": backup.VERBS, "docker": docker.VERBS,
        "crictl": {"": containers.GLOBAL, **containers.VERBS}, "openssl": openssl.VERBS,
        "kubeadm": {name: syntax for name, syntax in kubeadm.VERBS.items() if name.startswith("token")},
        "": {"journalctl": logs.JOURNALCTL, "systemctl": systemctl.SYSTEMCTL},
    }
    for tool, table in tables.items():
        for name, syntax in table.items():
            own = syntax.names[len(shared):] if tool == "etcdctl" and name != "get" else syntax.names
            unread[f"{tool} {name}"] = [flag for flag in own if flag not in reading.by_syntax[tuple(syntax.names)]]
    assert "; ".join(f"{name}: {flags}" for name, flags in unread.items() if flags) == ""


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    client = fresh()
    client.run("kubectl create deployment web --image=nginx:1.27 --port=80 -r 2; kubectl rollout status deploy/web")
    return client


@pytest.mark.parametrize(("line", "said"), [
    ("kubectl apply --prune -f x", "error: flag --prune is not simulated"),
    ("kubectl delete pod x -i", "error: flag -i is not simulated"),
    ("kubectl get pods --server-print=false", "error: flag --server-print=false is not simulated"),
    ("kubectl plugin list", "kubectl plugin is not simulated"),
    ("kubectl get pods -o jsonpath-file=x", "jsonpath-file is not simulated"),
    ("kubectl get pods --prune", "error: unknown flag: --prune\nSee 'kubectl get --help' for usage."),
    ("kubectl get pods -Az", "unknown shorthand flag: 'z' in -z"),
    ("kubectl get pods -n", "flag needs an argument: 'n' in -n"),
    ("kubectl cordon worker-1 -o yaml", "unknown shorthand flag: 'o' in -o"),
    ("kubectl replace -f x more", "Unexpected args: [more]"),
    ("etcdctl put a b --prefix", "Error: unknown flag: --prefix"),
    ("etcdctl watch a --interactive", "Error: flag --interactive is not simulated"),
    ("etcdctl watch a -- echo", "is not simulated"),
    ("etcdctl member list -w json --hex", "is not simulated"),
    ("etcdctl check perf", "is not simulated"),
    ("etcdctl e", 'unknown command "e"'),
    ("etcdutl snapshot restore a --wal-dir=b", "flag --wal-dir is not simulated"),
    ("journalctl _PID=1", "not simulated"),
    ("systemctl frob", "not simulated"),
    ("systemctl restart", "not simulated"),
    ("kubeadm certs renew all --dry-run", "not simulated"),
    ("openssl x509 -in /etc/kubernetes/pki/ca.crt -modulus", "option -modulus is unknown or not simulated"),
    ("ssh worker-1 crictl ps -o json", "not simulated"),
])
def test_what_would_be_ignored_is_refused(terminal: TerminalClient, line: str, said: str) -> None:
    printed = terminal.run(f"{line} || echo FAILED")
    assert said in printed and printed.endswith("FAILED\n")


@pytest.mark.parametrize(("line", "printed"), [
    ("kubectl get deploy web -o jsonpath='{.spec.template.spec.containers[].image}'", "nginx:1.27"),
    ("kubectl -o name get deploy; kubectl rollout -n default status deploy/web -w=false | wc -l",
     "deployment.apps/web\n1\n"),
    ("kubectl set image deploy/web nginx=b --dry-run=client -o jsonpath='{..image}'", "b"),
    ("kubectl expose deploy web --target-port=81 --dry-run=client -o jsonpath='{..targetPort}'", "81"),
    ("kubectl config set-context other >/dev/null; kubectl config view --minify | grep -c other", "0\n"),
    ("kubectl get deploy web -o yaml | kubectl get -f - -l app=other 2>&1 | grep -c web", "0\n"),
    ("kubectl label deploy web a=b --resource-version=1 2>&1 | grep -c Conflict", "1\n"),
    ("timeout 2 kubectl logs -f -l app=web --prefix --tail=1 >log; wc -l <log", "2\n"),
    ("kubectl get deploy -w --request-timeout=2s -o name", "deployment.apps/web\n"),
    ("etcdctl compact 5", "compacted revision 5\n"),
    ("etcdctl put ab 1; etcdctl get a --prefix=false", "OK\n"),
    ("journalctl -b -g '^Started kubelet|nothing' -n -o cat | wc -l", "1\n"),
    ("ssh worker-1 crictl ps -q --namespace nowhere", ""),
])
def test_a_flag_has_its_effect(terminal: TerminalClient, line: str, printed: str) -> None:
    assert terminal.run(line) == printed


def test_apply_with_force_replaces_what_cannot_be_patched(terminal: TerminalClient) -> None:
    line = "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: i}, immutable: true, data: {a: %s}}' | kubectl "
    terminal.run(line % "x" + "apply -f -")
    assert "immutable" in terminal.run(line % "z" + "apply -f -")
    assert terminal.run(line % "z" + "apply -f - --force -o jsonpath={.data.a}") == "z"


def test_the_journal_says_that_it_has_lost_lines(terminal: TerminalClient, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "Older entries" not in terminal.run("journalctl -u kubelet")
    monkeypatch.setattr(logs, "MAX_LINES", 1)
    assert "Older entries" in terminal.run("journalctl -u kubelet")
    assert "Older entries" not in terminal.run("journalctl -n 1")


def test_etcdctl_acts_as_its_user_and_a_forbidden_watch_ends(terminal: TerminalClient) -> None:
    terminal.run("etcdctl user add root:a; etcdctl user add ann:b; etcdctl role add root")
    assert "Enabled" in terminal.run("etcdctl user grant-role root root; etcdctl --user root:a auth enable")
    assert terminal.run("etcdctl --user ann:b watch a; echo $?") == (
        "watch was canceled (rpc error: code = PermissionDenied desc = etcdserver: permission denied)\n"
        "Error: watch is canceled by the server\n5\n"
    )
    assert "authentication failed" in terminal.run("etcdctl --user root:wrong auth disable")
    assert terminal.run("ETCDCTL_USER=root:a etcdctl auth disable") == "Authentication Disabled\n"
