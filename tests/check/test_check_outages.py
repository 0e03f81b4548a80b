"""Public outages and bug reports, each rebuilt as a broken and a fixed input. Their causes are model-labelled.

`late` marks those that were written after the rules, and without running the check.
"""

import pytest
from own_applications import OUTAGES, causes_in, checked, fixed_objects, has_its_cause, outage
from samples import one_of

pytestmark = pytest.mark.integration

NAMES = sorted(file.stem for file in OUTAGES.glob("*.yaml"))
MISSED = {
    "anti-affinity-selects-wrong-label": "in all three placements the scheduler spreads the replicas by itself",
    "stop-delay-shorter-than-route-removal": "routes are removed within about a second here, not after 10 to 30",
    "two-webhooks-wait-for-each-other": "it needs a restart of the whole cluster, which is not among the failures",
}


def test_there_are_thirty_and_few_are_missed():
    assert len(NAMES) >= 30 and sum(bool(outage(name).get("late")) for name in NAMES) >= 10
    assert len(MISSED) <= 3 and {*MISSED} <= {*NAMES}


@pytest.mark.parametrize("name", one_of(sorted(NAMES, key=MISSED.__contains__)))
def test_the_broken_input_gets_its_cause_and_the_fixed_one_does_not(name):
    case = outage(name)
    broken = checked(*case["objects"], nodes=case.get("cluster"), placements=3)
    assert has_its_cause(case, broken) == (name not in MISSED), causes_in(broken)
    fixed = checked(*fixed_objects(case), nodes=case.get("fixedCluster") or case.get("cluster"), placements=3)
    assert fixed.workloads and not has_its_cause(case, fixed)
