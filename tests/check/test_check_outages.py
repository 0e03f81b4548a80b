"""Public outages and bug reports, each rebuilt as a broken and a fixed input. Their causes are model-labelled.

`late` marks those that were written after the rules, and without running the check.
"""

import pytest
from own_applications import OUTAGES, checked, fixed_objects, has_its_cause, outage, prepared

from orrery.check.copiers import LocalCopier
from orrery.check.pipeline import check
from orrery.check.plan import CheckOptions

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


class Found(Exception):
    """Ends a check that has found what it should."""


def placements_until_found(case):
    """Return how many placements the check needs to find the cause, or None if three do not suffice."""

    def stop_if_found(report):
        if has_its_cause(case, report):
            raise Found(report.placements)

    try:
        application = prepared(*case["objects"], nodes=case.get("cluster"))
        check(application, CheckOptions(placements=3, fixes=0), LocalCopier(2), on_placement=stop_if_found)
    except Found as found:
        return found.args[0]
    return None


@pytest.mark.parametrize("name", sorted(NAMES, key=MISSED.__contains__))
def test_the_broken_input_gets_its_cause_and_the_fixed_one_does_not(name):
    case = outage(name)
    placements = placements_until_found(case)
    assert (placements is None) == (name in MISSED)
    nodes = case.get("fixedCluster") or case.get("cluster")
    fixed = checked(*fixed_objects(case), nodes=nodes, placements=placements or 1)
    assert fixed.workloads and not has_its_cause(case, fixed)
