"""The benchmark of starting Pods, with few Pods."""

import pytest

from orrery.bench import pod_start
from orrery.kernel import SECOND


def test_both_sizes_are_compared_with_their_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pod_start, "cost", lambda workers, pods, say: pod_start.PodCost(pods, workers, 1, workers / 10))
    small, large, growth = pod_start.measure(1, print)
    assert small.title.startswith("600 Pods on 20 workers") and large.title.startswith("6,000 Pods on 200 workers")
    assert (large.ratio, growth.ratio, large.target, growth.target) == (1.5, pytest.approx(0.13), 1, 1)


@pytest.mark.integration
def test_there_is_a_figure_only_if_all_pods_become_ready(monkeypatch: pytest.MonkeyPatch) -> None:
    assert pod_start.cost(1, 3, print).scaled_ms > 0
    monkeypatch.setattr(pod_start, "GIVE_UP_NS", SECOND // 10)
    with pytest.raises(pod_start.PodsNotReady, match="only 0 of 3 Pods"):
        pod_start.cost(1, 3, print)
