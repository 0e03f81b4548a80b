"""Every action and fault of the menus has one story, within the limits on steps and length."""

import re

import pytest
from action_cases import STORIES, address_in
from telling import english, plain, shop

from orrery.kernel.faults import FAULTS
from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue import ACTIONS
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click
from orrery.run.narration.stories.following import MOST_FOLLOWED, STORIES_KEPT
from orrery.run.narration.stories.story import MOST_STEPS
from orrery.run.narration.stories.wording import LONGEST_KOREAN, LONGEST_TITLE, as_sentence

pytestmark = pytest.mark.integration

READS = ("request",)  # besides the reports; its Pod is only a means
TARGETS = {
    "process": [{"component": each} for each in (
        "cp-1/etcd", "cp-2/etcd", "cp-1/kube-apiserver", "cp-1/kube-controller-manager", "cp-2/kube-scheduler",
        "worker-1/kubelet", "worker-1/containerd",
    )],
    "host": [{"host": "worker-1"}, {"host": "cp-2"}],
    "disk": [{"host": "cp-2"}, {"host": "worker-1"}],
    "clock": [{"host": "worker-1"}],
    "link": [{"a": "cp-1", "b": "cp-2"}],
    "zone": [{"zone": "zone-a"}],
    "network": [
        {"groups": [["cp-2"], ["cp-1", "cp-3"]]}, {"groups": [["worker-1", "worker-2"], ["cp-1", "cp-2", "cp-3", "lb"]]}
    ],
}
AMOUNTS = {"extra_ns": 300_000_000, "probability": 0.3, "skew_ns": 90_000_000_000}
BREAKING = [name for name in FAULTS if not name.startswith(("heal", "restart", "resume")) and name != "break-gpu"]


def assert_within_limits(cluster, count):
    """Checks that there are so many stories, and that all have come to an ending."""
    cluster.finish()
    stories = cluster.stories()
    assert len(stories) == count and (not stories or stories[-1].state != "running")
    for story in stories:
        assert 1 <= len(story.steps) <= MOST_STEPS
        assert [step.from_ns for step in story.steps] == sorted({step.from_ns for step in story.steps})
        for step in story.steps:
            korean = re.sub(r"\((\w+)/\w+\)", r"\1", step.sentence.ko)
            assert step.sentence.en.endswith(".") and "{" not in step.sentence.en + korean, "it is whole and filled in"
            assert re.search("[가-힣]", korean) and len(korean) <= LONGEST_KOREAN
            assert len(english(step.title)) <= LONGEST_TITLE


@pytest.mark.parametrize("topic", STORIES)
def test_each_action_that_writes_has_one_story(topic):
    cluster, count = shop(), 0
    for case in STORIES[topic]:
        request = ActionRequest(action=case.action, of=address_in(cluster.simulation, case.of), values=case.values)
        Click(ClusterView(cluster.simulation), request)
        cluster.wait(4)
        count += ACTIONS[case.action].effect != "report" and case.action not in READS
        assert_within_limits(cluster, count)


def test_the_actions_on_machines_and_a_forced_deletion_have_one_story_each():
    cluster = shop()
    pod = f"pods/{cluster.pod('api')['metadata']['name']}"
    cluster.fault("crash-host", 1, host=cluster.node_of("api"))
    cluster.click("delete", pod, 5)
    actions = (("force-delete", pod), ("add-worker", "cluster"), ("remove-worker", f"host:{cluster.node_of('cart')}"))
    for count, (action, thing) in enumerate(actions, 3):
        cluster.click(action, thing, 1)
        assert_within_limits(cluster, count)


@pytest.mark.parametrize(("name", "target"), [
    (name, target) for name in BREAKING for target in TARGETS.get(FAULTS[name].target, [{}])
    if not (name == "corrupt-disk" and target == {"host": "worker-1"})
])
def test_each_fault_and_its_repair_have_one_story_each(name, target):
    cluster = shop()
    if target:
        amounts = {each.name: AMOUNTS[each.name] for each in FAULTS[name].arguments if each.name in AMOUNTS}
        cluster.fault(name, 0, **target, **amounts)
    else:
        cluster.break_program(name, "cart")
    assert_within_limits(cluster, 1)
    cluster.fault("heal-all", 0)
    assert_within_limits(cluster, 2)


def test_reads_and_routine_work_start_no_story():
    cluster = plain()
    cluster.run("kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- echo tick")
    cluster.finish()
    for line in ("get pods -A", "describe node worker-1", "create configmap a --dry-run=server", "auth can-i get pods"):
        cluster.run(f"kubectl {line}")
    cluster.wait(70)
    assert [each.name for each in cluster.records("object") if each.kind == "Job"]
    assert [[english(step.title) for step in story.steps] for story in cluster.stories()] == [["Stored", "Done"]]


def test_one_line_is_one_story_and_a_later_change_of_its_goal_ends_it():
    cluster = plain()
    cluster.run("kubectl create configmap a && kubectl create deployment web --image=nginx:nope")
    cluster.wait(10)
    assert [story.title.en for story in cluster.stories()] == ["Create Deployment web and 1 more"]
    assert cluster.transcript().endswith("web is stuck, because the image nginx:nope cannot be pulled.\nblocked")
    cluster.run("kubectl set image deployment web nginx=nginx:1.27")
    cluster.finish()
    assert "Changed again |" in cluster.transcript(0) and cluster.transcript().endswith("done")


def test_a_flood_of_commands_keeps_a_limited_number_of_stories():
    cluster = plain()
    for number in range(STORIES_KEPT + 5):
        cluster.run(f"kubectl run p{number} --image=nginx:nope")
        cluster.wait(0.1)
    stories = cluster.stories()
    assert len(stories) == STORIES_KEPT and sum(story.state != "done" for story in stories) <= MOST_FOLLOWED


@pytest.mark.parametrize(("line", "ending"), [
    ("delete deployment web --cascade=orphan", "Its Pods keep running, because the deletion did not cascade."),
    ("create job j --image=busybox:1.36 && kubectl patch job j -p '{\"spec\":{\"suspend\":true}}'", "is suspended"),
    ("scale deploy other --replicas=2 && kubectl set image deploy web nginx=nginx:nope", "cannot be pulled"),
    ("delete node worker-1 worker-2", "has left the cluster"),
])
def test_an_unusual_command_ends_on_what_matters(line, ending):
    cluster = plain()
    cluster.run("kubectl create deploy web --image=nginx --replicas=3 && kubectl create deploy other --image=nginx")
    cluster.wait(10)
    cluster.type(f"kubectl {line}")
    cluster.finish()
    assert ending in cluster.transcript()


def test_a_lost_node_is_not_credited_with_pods_that_were_deleted_for_another_reason():
    cluster = plain()
    cluster.run("kubectl create deployment web --image=nginx:1.27")
    cluster.wait(10)
    cluster.fault("crash-host", 3, host=cluster.node_of("web"))
    cluster.run("kubectl scale deployment web --replicas=0")
    cluster.wait(10)
    assert cluster.transcript(-2).endswith("so nothing there needs replacing.\ndone")


def test_a_name_at_the_beginning_of_a_sentence_keeps_its_case():
    assert as_sentence("web-bcdfg stays in the state Pending") == "web-bcdfg stays in the state Pending."
    assert as_sentence("the Pod web-0 waits") == "The Pod web-0 waits."
