"""Whether Services are up, what they need, and the stories of their outages."""

import pytest
from watched_cluster import WatchedCluster, watched

from orrery.chaos.diagnosis.applications import small_shop
from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.run.facts.traffic.named_services import addresses_in, services_at
from orrery.run.simulation import Simulation

ALL_UP = {"frontend": "up", "api": "up", "cart": "up"}
LONE = "kubectl create deployment lone --image=nginx:1.27; kubectl expose deployment lone --port=80"
SLOW_START = """kubectl patch deployment lone -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx",
"readinessProbe": {"httpGet": {"port": 80}, "initialDelaySeconds": 30, "periodSeconds": 1}}]}}}}'"""
SLOW_PROXY = """{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 2}
---
{apiVersion: kubeproxy.config.k8s.io/v1alpha1, kind: KubeProxyConfiguration, iptables: {minSyncPeriod: 10s}}"""


def seconds(downtime):
    return round((downtime.until_ns - downtime.from_ns) / SECOND)


@pytest.mark.parametrize(("text", "service"), [
    ("CART_SERVICE_ADDR=cart:7070", "shop/cart"),
    ("DB_HOST=cart", "shop/cart"),
    ("X=postgres://me:secret@cart.data/items", "data/cart"),
    ("run --peer cart-0.cart.data.svc.cluster.local", "data/cart"),
    ("PEER=cart-0.cart:2888", "shop/cart"),
    ("location / { proxy_pass http://cart/; }", "shop/cart"),
    ('{"server": "cart"}', "shop/cart"),
    ("MYSQL_DATABASE=cart", None),
    ("OTEL_SERVICE_NAME=cart", None),
    ("IMAGE=example.com/cart:12", None),
    ("URL=https://cart.example.com/cart", None),
    ("HOST=cart_2", None),
])
def test_a_service_is_named_only_as_an_address(text, service):
    found = [name for each in addresses_in(text) for name in services_at(each.host, "shop") if name.endswith("/cart")]
    assert {*found} == {service} - {None}


@pytest.mark.integration
def test_a_crash_takes_the_shop_down_without_any_traffic():
    cluster = watched(shop=True)
    assert cluster.states() == ALL_UP and cluster.closing_line() == ""
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 1, host=node)
    assert cluster.states() == {"frontend": "failing cart", "api": "failing cart", "cart": "down"}
    cluster.wait(380)
    assert cluster.states() == ALL_UP
    (down,), (failing,) = cluster.downtimes("cart"), cluster.downtimes("api")
    assert 335 < seconds(down) == seconds(failing) < 370 and down.failed == 0
    story = cluster.why(failing.id)
    assert story[:2] == ["api: down for 6 minutes", f"You turned off {node}"]
    assert any("evicted cart-" in line for line in story) and any("NotReady" in line for line in story)
    assert story[-2:] == [
        f"Service cart was down for 6 minutes: {node} lost power, and the only cart Pod ran there",
        "Service api depends on cart and failed along with it for 6 minutes",
    ]


@pytest.mark.integration
def test_visitors_fail_while_the_cart_is_gone_and_are_counted():
    cluster = watched(shop=True, visitors=True)
    ask = "kubectl -n shop run probe --image=curlimages/curl --rm -qi --restart=Never -- curl -s http://frontend"
    assert "in the Pod frontend-" in cluster.run(ask)
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 20")
    assert cluster.run(ask).startswith("GET http://api: status 500\n")
    assert "GET http://frontend: status 500" in cluster.run("kubectl -n shop logs deployment/visitors")
    counts = [cluster.downtimes(name)[-1].failed for name in ALL_UP]
    assert min(counts) >= 20 and max(counts) - min(counts) <= 1
    assert cluster.closing_line() == "The shop application is down: cart is scaled to 0."
    cluster.run("kubectl -n shop delete service cart; sleep 1")
    assert cluster.states() == {"frontend": "failing cart", "api": "failing cart", "cart": "down"}
    assert "You ran kubectl -n shop delete service cart" in " ".join(cluster.why(cluster.downtimes("api")[-1].id))


@pytest.mark.integration
def test_the_visitors_do_not_crowd_out_other_events():
    cluster = watched(shop=True, visitors=True)
    counts = cluster.simulation.history.counts
    before = counts["MessageSent"] + counts["ProcessStarted"] + counts["ServiceRouted"]
    cluster.wait(20)
    assert sum(each.count for each in cluster.records("traffic") if each.service == "shop/cart") >= 20
    assert counts["MessageSent"] + counts["ProcessStarted"] + counts["ServiceRouted"] == before


