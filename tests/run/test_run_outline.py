"""The outline of a flow: its main messages between roles, at the instants at which a story shows them."""

import kube
import pytest
from telling import ToldCluster, english, plain, shop

from orrery.records.sequence import OutlineEntry

pytestmark = pytest.mark.integration


def outline(cluster: ToldCluster) -> list[OutlineEntry]:
    """Returns the entries of the latest story, once it has ended."""
    cluster.finish()
    return [entry for flow in cluster.stories()[-1].flows for entry in cluster.simulation.projections.outlines.of(flow)]


def labels(entries: list[OutlineEntry]) -> list[str]:
    return [english(entry.label) for entry in entries]


def test_a_pod_is_outlined_without_reads_and_with_only_the_write_that_kubectl_waits_for() -> None:
    cluster = plain()
    cluster.simulation.actions.apply([kube.pod("solo", namespace="")])
    entries = outline(cluster)
    assert sorted(labels(entries)) == sorted([
        "create Pod", "store", "stored", "201 Created", "watch: Pod without a node", "select node", "bind Pod",
        "watch: Pod assigned", "create sandbox", "pull image", "start container", "Pod status",
    ])
    # The decision and the binding happen at the same instant, but belong to different steps.
    steps = {english(step.title): step for step in cluster.stories()[-1].steps}
    for label, title in (("select node", "Score"), ("bind Pod", "Bind")):
        assert steps[title].from_ns <= entries[labels(entries).index(label)].shown_ns < steps[title].to_ns


def test_a_pod_that_does_not_fit_has_a_failed_decision() -> None:
    cluster = plain()
    pod = kube.pod("big", namespace="")
    pod["spec"]["nodeSelector"] = {"disk": "none"}
    cluster.simulation.actions.apply([pod])
    assert set(labels([entry for entry in outline(cluster) if entry.failed])) == {"no node fits"}


def test_an_election_is_outlined_between_the_members() -> None:
    cluster = shop()
    old = cluster.simulation.projections.consensus.leader
    cluster.fault("crash-process", 0, component=old)
    entries = [entry for entry in outline(cluster) if entry.source.endswith("/etcd")]
    new = cluster.simulation.projections.consensus.leader
    notes = [(entry.source, english(entry.label)) for entry in entries if entry.protocol is None]
    assert notes[0] == (old, "goes down") and (new, "election timeout") in notes
    assert notes[-1][0] == new and notes[-1][1].startswith("leader of term")
    votes = [entry for entry in entries if english(entry.label).startswith("vote for me") and entry.source == new]
    assert {entry.target for entry in votes} == {f"cp-{number}/etcd" for number in (1, 2, 3)} - {new}
