"""What conditions see of requests, logs, files, rights and objects, on one cluster."""

import pytest

from orrery.machinery.cel import CelError
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.performing import Performer
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.expressions.variables import SCHEMAS
from orrery.teaching.lessons.format import LessonAction
from orrery.teaching.lessons.observations import _VARIABLES

ROBOT = "system:serviceaccount:default:robot"
INGRESS = "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy.yaml"


@pytest.fixture(scope="module")
def lab():
    return Performer(Simulation(1, cluster_of("small")), {})


def do(lab, *lines, until="true"):
    actions = [*(LessonAction(run=line, within="30s") for line in lines), LessonAction(wait=until, within="1m")]
    list(lab.perform(actions, "test"))
    return lab.observer.value


def test_an_answer_is_that_of_the_pod_behind_service_and_ingress(lab):
    loop = "--image=busybox -- sh -c 'while true; do wget -T 1 -qO /dev/null {}; sleep 1; done'"
    value = do(
        lab, f"kubectl apply -f {INGRESS}", "kubectl run web --image=nginx:1.27 --port=80 --expose",
        "kubectl create ingress web --rule='/*=web:80'", f"kubectl run near {loop.format('web')}",
        f"kubectl run far {loop.format('ingress-nginx-controller.ingress-nginx')}",
        until="traffic.near.working && traffic.far.working",
    )
    for client, queries in (("near", 2), ("far", 4)):
        seen = value(f"traffic.{client}")
        assert (seen["server"], seen["image"], seen["dnsQueries"]) == ("web", "nginx:1.27", queries)
        assert "Welcome to nginx" in seen["text"]
    do(lab, "kubectl delete pod web", until="traffic.near.blocked && traffic.far.blocked")
    assert value("[traffic.near.server, traffic.far.server]") == ["", "ingress-nginx"]


def test_logs_and_files_of_an_app(lab):
    value = do(
        lab, "kubectl run writer --image=busybox -- sh -c 'seq 30; echo kept > /tmp/a; sleep 999'",
        until="apps.writer.ready == 1",
    )
    assert value("logs.writer") == [str(number) for number in range(11, 31)]
    assert value("[files.writer['/tmp/a'], files.writer['/tmp/b'], files.nobody['/tmp/a']]") == ["kept\n", "", ""]
    assert value("logs.nobody") == []


def test_rights_follow_roles_and_bindings(lab):
    before = lab.observer.value(f"rights['{ROBOT}']")
    value = do(
        lab, "kubectl create role one --verb=get --resource=deployments.apps/scale --resource-name=web",
        "kubectl create rolebinding one --role=one --serviceaccount=default:robot",
    )
    right = "get deployments.apps/scale default web"
    assert value(f"rights['{ROBOT}']") == [*before, right]
    assert value(f"can['{ROBOT}']['{right}']")
    for other in (right.removesuffix(" web"), right.replace("default", "shop"), right.replace("/scale", "")):
        assert not value(f"can['{ROBOT}']['{other}']")
    with pytest.raises(CelError, match="is not a request"):
        value("can.jane.get")


def test_an_object_stays_original_until_it_is_deleted(lab):
    do(lab, "kubectl create configmap a --from-literal=k=old")
    lab.observer.begin_step()
    value = do(lab, """kubectl patch configmap a -p '{"data":{"k":"new"}}'""")
    assert value("[original['configmaps/a'], initial['configmaps/a'].data.k]") == [True, "old"]
    do(lab, "kubectl delete configmap a; kubectl create configmap a")
    assert value("['configmaps/a' in objects, original['configmaps/a'], original['pods/none']]") == [True, False, False]


def test_set_env_replaces_values_by_references_and_back(lab):
    listed = "kubectl set env deployment/db --list"
    value = do(
        lab, "kubectl create secret generic login --from-literal=pass.word=a --from-literal=user=b",
        "kubectl create deployment db --image=db --replicas=0; kubectl set env deployment/db DB_PASS_WORD=plain",
        "kubectl set env deployment/db --from=secret/login --keys=pass.word --prefix=DB_", listed,
    )
    assert value("last.output").splitlines()[1:] == ["# DB_PASS_WORD from secret login, key pass.word"]
    do(lab, "kubectl set env deployment/db DB_PASS_WORD=again", listed)
    assert value("last.output").splitlines()[1:] == ["DB_PASS_WORD=again"]


def test_gained_has_the_new_rights_of_every_subject(lab):
    lab.observer.begin_step()
    value = do(
        lab, "kubectl create role gain -n kube-public --verb=get --resource=secrets",
        "kubectl create rolebinding gain -n kube-public --role=gain --serviceaccount=shop:a --group=staff",
        "kubectl create clusterrolebinding again --clusterrole=cluster-admin --group=system:masters",
    )
    assert value("gained") == {who: ["get secrets kube-public"] for who in ("staff", "system:serviceaccount:shop:a")}


def test_ingress_and_egress_list_what_policies_allow(lab):
    peers = "[{podSelector: {matchLabels: {a: b}}}, {namespaceSelector: {}}]"
    spec = f"{{podSelector: {{matchLabels: {{run: shut}}}}, ingress: [{{from: {peers}, ports: [{{port: 80}}]}}]}}"
    policy = f"{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: a}}, spec: {spec}}}"
    value = do(lab, "kubectl run shut --image=nginx:1.27", f"echo '{policy}' | kubectl create -f -")
    assert value("ingress.shut") == [
        {"namespace": "default", "labels": {"a": "b"}, "port": "80"}, {"namespace": "*", "labels": {}, "port": "80"},
    ]
    assert value("egress.shut") == [{"namespace": "*", "labels": {}, "port": "*"}]


def test_each_variable_has_the_schema_that_the_check_assumes(lab):
    assert SCHEMAS.keys() == _VARIABLES.keys() - {"saved"}
    for name, schema in SCHEMAS.items():
        value = lab.observer.value(f"[{name}, apps.web, traffic.web][0]")
        inner = schema.get("additionalProperties", schema)
        for each in (value.values() if inner is not schema else [value]) if "properties" in inner else ():
            assert each.keys() == inner["properties"].keys(), name
