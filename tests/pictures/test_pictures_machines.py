"""The pictures of the audit log, the Nodes, a machine's connections and broken links."""

import pytest
from scene_figures import parts_of, text_of
from terminal_client import default_run

from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Border, Box
from orrery.teaching.pictures import PICTURES, Asked
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration


def test_they_show_who_wrote_where_it_runs_and_how_it_is_connected():
    run = default_run()
    run.kernel.run_for(5 * SECOND)  # until the add-ons run
    since_ns = run.kernel.now_ns
    run.actions.apply([manifests.deployment("web", replicas=2)])
    run.kernel.run_for(10 * SECOND)
    run.actions.fault("cut-link", host="worker-2", peer="cp-1")
    run.kernel.run_for(SECOND)

    def parts(name, kind, *subjects):
        return list(parts_of(PICTURES[name].draw(run, Asked(subjects, since_ns)), kind))

    writes = {each.source: (text_of(each.label), each.count) for each in parts("audit", Arrow, "resource:pods")}
    assert writes["user:system:kube-scheduler"] == ("create binding", 2)
    assert writes["user:system:serviceaccount:kube-system:replicaset-controller"] == ("create", 2)
    assert sum(text_of(each.state) == "Ready" for each in parts("node-list", Box)) == len(run.cluster.config.node_names)
    nodes = parts("node-list", Border, "namespace:default")
    assert sum(len(each.items) for each in nodes if each.id.startswith("host:")) == 2
    assert text_of(nodes[0].title) == f"{len(nodes) - 1} of {len(run.cluster.config.node_names)} nodes"
    connections = {(each.source, text_of(each.label)) for each in parts("connections", Arrow, "host:worker-1")}
    assert ("component:worker-1/kubelet", ":6443") in connections and all(":2379" not in each for each in connections)
    assert [({each.source, each.target}, each.refused) for each in parts("links", Arrow)] == [
        ({"host:worker-2", "host:cp-1"}, True)
    ]
