"""What a person has done becomes a lesson that plays with another seed. A cluster's file knows what it has created."""

import pytest
from terminal_client import default_run

from orrery.kernel import SECOND
from orrery.records.lessons import RecordedStep, RecordRequest
from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click
from orrery.run.simulation import Simulation
from orrery.teaching.lessons import checking, cluster_file
from orrery.teaching.lessons.clusters import cluster_of, cluster_text
from orrery.teaching.lessons.reading import read
from orrery.teaching.lessons.recording import lesson_text
from orrery.teaching.scenes import manifests, state, terminal
from orrery.teaching.scenes.scene_run import SceneContext

pytestmark = pytest.mark.integration


def test_a_recording_plays_with_another_seed() -> None:
    run = default_run()
    scene, steps = SceneContext(run, "recording"), []

    def step(say: str, view: str, subject: str) -> None:
        run.kernel.run_for(4 * SECOND)
        steps.append(RecordedStep(say=say, t_ns=run.kernel.now_ns, view=view, subject=subject))

    run.actions.apply([manifests.deployment("web")])
    run.kernel.run_for(8 * SECOND)
    from_ns, pod = run.kernel.now_ns, state.pods(scene, "web")[0]["metadata"]
    terminal.type_line(scene, "line", f"kubectl delete pod {pod['name']}")
    step("gone: {a} #b", "applications", f"pod:{state.pods(scene, 'web')[1]['metadata']['uid']}")
    run.actions.fault("slow-link", host="cp-1", peer="cp-2", extra_ms=5)
    run.actions.fault("cut-link", host="cp-1", peer="worker-1")
    run.actions.scale("default", "web", 4)
    for action in ("add-worker", "run-deployment"):
        Click(ClusterView(run), ActionRequest(action=action, of="cluster"))
    step("four", "stage", "host:worker-1")
    text = lesson_text(run, RecordRequest(title="mine", from_ns=from_ns, steps=tuple(steps)))
    assert pod["name"] not in text and "peer: worker-1" in text and "addWorker" in text
    lesson = read(text + "  - {say: end, do: [expect: apps.web.ready == 4, wait: \"'web-2' in apps\"]}\n").lesson
    first, second, _ = lesson.parts[0].steps
    assert (first.say, first.show, first.subjects) == ("gone: {a} #b", "applications", ("app=web",))
    assert (second.show, second.subjects) == ("machines", ("worker-1",))
    (trial,) = checking.trials(lesson)
    assert checking.play(trial, 3).progress.state == "done"


def test_each_setting_of_the_lectures_file_leads_to_things_in_the_picture() -> None:
    run = SceneContext(Simulation(7, cluster_of("lecture")), "file")
    focus = cluster_file.focus_of(run, cluster_text("lecture"), ["etcd.external.endpoints"])
    things = {line.text.strip(): line.things for line in focus.file}
    assert [text for text, found in things.items() if not found] == [line.text for line in focus.file[:3]]
    assert things["- https://etcd2.example.com:2379"] == ("member-1",)
    assert things["networking:"] == ("services", "pods") and things['audit-log-maxage: "30"'] == ("audit",)
    assert things["kubernetesVersion: v1.28.0"] == ("api", "scheduler", "manager")
    assert sum(line.chosen for line in focus.file) == 4
    drawn = focus.figure.model_dump_json()
    assert all(f'"id":"{thing}"' in drawn for found in things.values() for thing in found)
    assert "10.96.0.1" in drawn and "v1.28.0" in drawn
