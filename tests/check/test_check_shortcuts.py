"""The shortcuts of a check give the verdicts of the full simulation, on random applications.

The placement decides the answer, so the full simulation gets a dump of the cluster that the shortcuts have settled.
"""

import random

import pytest
from own_applications import budget, checked, exported, prepared, service, spread, workload

from orrery.check.settled_cluster import settle_first_placement
from orrery.kernel import SECOND

pytestmark = pytest.mark.integration

NODES = {"workers": [{"name": f"w{number}", "zone": f"z{number % 2}"} for number in range(3)]}
PROBED_S = 5
LUCK_NS = (PROBED_S + 1) * SECOND  # probes come at random times, so a shorter outage may not happen at all


def random_application(seed):
    chance = random.Random(seed)
    for number in range(3):
        name = f"app-{number}"
        probe = {
            "httpGet": {"port": 8080}, "initialDelaySeconds": chance.choice([0, 30, 90]), "periodSeconds": PROBED_S
        }
        container = {"readinessProbe": probe, "livenessProbe": chance.choice([None, probe])}
        container |= {"env": [{"name": "NEXT", "value": f"http://app-{number + 1}"}]} if chance.random() < 0.4 else {}
        kind = chance.choice(["Deployment", "Deployment", "StatefulSet"])
        more = {"strategy": {"type": "Recreate"}} if kind == "Deployment" and chance.random() < 0.3 else {}
        pod = chance.choice([None, spread(name)])
        yield from (
            workload(name, chance.randint(1, 3), kind=kind, container=container, pod=pod, **more), service(name)
        )
        if chance.random() < 0.5:
            yield budget(name, **chance.choice([{"maxUnavailable": 1}, {"minAvailable": 1}]))


def verdicts(report):
    return {(each.cause, each.subject) for each in report.findings}


@pytest.mark.parametrize("seed", range(8))
def test_verdicts_are_equal_and_durations_near(seed):
    objects = [*random_application(seed), budget("nothing", maxUnavailable=1)]  # a dump without any has no drains
    fast = checked(*objects, nodes=NODES)
    full = checked(*exported(settle_first_placement(prepared(*objects, nodes=NODES))), shortcuts=False)
    assert verdicts(fast) == verdicts(full)
    for one, other in zip(fast.rows, full.rows, strict=True):
        for kind in one.cells:
            got, wanted = one.cells[kind].effect, other.cells[kind].effect
            is_luck = all(each.span_ns is not None and each.span_ns <= LUCK_NS for each in (got, wanted))
            assert (got.span_ns is None) == (wanted.span_ns is None), (one.service, kind)
            assert got.state == wanted.state or is_luck, (one.service, kind, got, wanted)
            assert abs((got.span_ns or 0) - (wanted.span_ns or 0)) <= 15 * SECOND, (one.service, kind)
