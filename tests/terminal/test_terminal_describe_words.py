"""Lines of ``describe`` that were compared with those of kubectl 1.37."""

from terminal_client import fresh

from orrery.terminal.kubectl.describe.generic import label

AUTOSCALER = """{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {maxReplicas: 2,
scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [
{type: Pods, pods: {metric: {name: m}, target: {type: AverageValue, averageValue: 1}}},
{type: External, external: {metric: {name: q}, target: {type: Value, value: 1}}}]}}"""


def test_an_acronym_keeps_its_plural() -> None:
    fields = ("podCIDRs", "nonResourceURLs", "clusterIPs", "apiVersion")
    assert list(map(label, fields)) == ["Pod CIDRs", "Non Resource URLs", "Cluster I Ps", "API Version"]


def test_an_autoscaler_says_where_each_metric_comes_from() -> None:
    terminal = fresh()
    for line in f"cat > a.yaml <<EOF\n---\n{AUTOSCALER}\nEOF\nkubectl create -f a.yaml".splitlines():
        terminal.run(line)
    shown = terminal.run("kubectl describe hpa a")
    assert '"m" on pods:' in shown and '"q" (target value):' in shown
