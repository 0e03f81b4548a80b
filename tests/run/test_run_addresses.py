"""A client that names a Service is judged by the address that it names: its port, its Pod, or its alias."""

import json

import pytest
from watched_cluster import watched

from orrery.run.facts.traffic.named_services import addresses_in

ASKS = "while true; do wget -q -T 2 -O /dev/null $URL && echo OK; sleep 2; done"
DENY = {
    "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
    "spec": {"podSelector": {"matchLabels": {"app": "web"}}, "policyTypes": ["Ingress"]},
}


def workload(name, container, kind="Deployment", replicas=1, **pod):
    pod = {"terminationGracePeriodSeconds": 1, "containers": [{"name": "main", **container}], **pod}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    spec |= {"serviceName": name} if kind == "StatefulSet" else {}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def service(name="web", **spec):
    spec = {"selector": {"app": name}, "ports": [{"port": 80}], **spec}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def client(url, script=ASKS, **pod):
    container = {"image": "busybox:1.36", "command": ["sh", "-c", script], "env": [{"name": "URL", "value": url}]}
    return workload("client", container, **pod)


def started(*servers, asking):
    cluster = watched()
    for documents in (servers, [asking]):
        cluster.apply("\n---\n".join(map(json.dumps, documents)))
    cluster.wait(10)
    return cluster


def succeeds(cluster):
    return cluster.run("kubectl logs deployment/client --tail=1") == "OK\n"


WEB = workload("web", {"image": "nginx:1.27"})
STATEFUL = workload("web", {"image": "nginx:1.27"}, "StatefulSet", 2), service(clusterIP="None")
TWO_PORTS = [{"name": "http", "port": 80}, {"name": "admin", "port": 9090}]


@pytest.mark.parametrize(("text", "port"), [
    ("URL=http://web/items", 80), ("URL=https://web", 443), ("URL=http://web:8080", 8080), ("ADDR=web:7070", 7070),
    ("URL=http://web:$(PORT)", 0), ("URL=redis://web", 0), ("DB_HOST=web", 0),
    ("URL=postgres://web:123456@web/items", 0), ("URL=postgres://web:1234@web:5432", 5432),
])
def test_the_port_of_an_address(text, port):
    assert max(each.port for each in addresses_in(text) if each.host == "web") == port


@pytest.mark.integration
@pytest.mark.parametrize(("spec", "url", "cause"), [
    ({}, "http://web:8080", "the Service web has no port 8080"),
    ({"ports": [{"port": 80, "protocol": "UDP"}]}, "http://web", "the Service web has no port 80/TCP"),
    ({"ports": TWO_PORTS}, "http://web:9090", "no web Pod listens on port 9090"),
    (
        {"clusterIP": "None", "ports": [{"port": 8080, "targetPort": 80}]}, "http://web:8080",
        "no web Pod listens on port 8080",
    ),
])
def test_a_wrong_port_is_an_outage_and_its_requests_are_counted(spec, url, cause):
    cluster = started(WEB, service(**spec), asking=client(url))
    assert not succeeds(cluster) and cluster.states() == {"web": "down"}
    assert cluster.closing_line() == f"web is down: {cause}."
    assert cluster.downtimes("web")[-1].failed >= 3


@pytest.mark.integration
@pytest.mark.parametrize(("spec", "port"), [
    ({"ports": [{"port": 8080, "targetPort": 80}]}, 8080), ({"clusterIP": "None", "ports": [{"port": 1234}]}, 80),
])
def test_a_port_that_only_stands_in_a_text_raises_no_alarm(spec, port):
    cluster = started(WEB, service(**spec), asking=client("http://web", ASKS.replace("$URL", f"$URL:{port}")))
    assert succeeds(cluster) and cluster.states() == {"web": "up"} and cluster.closing_line() == ""


@pytest.mark.integration
def test_requests_that_a_client_gives_up_are_counted():
    image = {"apiVersion": "orrery.dev/v1", "kind": "Image", "metadata": {"name": "my/slow"}}
    image["spec"] = {"ports": [80], "latency": "10s"}
    cluster = started(image, workload("web", {"image": "my/slow:1"}), service(), asking=client("http://web"))
    assert not succeeds(cluster) and cluster.states() == {"web": "partly"}
    assert cluster.closing_line().endswith("requests to web have failed. Orrery does not know why.")


@pytest.mark.integration
def test_a_port_that_nobody_asks_for_is_no_outage():
    cluster = started(WEB, service(ports=TWO_PORTS), asking=client("http://web"))
    assert succeeds(cluster) and cluster.states() == {"web": "up"}
    assert cluster.why("object:object/services/default/web")[0] == "What is wrong with web?"


@pytest.mark.integration
def test_a_client_of_an_alias_is_a_client_of_its_service():
    alias = service("old", type="ExternalName", externalName="web.default.svc.cluster.local", selector=None)
    cluster = started(WEB, service(), alias, asking=client("http://old"))
    assert succeeds(cluster) and cluster.states() == {"web": "up"}
    cluster.apply(json.dumps(DENY))
    assert not succeeds(cluster) and "the NetworkPolicy deny blocks" in cluster.closing_line()


