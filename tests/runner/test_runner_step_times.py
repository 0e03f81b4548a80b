"""A recorded step gives each of its moments its time, and can stop within one."""

from orrery.records.figures import Bar, Bars, Panel, Stretch
from orrery.records.scenes import SceneFocus
from orrery.runner.lessons.step_times import StepTimes
from orrery.runner.lessons.still_figures import shortened
from orrery.teaching.pictures.picture import figure


def moment(kind, from_ns, source="", target=""):
    record = {
        "type": "moment", "kind": kind, "from_ns": from_ns, "to_ns": from_ns + 1000, "ms": 900, "source": source,
        "target": target, "protocol": "api", "pod": "",
    }
    return {"record": record}


def batch(from_ns, to_ns, wall_ms, *changes):
    return {"stretch": {"from_ns": from_ns, "to_ns": to_ns, "wall_ms": wall_ms}, "changes": list(changes)}


BATCHES = [
    batch(0, 100, 1200, moment("message", 100, "kubectl", "kube-apiserver")),
    batch(100, 5000, 300, moment("fits", 5000), moment("choice", 6000)),
]


def times_of(*marks, view="overview", is_animated=True):
    times = StepTimes(is_animated=is_animated)
    return times, *times.of_step(BATCHES, SceneFocus(view=view, marks=marks), 0, 5000)


def test_moments_replace_the_slow_motion_of_the_pace():
    times, batches, ends_ms = times_of()
    assert (times.from_ns, times.to_ns, ends_ms) == (0, 7000, [0, 0, 2700])
    played = [(each["stretch"]["from_ns"], each["stretch"]["to_ns"]) for each in batches if each["stretch"]["wall_ms"]]
    assert played == [(100, 1100), (5000, 6000), (6000, 7000)]
    assert sum(len(each["changes"]) for each in batches) == 3


def test_only_the_subjects_of_the_overview_get_time():
    assert times_of("component:client/kubectl")[2][-1] == 900
    assert times_of("component:cp-1/kube-scheduler")[2][-1] == 1800
    assert times_of(view="raft")[2][-1] == times_of(is_animated=False)[2][-1] == 1500


def test_a_vote_gets_its_time_where_etcd_is_a_subject_and_the_timers_before_it_keep_theirs():
    def total_ms(*marks):
        batches = [batch(0, 5000, 3000, moment("vote", 5000))]
        return StepTimes(is_animated=True).of_step(batches, SceneFocus(view="overview", marks=marks), 0, 5000)[1][-1]

    assert total_ms("component:cp-1/etcd") > 3000 == total_ms("component:client/kubectl")


def test_the_next_step_plays_what_a_step_has_left():
    times, _, _ = times_of("component:cp-1/kube-scheduler", "until:fits")
    assert times.to_ns == 5999
    _, ends_ms = times.of_step([batch(5000, 5001, 50)], SceneFocus(view="overview"), 5000, 5001)
    assert (times.from_ns, times.to_ns, ends_ms[-1]) == (5999, 7000, 900)


def test_a_figure_that_does_not_change_is_shown_only_briefly():
    def bar(end):
        row = Bar(title="web", stretches=(Stretch(start=0, end=end),))
        return SceneFocus(view="pictures/a", figure=figure(Panel(body=Bars(rows=(row,), high=9))))

    def times(batches, figures, has_countdown=False):
        return [each["stretch"]["wall_ms"] for each in shortened(batches, figures, has_countdown=has_countdown)]

    slow, real_time = [batch(0, 1000, 2000)] * 2, [batch(0, 2_000_000_000, 2000)] * 2
    assert times(slow, [(0, bar(1.0)), (1, bar(1.001))]) == times(real_time, [(0, bar(1.0))]) == [600, 600]
    assert times(real_time, [(0, bar(1.0)), (1, bar(3.0))]) == [1200, 1200]
    assert times(real_time, [(0, bar(1.0))], has_countdown=True) == [2000, 2000]
