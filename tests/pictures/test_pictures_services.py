"""The pictures of Services, controllers and the cloud, and the records of the Applications."""

from functools import cache

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.machinery.resources import SERVICES
from orrery.records.applications import AppRecord, TrafficRecord
from orrery.records.figures import Arrow, Bar, Box
from orrery.run.facts.workloads.applications import GONE_KEPT
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.scenes import SCENES, manifests, run_headless, state, terminal

pytestmark = pytest.mark.integration


def labels(focus: object, **fields: object) -> list[str]:
    arrows = [each for each in parts_of(focus, Arrow) if all(getattr(each, key) == fields[key] for key in fields)]
    return [text_of(each.label) for each in arrows]


@cache
def played(scene_id: str) -> tuple[Simulation, list[tuple[dict[str, AppRecord], list[TrafficRecord]]]]:
    """The run, and at each caption its applications and the requests of the step."""
    run, steps = Simulation(7, default_config()), []

    def note(focus) -> None:
        run.store.settle()
        records = run.store.records.values()
        steps.append((
            {each.id: each for each in records if isinstance(each, AppRecord)},
            [each for each in records if isinstance(each, TrafficRecord) and each.last_ns >= focus.since_ns],
        ))

    run_headless(SCENES[scene_id], run, note)
    return run, steps


def test_rules_work_without_kube_proxy_until_they_are_outdated() -> None:
    _, _, down, stale, renewed = shown_by("traffic")
    assert sum(int(label[1:]) for label in labels(down, tone="ok")) == 12
    assert [text_of(box.title) for box in parts_of(down, Box) if box.tone == "bad"] == ["kube-proxy"]
    assert sum(box.removed for box in parts_of(stale, Box)) == 3 and labels(stale, refused=True) == ["×1"]
    assert labels(renewed, tone="ok") == ["×1"]
    assert [text_of(box.state) for box in parts_of(renewed, Box) if box.tone == "bad"] == ["removed"] * 3


def test_round_robin_is_drawn_as_turns_and_not_as_chances() -> None:
    turns = shown_by("ipvs")[-1]
    assert sorted(labels(turns, tone="ok")) == ["1, 4, 7", "2, 5, 8", "3, 6, 9"]
    assert "round robin" in text_of(turns.figure) and "chance" not in text_of(turns.figure)


def test_the_cloud_gives_the_service_its_address_and_takes_the_node_with_the_machine() -> None:
    _, ordered, asked, deleted = shown_by("load-balancer")
    boxes = {box.id: box for box in parts_of(ordered, Box)}
    assert boxes["balancer:default/hello"].title == boxes["service:default/hello"].state != ""
    assert [(each.source, text_of(each.label)) for each in parts_of(ordered, Arrow)] == [
        ("manager", "creates"), ("manager", "records the address"),
    ]
    assert [box.id for box in parts_of(deleted, Box) if box.removed] == ["machine:worker-4", "node:worker-4"]
    address, way = text_of(boxes["balancer:default/hello"].title), text_of(asked.figure)
    assert f"iptables {address}:80" in way and "10.96." not in way, "the cluster IP is no hop"
    assert [each.target for each in parts_of(asked, Arrow) if each.source.startswith("from ")] == ["balancer"]


def test_only_the_api_servers_without_requests_are_dimmed() -> None:
    for focus in shown_by("apiserver-crash"):
        writers = {each.source for each in parts_of(focus, Arrow) if each.target == "etcd"}
        servers = [box for box in parts_of(focus, Box) if box.id.endswith("/kube-apiserver") and box.tone != "bad"]
        assert not writers or {box.id for box in servers if not box.faint} == writers


def test_a_client_on_the_node_of_the_rules_does_not_repeat_its_name() -> None:
    run, _ = played("network-policy")
    since_ns, address = run.kernel.now_ns, state.stored(run, SERVICES, "database")["spec"]["clusterIP"]
    session = run.terminal.open(terminal.Screen("worker-1", ""), host="worker-1", keeps_others=True)
    run.terminal.type(session, f"curl -m 1 {address}", columns=120, language="en")
    run.kernel.run_for(2 * SECOND)
    drawn = PICTURES["service-rules"].draw(run, Asked(("service:default/database", "host:worker-1"), since_ns))
    assert [text_of(box.title) for box in parts_of(drawn, Box) if box.id.startswith("from ")] == ["Client"]