@pytest.mark.integration
def test_a_drain_of_the_only_pod_is_an_outage_that_its_service_tells():
    cluster = watched()
    cluster.run(f"{LONE}; sleep 10; {' '.join(SLOW_START.splitlines())}; sleep 40", limit_s=60)
    assert cluster.downtimes("lone") == []
    node = cluster.node_of("lone")
    cluster.run(f"kubectl drain {node} --pod-selector=app=lone; sleep 45", limit_s=90)
    (down,) = cluster.downtimes("lone")
    assert 30 <= seconds(down) < 40
    line = f"Service lone was down for {seconds(down)} s: {node} was drained, and the only lone Pod ran there"
    assert line in cluster.why("object:object/services/default/lone")
    story = cluster.why(down.id)
    assert story[1].startswith("You ran kubectl drain") and story[-1] == line


@pytest.mark.integration
def test_dead_endpoints_are_listed_until_their_node_is_not_ready():
    cluster = watched()
    cluster.run(f"{LONE}; kubectl scale deployment lone --replicas=3; sleep 10")
    earlier = len(cluster.downtimes("lone"))  # without a probe, nginx gets requests before it listens
    hosts = [*cluster.simulation.kernel.hosts]
    cluster.fault("partition", 1, groups=[["worker-1"], [host for host in hosts if host != "worker-1"]])
    assert cluster.states() == {"lone": "partly"}
    cluster.wait(60)
    assert cluster.states() == {"lone": "up"} and 35 < seconds(*cluster.downtimes("lone")[earlier:]) <= 55


@pytest.mark.integration
def test_a_dead_kubelet_harms_a_service_only_when_its_node_is_not_ready():
    cluster = watched()
    cluster.run(f"{LONE}; sleep 10")
    cluster.fault("crash-process", 20, component=f"{cluster.node_of('lone')}/kubelet")
    assert cluster.states() == {"lone": "up"}
    cluster.wait(40)
    assert cluster.states() == {"lone": "down"}


@pytest.mark.integration
def test_a_wrong_target_port_is_down():
    cluster = watched()
    cluster.run(f"{LONE}; sleep 10")
    cluster.run("""kubectl patch service lone -p '{"spec": {"ports": [{"port": 80, "targetPort": 81}]}}'; sleep 1""")
    assert cluster.closing_line() == "lone is down: no lone Pod listens on port 81."
    cluster.run("""kubectl patch service lone -p '{"spec": {"ports": [{"port": 80, "targetPort": 80}]}}'; sleep 1""")
    cluster.run("""kubectl patch service lone -p '{"spec": {"ports": [{"port": 80, "targetPort": "w"}]}}'; sleep 1""")
    assert cluster.closing_line().endswith("have no port whose name and protocol match targetPort.")


@pytest.mark.integration
def test_needs_follow_config_maps_and_may_form_a_circle():
    cluster = watched()
    cluster.run(
        "kubectl create configmap peers --from-literal=PEER_URL=http://b; for name in a b; do "
        "kubectl create deployment $name --image=nginx:1.27; kubectl expose deployment $name --port=80; done; "
        "kubectl set env deployment/a --from=configmap/peers; kubectl set env deployment/b PEER_HOST=a; sleep 15"
    )
    assert {each.service: each.needs for each in cluster.records("availability") if each.needs} == {
        "default/a": ("default/b",), "default/b": ("default/a",),
    }
    cluster.run("kubectl scale deployment b --replicas=0; sleep 2")
    assert cluster.states() == {"a": "failing b", "b": "down"}
    cluster.run("""kubectl patch configmap peers -p '{"data": {"PEER_URL": ""}}'; sleep 1""")
    assert cluster.states() == {"a": "failing b", "b": "down"}, "a running Pod keeps its variables"
    cluster.run("kubectl delete pod -l app=a; sleep 10")
    assert cluster.states() == {"a": "up", "b": "down"}


@pytest.mark.integration
def test_each_role_has_standing_watches_until_its_api_server_ends():
    cluster = watched()
    roles = {each.role for each in cluster.records("watches")}
    assert roles >= {"kube-scheduler", "kube-controller-manager", "worker-1/kubelet", "worker-3/kubelet"}
    cluster.fault("crash-process", 1, component="cp-1/kube-apiserver")
    assert cluster.records("watches") == []


