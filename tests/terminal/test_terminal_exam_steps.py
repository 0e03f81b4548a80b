"""What candidates for the CKA type: kustomize, kubeconfigs, certificates, copies and forwarded ports."""

from __future__ import annotations

import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

CONFIG = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}"
CA = "/etc/kubernetes/pki/ca"
START = rf"""
k run web --image=nginx --port=80 --expose; mkdir base prod
k create deploy d --image=nginx --dry-run=client -o yaml > base/d.yaml
echo '{{resources: [d.yaml], configMapGenerator: [{{name: c, literals: [FOO=Bar]}}]}}' > base/kustomization.yaml
echo '{{resources: [../base], namePrefix: p-, images: [{{name: nginx, newTag: "1.27"}}],' > prod/kustomization.yaml
echo ' labels: [{{pairs: {{a: b}}, includeSelectors: true}}], replicas: [{{name: d, count: 0}}],' >> prod/kust*
echo ' patches: [{{path: p.yaml, target: {{kind: Deployment}}}}]}}' >> prod/kust*
echo '[{{op: add, path: /spec/template/spec/volumes, value: [{{name: v, configMap: {{name: c}}}}]}}]' > prod/p.yaml
openssl genrsa -out a.key; printf '\n\n\ndev\n\njo\n\n\n\n' | openssl req -new -key a.key -out a.csr
openssl x509 -req -in a.csr -CA {CA}.crt -CAkey {CA}.key -out a.crt
openssl req -x509 -keyout b.key -subj /CN=b -out b.crt; k wait --for=condition=Ready pod/web
"""
OWN = "k config --kubeconfig=own"


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    client = TerminalClient(Simulation(7, parse(CONFIG)), page=True)
    for line in START.strip().splitlines():
        client.run(line, limit_s=60)
    return client


@pytest.mark.parametrize(("line", "end"), [
    ("k apply -k prod >/dev/null; k get deploy p-d -o jsonpath='{..image} {..configMap.name} {..matchLabels.a}'",
     "nginx:1.27 p-c-42cfbf598f b"),
    ("mkdir x; echo 'components: [a]' > x/kustomization.yaml; k kustomize x 2>&1 | grep -c 'not simulated'", "1"),
    ("mkdir y; echo 'resources: [.]' > y/kustomization.yaml; k kustomize y 2>&1 | grep -c cycle", "1"),
    ("k cp base web:/tmp/x; k cp web:/tmp/x back; diff -r base back && ls back | wc -l", "2"),
    ("k cluster-info dump | grep -m1 -o 'cluster-cidr=[0-9./]*' | cat", "cluster-cidr=10.244.0.0/16"),
    ("k label pod web c=d --record; k get pod web -o jsonpath='{..annotations.*}'", "label pod web c=d --record=true"),
    ("k expose pod web --name=b --selector=x=y -o jsonpath={..selector.x}", "y"),
    ("k create rolebinding r --role=r --user=a; k set subject rolebinding r --user=b -o jsonpath={..subjects[*].name}",
     "a b"),
    (f"openssl verify -CAfile {CA}.crt a.crt; openssl x509 --noout --subject --in a.crt", "OK\nsubject=O=dev, CN=jo"),
    (f"openssl verify -CAfile {CA}.crt b.crt", "verification failed"),
    ("k auth whoami --client-certificate=a.crt --client-key=a.key -o jsonpath={..username}", "jo"),
    ("k get pods --client-certificate=a.crt --client-key=b.key", "private key does not match public key"),
    ("k get pods --certificate-authority=b.crt", "certificate signed by unknown authority"),
    (f"{OWN} set-context c --user=u --cluster=kubernetes; {OWN} set-credentials u --client-key=no; {OWN} use c; "
     f"{OWN} rename-context c d; {OWN} current-context; k --kubeconfig=own get pods",
     "\nd\nerror: unable to read client-key /root/no due to open /root/no: no such file or directory"),
    ("(export KUBECONFIG=two:~/.kube/config; touch two; k config set-context n --user=kubernetes-admin "
     "--cluster=kubernetes; k --context=n get pod web -o name); grep -c 'name: ' two", "pod/web\n1"),
    ("k config --kubeconfig=demo set-cluster a --server=https://a --certificate-authority=no", 'Cluster "a" set.'),
    ("echo 'users: [a]' > bad; k config view --kubeconfig=bad", "each with a name and a user"),
    ("k port-forward svc/web 8080:80 & sleep 1; curl -s localhost:8080 | grep -c '<title>Welcome'; "
     "ssh worker-1 curl -s cp-1:8080; echo $?; kill $!; sleep 1; curl -s localhost:8080; echo $?", "1\n7\n7"),
    ("k port-forward web 8081:81 & sleep 1; curl -s localhost:8081; wait", "error: lost connection to pod"),
    ("k proxy & sleep 1; curl -s localhost:8001/api/v1/namespaces/default/pods/web | jq -r .kind; kill $!", "Pod"),
    ("k -n kube-system exec etcd-cp-1 -- etcd --version | grep -c 'etcd Version: 3'", "1"),
    ("echo > a.*", "a.*: ambiguous redirect"),
    ("k create cm f --from-env-file=<(echo A=b) -o jsonpath={.data.A}", "b"),
    ("k apply --dry-run=client -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/"
     "standard-install.yaml 2>&1 | grep -c -e ^customresource -e 'not simulated'", "5"),
    ("netstat -anp | grep etcd | grep ESTABLISHED | grep -c :2380", "0"),
    ("crictl inspect $(crictl ps -q --name etcd) | jq -r .info.runtimeType", "io.containerd.runc.v2"),
])
def test_a_step_ends_with_its_result(terminal: TerminalClient, line: str, end: str) -> None:
    assert terminal.run(line).rstrip()[-len(end):] == end