def test_a_probe_that_passes_at_once_has_no_wait_on_the_time_line() -> None:
    run, _ = played("network-policy")
    probe = {"exec": {"command": ["true"]}}
    run.actions.apply([manifests.pod("probed", image="nginx:1.27", container={"readinessProbe": probe})])
    run.kernel.run_for(20 * SECOND)
    subjects = (f"pod:{state.pods(run, 'probed')[0]['metadata']['uid']}", "probe:readiness")
    _, readiness = parts_of(PICTURES["pod-timeline"].draw(run, Asked(subjects)), Bar)
    assert [each.tone for each in readiness.stretches] == ["ok"]


def test_the_control_loop_shows_the_deleted_pod_and_the_new_one() -> None:
    run, _ = played("self-healing")
    since_ns, gone = run.kernel.now_ns, state.pods(run, "phoenix")[0]
    run.actions.delete("pods", "default", gone["metadata"]["name"])
    run.kernel.run_for(10 * SECOND)
    marks = [f"pod:{pod['metadata']['uid']}" for pod in state.pods(run, "phoenix")]
    drawn = PICTURES["control-loop"].draw(run, Asked(("controller:replicaset", *marks), since_ns))
    pods = [box for box in parts_of(drawn, Box) if box.id.startswith("pod:")]
    assert [box.id for box in pods if box.removed] == [f"pod:{gone['metadata']['uid']}"]
    assert [box.added for box in pods] == [False, False, False, True]


def test_policies_and_their_refusals_are_in_the_records() -> None:
    _, [(_, unguarded), (closed, dropped), (opened, mixed)] = played("network-policy")
    ends = [[way.ended for way in ways if way.protocol == "traffic"] for ways in (unguarded, dropped, mixed)]
    assert ends == [["ok", "ok"], ["ingress", "ingress"], ["ingress", "ok"]]
    assert all(way.service == "default/database" and way.count == 1 for way in dropped if way.protocol == "traffic")
    assert closed["app/default/NetworkPolicy/default-deny"].admits == ()
    policy, service = opened["app/default/NetworkPolicy/database"], opened["app/default/Service/database"]
    assert text_of(policy.admits) == "app=shop on 8080" and policy.reaches is None
    assert policy.pods == service.pods and policy.pods[0].startswith("ReplicaSet/database-")
    assert mixed[-1].server == f"pod:{service.endpoints[0]}"


def test_dns_queries_are_counted_with_their_answers() -> None:
    _, [_, (apps, asked), (_, searched), (_, without)] = played("cluster-dns")
    query, request = asked
    assert (query.protocol, query.asked, request.result) == ("dns", "hello.default.svc.cluster.local", "200 OK")
    assert apps["app/default/Service/hello"].detail == f"{query.result}:80"
    assert [way.result for way in searched] == ["NXDOMAIN"] * 4
    assert {(way.service, way.ended) for way in without} == {("kube-system/kube-dns", "service")}


def test_a_live_cluster_has_these_pictures_without_subjects() -> None:
    run, _ = played("network-policy")
    assert "database" in text_of(PICTURES["service-rules"].draw(run, Asked()))
    assert "EndpointSlice" in text_of(PICTURES["endpoints"].draw(run, Asked()))
    assert "kindnet" in text_of(PICTURES["watchers"].draw(run, Asked()))
    assert "replicaset controller" in text_of(PICTURES["control-loop"].draw(run, Asked(("controller:replicaset",))))
    for name, asked in (("cloud", Asked()), ("service-rules", Asked(("service:default/none",)))):
        with pytest.raises(NothingToDraw):
            PICTURES[name].draw(run, asked)


def test_only_the_last_deleted_objects_keep_their_records() -> None:
    run, _ = played("cluster-dns")
    names = [f"s{number}" for number in range(GONE_KEPT + 5)]
    run.actions.apply([manifests.service(name, clusterIP="None") for name in names])
    run.kernel.run_for(5 * SECOND)
    for name in names:
        run.actions.delete("services", "default", name)
    run.kernel.run_for(5 * SECOND)
    run.store.settle()
    gone = [each.name for each in run.store.records.values() if isinstance(each, AppRecord) and each.gone_ns]
    assert len(gone) == GONE_KEPT and set(gone) < set(names)
