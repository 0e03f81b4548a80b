"""The page lists the hops of a request, and the rules that it matched."""

import pytest
from apart import booted
from service_lab import POLICY, with_service

from orrery.kernel import MessageDropped, MessageSent, TraceEvent
from orrery.node.events import ServiceRouted
from orrery.run.events.history import EventHistory
from orrery.run.events.traffic_path import hops_and_rules


@pytest.mark.integration
def test_each_hop_and_rule_is_listed_in_order() -> None:
    terminal = booted(with_service)
    kernel, seen = terminal.simulation.kernel, list[TraceEvent]()
    history = EventHistory(kernel)
    kernel.trace.subscribe(seen.append)
    terminal.run("""kubectl patch service web -p '{"spec":{"type":"NodePort"}}'""")
    terminal.run("""kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: all}
spec: {podSelector: {}, ingress: [{}]}
EOF""")
    port = terminal.run("kubectl get svc web -o jsonpath='{.spec.ports[0].nodePort}'")
    names = "jsonpath='{.items[0].metadata.name} {.items[0].spec.nodeName}'"
    pod, node = terminal.run(f"kubectl get pod -l app=web -o {names}").split()
    other = "worker-1" if node != "worker-1" else "worker-2"
    terminal.wait(3)
    terminal.run("ssh client")
    assert "Hello" in terminal.run(f"curl {other}:{port}")
    asked = [event for event in seen if isinstance(event, MessageSent) and event.part == "request"
             and event.protocol == "traffic"]
    facts = [*hops_and_rules(asked[0], history)]
    chains = [fact.text.split()[1].removeprefix("KUBE-").partition("-")[0] for fact in facts if fact.key == "matched"]
    assert chains[:8] == ["PREROUTING", "SERVICES", "NODEPORTS", "EXT", "MARK", "EXT", "SVC", "SEP"]
    assert chains[8:] == ["FORWARD"] * 3 + ["POSTROUTING"] * 3
    facts = [fact for fact in facts if fact.key != "matched"]
    assert [fact.key for fact in facts] == ["hop", "service", "rule", "chance", "dnat", "hop", "policy"]
    assert facts[0].text == f"client/kubectl → {other}" and facts[5].text == f"{other} → {node}/{pod}"
    assert facts[6].text == "default/all (1)"

    terminal.run("kubectl delete networkpolicy all")
    terminal.run(POLICY)
    terminal.wait(2)
    terminal.run(f"curl -m 3 {other}:{port}")
    lost = {event.message for event in seen if isinstance(event, MessageDropped)}
    visible = [event for event in seen if isinstance(event, MessageSent) and event.message in lost and not event.quiet]
    assert visible[0].part == "syn" and [*hops_and_rules(visible[0], history)][-1].text == "default/deny"

    address = terminal.run("kubectl get svc web -o jsonpath='{.spec.clusterIP}'")
    terminal.run(f"ssh {other} curl -m 1 {address}:81")
    closed = [event for event in seen if isinstance(event, ServiceRouted)][-1]
    view = history.explain(closed.id)
    assert view is not None and f"{address}:81: no Service has" in str(view.title)
    assert [fact.text for fact in view.layers[0].facts] == [f"{address}:81 → ACCEPT", *closed.rules]