@pytest.mark.integration
def test_requests_that_fail_for_no_known_reason_are_reported_as_observed():
    cluster = watched()
    cluster.apply("""{apiVersion: orrery.dev/v1, kind: Image, metadata: {name: example.com/buggy},
        spec: {ports: [80], paths: {/: 503}}}""")
    cluster.run("kubectl create deployment buggy --image=example.com/buggy; kubectl expose deploy buggy --port=80")
    cluster.run("sleep 10; kubectl run visitors --image=orrery/visitors:1.0 -- http://buggy; sleep 15")
    (erring,) = cluster.downtimes("buggy")
    assert cluster.states() == {"buggy": "partly"} and erring.is_erring and erring.failed > 3
    assert cluster.closing_line() == f"{erring.failed} requests to buggy have failed. Orrery does not know why."
    assert cluster.why(erring.id)[0].startswith("buggy: requests failed for ")
    cluster.run("kubectl delete pod visitors --now; sleep 8")
    assert cluster.states() == {"buggy": "up"}


@pytest.mark.integration
def test_a_policy_is_an_outage_only_for_a_client_and_a_named_need_is_called_assumed():
    cluster = watched()
    cluster.run(f"{LONE}; kubectl run other --image=busybox:1.36 -- sleep 3600; sleep 10")
    cluster.apply("""{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
        spec: {podSelector: {matchLabels: {app: lone}}, policyTypes: [Ingress]}}""")
    assert "timed out" in cluster.run("kubectl exec other -- wget -T 3 -O- http://lone")
    assert cluster.states() == {"lone": "up"} and cluster.records("problem") == []
    cluster.run("kubectl run client --image=nginx:1.27 --env=LONE_URL=http://lone; sleep 5")
    assert cluster.closing_line() == (
        "lone is down: the NetworkPolicy deny blocks connections to lone. "
        "This assumes that a Pod depends on every Service it refers to."
    )
    assert [each.is_assumed for each in cluster.records("availability") if each.service == "default/lone"] == [True]


@pytest.mark.integration
def test_a_server_that_is_ready_before_it_listens_is_down_until_it_does():
    cluster = watched()
    cluster.apply("""{apiVersion: orrery.dev/v1, kind: Image, metadata: {name: example.com/slow},
        spec: {ports: [80], startup: 20s}}""")
    cluster.run(f"{LONE}; sleep 10; kubectl set image deployment/lone nginx=example.com/slow; sleep 30", limit_s=60)
    (down,) = cluster.downtimes("lone")
    assert down.state == "down" and 18 <= seconds(down) <= 20


def test_a_request_that_is_refused_before_kube_proxy_has_its_rules_belongs_to_the_start():
    cluster = WatchedCluster(simulation=Simulation(7, parse(SLOW_PROXY)))
    cluster.wait(30)
    shop = [each for each in small_shop() if each["metadata"]["name"] not in ("frontend", "api")]
    visitors = next(each for each in shop if each["metadata"]["name"] == "visitors")
    visitors["spec"]["template"]["spec"]["containers"][0]["args"] = ["http://cart"]
    cluster.simulation.actions.apply(shop)
    cluster.wait(1)
    assert "condition met" in cluster.run("kubectl -n shop wait deployment/cart --for=condition=Available")
    ready_ns = cluster.simulation.kernel.now_ns
    cluster.wait(15)
    every = cluster.simulation.projections.availability.downtimes.values()
    downtimes = [each for each in every if each.service == "shop/cart"]
    assert all(each.is_starting for each in downtimes) and max(each.failed_ns for each in downtimes) > ready_ns
    assert cluster.states() == {"cart": "up"}


@pytest.mark.integration
def test_a_service_with_ready_pods_at_another_port_is_down_from_the_beginning():
    cluster = watched()
    cluster.run(f"{LONE} --target-port=8080; sleep 10")
    assert cluster.closing_line() == "lone is down: no lone Pod listens on port 8080."


@pytest.mark.integration
def test_a_new_service_that_waits_for_another_new_one_is_only_starting():
    cluster = watched()
    slow_b = SLOW_START.replace("lone", "b")
    cluster.run(
        f"kubectl create deployment b --image=nginx:1.27 --replicas=0; {slow_b}; kubectl scale deploy b --replicas=1; "
        f"kubectl expose deployment b --port=80; {LONE}; sleep 5; kubectl set env deploy/lone PEER_HOST=b; sleep 10"
    )
    assert cluster.states() == {"lone": "failing b", "b": "down"}
    assert cluster.downtimes("lone") == [] and cluster.closing_line() == ""


@pytest.mark.integration
def test_healthy_services_are_looked_at_seldom_until_somebody_acts(monkeypatch):
    cluster, looks = watched(shop=True), []
    reach = cluster.simulation.projections.availability._reach
    cluster.wait(40)
    monkeypatch.setattr(reach, "forget", lambda keys, forget=reach.forget: (looks.extend(keys), forget(keys)))
    cluster.wait(20)
    calm = len(looks)
    cluster.run("kubectl create configmap note")
    cluster.wait(20)
    assert 1 <= calm <= 2 and len(looks) - calm >= 15
