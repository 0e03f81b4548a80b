"""What the page is told agrees with real requests. The scripts are cases that the search has found."""

import pytest

from orrery.chaos.diagnosis import profile
from orrery.chaos.mutants import MUTANTS
from orrery.chaos.script import ScriptedFault
from orrery.cli.application import run
from orrery.kernel import SECOND


def script(*mishaps):
    """Each is "SECOND KIND MEMBER... SECONDS_UNTIL_ITS_REPAIR"."""
    return [
        ScriptedFault(int(at_s) * SECOND, kind, (*members,), int(for_s) * SECOND)
        for at_s, kind, *members, for_s in map(str.split, mishaps)
    ]


@pytest.mark.integration
@pytest.mark.parametrize(("seed", "mishaps"), [
    (2, None),
    (8, script("0 wrong-port frontend 40", "22 crash-process worker-3/containerd 65", "44 drain worker-2 0")),
    (19, script("0 no-replicas orders 65", "6 no-selector stock 40")),
    (115, script("0 hang-container orders 15", "22 crash-loop orders 15", "44 isolate-zone zone-a 15")),
    (70183, script("0 no-replicas frontend 65", "12 crash-host worker-1 15")),
    (12, script("0 crash-host worker-3 40")),
    (6, script("0 deny-egress api 15", "12 delete-service cart 40", "18 crash-process worker-1/kube-proxy 0")),
    (5025, script("0 cut-link worker-3 lb 65", "6 deny-ingress orders 65", "28 hang-process worker-1/kube-proxy 0")),
    (13232, script("0 wrong-selector api 65", "6 crash-host worker-1 15")),
    (50041, script(
        "0 crash-host worker-4 40", "22 cut-link worker-3 cp-1 65", "28 crash-process cp-1/kube-apiserver 65",
    )),
    (91191, script("6 isolate worker-3 65", "15 click-spread frontend 0")),
    (92230, script("0 wrong-port cart 0", "6 wrong-selector cart 0")),
    (92161, script("0 crash-host lb 0", "3 click-allow-only prices 0", "6 isolate-zone zone-b 0")),
    (93006, script("0 delete-pod cart 0", "15 click-run-custom cart 0", "31 click-remove-worker worker-4 0")),
    (93013, script("0 crash-process cp-1/kube-controller-manager 15", "3 click-delete-object orders 0")),
    (94013, script("0 isolate worker-4 65", "31 click-selector prices 20")),
    (0, script("0 no-selector cart 40", "6 delete-pod cart 0")),
])
def test_outages_are_told_as_requests_meet_them_and_with_their_causes(seed, mishaps):
    outcome = profile.run(seed, 1, mishaps)
    assert outcome.broken == ()
    assert outcome.facts["requests"] > 100 and outcome.facts[profile.OUTAGES] > 0
    assert outcome.facts[profile.UNKNOWN] == outcome.facts.get(profile.IN_VAIN, 0) == 0


@pytest.mark.integration
def test_an_outage_may_be_blamed_on_the_click_that_undoes_another():
    outcome = profile.run(750185, 3, script("0 delete-pod orders 40", "3 click-select-nodes orders 40"))
    assert outcome.broken == () and outcome.facts[profile.OUTAGES] > 0


@pytest.mark.integration
def test_a_node_that_falls_silent_again_is_not_called_not_ready_while_it_is_listed_as_ready():
    faults = script(
        "0 cut-link worker-3 lb 15", "3 click-autoscale cart 40", "6 crash-loop api 0", "15 click-resources api 0",
        "28 isolate-zone zone-b 15",
    )
    assert profile.run(810020, 3, faults).broken == ()


@pytest.mark.integration
def test_a_pod_has_a_reason_while_its_kubelet_waits_to_watch_again():
    faults = script("0 crash-host cp-3 65", "3 click-force-drain worker-1 0", "6 crash-host cp-2 0")
    assert profile.run(830007, 3, faults).broken == ()


@pytest.mark.integration
def test_a_control_plane_that_is_cut_off_is_no_outage_while_old_rules_work():
    outcome = profile.run(5159, 1, script("0 isolate cp-1 65"))
    assert outcome.broken == () and outcome.facts["requests"] > 100 and outcome.facts[profile.OUTAGES] == 0


@pytest.mark.integration
@pytest.mark.parametrize(("seed", "mishaps"), [
    (90121, script("0 isolate-zone zone-b 40", "3 click-expose frontend 0")),
    (92047, script("0 cut-one-way worker-2 worker-1 0", "3 click-traffic prices 0")),
])
def test_services_and_clients_that_a_click_has_added_raise_no_false_alarm(seed, mishaps):
    assert profile.run(seed, 1, mishaps).broken == ()


@pytest.mark.integration
def test_a_failure_prints_the_fewest_mishaps_that_repeat_it(capsys):
    with MUTANTS["policies-are-not-foreseen"].plant():
        assert run(["chaos", "--profile", "diagnosis", "--first", "6", "--seeds", "1"]) == 1
    printed = capsys.readouterr().out
    assert "seed 6: UpSucceeds: " in printed and "1 of 4 faults are enough" in printed
    assert "deny-ingress cart" in printed and "to reproduce: orrery chaos --profile diagnosis" in printed


def test_too_many_unknown_causes_or_useless_offers_fail_a_run_of_many_seeds():
    facts = {profile.OUTAGES: 100, profile.UNKNOWN: 4, profile.OFFERS: 40, profile.IN_VAIN: 2}
    assert profile.missed_shares(facts) == []
    assert len(profile.missed_shares(facts | {profile.UNKNOWN: 6, profile.IN_VAIN: 3})) == 2