@pytest.mark.integration
def test_a_client_of_one_pod_depends_on_that_pod():
    cluster = started(*STATEFUL, asking=client("http://web-1.web", nodeName="cp-1"))
    assert succeeds(cluster) and cluster.states() == {"web": "up"}
    node = cluster.node_of("web-1")
    for seconds in (10, 60):  # before and after its name is gone
        cluster.fault("crash-host", seconds, host=node)
        assert not succeeds(cluster)
        assert cluster.closing_line().startswith(
        f"web is down: {node} is off, and clients connect directly to the web Pod there."
    )
    cluster.fault("heal-all", 30)
    assert succeeds(cluster) and cluster.states() == {"web": "up"}
    cluster.run("kubectl scale statefulset web --replicas=1; sleep 10")
    assert cluster.closing_line().startswith("web is down: a client asks for the Pod web-1, which does not exist.")


@pytest.mark.integration
def test_a_client_that_reads_the_address_from_its_variable_needs_no_dns():
    cluster = started(WEB, service(), asking=client("", ASKS.replace("$URL", "http://$WEB_SERVICE_HOST")))
    cluster.run("kubectl -n kube-system scale deployment coredns --replicas=0; sleep 20")
    assert succeeds(cluster) and cluster.states() == {"web": "up"}


@pytest.mark.integration
def test_why_names_the_edit_of_a_client_and_not_an_earlier_one_of_the_service():
    cluster = started(WEB, service(), asking=client("http://web"))
    cluster.run("kubectl annotate service web note=unrelated; sleep 5")
    cluster.run("""kubectl patch deployment client -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'""")
    cluster.wait(15)
    story = "\n".join(cluster.why("object:object/services/default/web"))
    assert "does not use the cluster DNS" in story
    assert "kubectl patch deployment client" in story and "annotate" not in story


@pytest.mark.integration
def test_a_client_keeps_the_address_in_its_variable_until_it_restarts():
    cluster = started(WEB, service(), asking=client("", ASKS.replace("$URL", "http://$WEB_SERVICE_HOST")))
    cluster.run("kubectl delete service web; sleep 8")
    assert not succeeds(cluster) and cluster.closing_line() == "web is down: the Service web does not exist."
    cluster.apply(json.dumps(service()))
    assert not succeeds(cluster) and "a client has a stale address in WEB_SERVICE_HOST" in cluster.closing_line()
    cluster.run("kubectl delete pod -l app=client; sleep 15")
    assert succeeds(cluster) and cluster.states() == {"web": "up"}


@pytest.mark.integration
def test_variables_from_a_config_map_count_as_they_were_when_the_client_started():
    asking = client("", ASKS.replace("$URL", "$WEB_HOST:$WEB_PORT"), enableServiceLinks=False)
    asking["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "where"}}]
    where = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "where"}}
    right, wrong = ({**where, "data": {"WEB_HOST": "web", "WEB_PORT": port}} for port in ("80", "9090"))
    cluster = started(WEB, service(ports=TWO_PORTS), right, asking=asking)
    cluster.apply(json.dumps(wrong))
    assert succeeds(cluster) and cluster.states() == {"web": "up"}
    cluster.run("kubectl delete pod -l app=client; sleep 15")
    cluster.apply(json.dumps(right))
    assert not succeeds(cluster) and cluster.closing_line() == "web is down: no web Pod listens on port 9090."
    cluster.apply(json.dumps(wrong))
    cluster.run("kubectl set env deployment/client WEB_PORT=80; sleep 15")
    assert succeeds(cluster) and cluster.states() == {"web": "up"}


@pytest.mark.integration
@pytest.mark.parametrize(("command", "missing"), [
    ("kubectl delete service old", "old"),
    ("""kubectl patch service old -p '{"spec":{"externalName":"typo.default.svc.cluster.local"}}'""", "typo"),
])
def test_a_broken_alias_shows_without_traffic(command, missing):
    image = {"apiVersion": "orrery.dev/v1", "kind": "Image", "metadata": {"name": "my/front"}}
    image["spec"] = {"ports": [80], "calls": ["old"]}
    alias = service("old", type="ExternalName", externalName="web.default.svc.cluster.local", selector=None)
    cluster = started(image, WEB, service(), alias, service("front"), asking=workload("front", {"image": "my/front:1"}))
    assert cluster.states() == {"web": "up", "front": "up"}
    cluster.run(f"{command}; sleep 5")
    assert cluster.closing_line() == f"{missing} and front are down: the Service {missing} does not exist."


@pytest.mark.integration
def test_a_short_outage_is_not_given_the_duration_of_a_long_one_beside_it():
    cluster = started(WEB, service(), service("other"), asking=workload("other", {"image": "nginx:1.27"}))
    for name, replicas in (("web", 0), ("other", 0), ("other", 1), ("web", 1)):
        cluster.run(f"kubectl scale deployment {name} --replicas={replicas}; sleep 10")
    assert cluster.closing_line().startswith("web was down for 3") and "other" not in cluster.closing_line()
