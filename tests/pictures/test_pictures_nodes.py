"""The pictures of Pods on their nodes and of monitoring show what happened in the run."""

from itertools import pairwise

import pytest
from scene_figures import parts_of, shown_by, text_of
from terminal_client import default_run

from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Bar, Box, Plot
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.pictures.nodes.metrics import metric_of
from orrery.teaching.scenes import SCENES, manifests, run_headless

pytestmark = pytest.mark.integration

OF_PODS = ("resources", "metrics", "pod-timeline", "pod-inside", "runtime-calls", "runtimes", "images")
MIB = 1 << 20


def parts(scene: str, frame: int, kind: type) -> list:
    return list(parts_of(shown_by(scene)[frame].figure, kind))


def labels(scene: str, frame: int) -> list[str]:
    return [text_of(arrow.label).replace("\u200b", "") for arrow in parts(scene, frame, Arrow)]


def test_calls_to_the_runtime_lead_to_what_they_made_or_removed() -> None:
    calls = zip(labels("pod-life", 0), parts("pod-life", 0, Arrow), strict=True)
    assert [(label, arrow.count, arrow.target) for label, arrow in calls] == [
        ("RunPodSandbox", 1, "sandbox"), ("IP", 1, "address"), ("PullImage", 3, "images"),
        ("StartContainer", 3, "containers"),
    ]
    assert labels("pod-life", 3) == ["StopContainer", "IP", "RemovePodSandbox"]
    assert [box.id for box in parts("pod-life", 3, Box) if box.removed] == ["address", "containers"]


def test_the_time_line_has_the_kubelets_waits() -> None:
    assert len(parts("crash-loop", 0, Bar)) == 1
    assert [[text_of(wait.label) for wait in parts("crash-loop", frame, Bar)[1].stretches] for frame in (1, 2)] == [
        ["CrashLoopBackOff"], ["10 s", "20 s", "40 s"]]


def test_the_time_line_has_init_containers_before_the_others() -> None:
    sandbox, init, web, _ = (row.stretches[0] for row in parts("pod-life", 1, Bar))
    assert sandbox.start < init.start < init.end < web.start
    assert init.end - init.start == pytest.approx(3, abs=0.2)


def test_traffic_follows_readiness_and_a_restart_follows_liveness() -> None:
    container, probe, traffic = parts("probes", 1, Bar)
    assert [each.tone for each in probe.stretches] == ["wait", "ok", "bad"]
    passing, used = probe.stretches[1], traffic.stretches[0]
    assert (used.start, used.end) == pytest.approx((passing.start, passing.end), abs=1.5)
    assert len(container.stretches) == 1
    container, probe = parts("probes", 2, Bar)
    first, second = container.stretches
    assert probe.pins[0].at <= first.end <= second.start


def test_use_is_drawn_against_request_and_limit() -> None:
    (memory,), (cpu,) = parts("resource-limits", 0, Bar), parts("resource-limits", 2, Bar)
    assert [pin.at for pin in memory.pins] == [32 * MIB, 128 * MIB]
    assert 32 * MIB < memory.stretches[-1].end < 128 * MIB
    assert cpu.stretches[-1].end == 200 and "throttled" in text_of(cpu.result)


def test_memory_reaches_the_limit_where_the_kernel_kills() -> None:
    (plot,) = parts("resource-limits", 1, Plot)
    assert [value for at, value in plot.curves[0].points if at == plot.moments[0].at] == [128 * MIB, 0]


def test_an_evicted_pod_is_drawn_with_what_it_used() -> None:
    node, modest, greedy = parts("resource-limits", 3, Bar)
    assert "MemoryPressure" in text_of(node.result) and "evicted" in text_of(greedy.result)
    assert modest.stretches[-1].end < modest.pins[0].at and greedy.stretches[-1].end > 6 * greedy.pins[0].at


def test_exec_ends_in_the_container_and_logs_at_a_file() -> None:
    assert [text_of(box.title) for box in parts("exec", 0, Box)][2:] == ["kubelet", "containerd", "clock"]
    assert sum(arrow.target == "client" for arrow in parts("exec", 1, Arrow)) >= 3
    assert [text_of(box.title) for box in parts("exec", 2, Box)][2:] == ["kubelet", "Log file"]


def test_an_image_is_refused_pulled_or_already_there() -> None:
    assert [text_of(arrow.label) for arrow in parts("image-pull", 0, Arrow) if arrow.refused] == ["not found"]
    assert labels("image-pull", 1)[-1].startswith("pulled")
    assert labels("image-pull", 2) == ["uses", "uses"]


def test_a_container_has_its_rights() -> None:
    assert [arrow.refused for arrow in parts("security-context", 1, Arrow)] == [True, False, False]
    assert [box.title for box in parts("security-context", 2, Box) if box.removed] == ["MKNOD", "NET_RAW"]


def test_a_sandboxed_container_has_its_own_kernel() -> None:
    assert ["gVisor" in text_of(tuple(parts("sandboxed-runtime", frame, Box))) for frame in (1, 2)] == [False, True]


def test_only_dockers_container_stops_with_its_runtime() -> None:
    tones = {box.title: box.tone for box in parts("container-runtimes", 2, Box)}
    assert [tones[name] for name in ("containerd", "Docker Engine", "on-containerd", "on-docker")] == [
        "bad", "bad", "ok", "bad"]


def test_an_alert_is_pending_for_the_time_of_its_rule() -> None:
    failing = [[box.title for box in parts("monitoring", frame, Box) if box.tone == "bad"] for frame in (0, 1)]
    assert not failing[0] and "kubelet" in failing[1]
    (plot,) = parts("monitoring", 2, Plot)
    pending, firing = plot.periods
    assert pending.end == firing.start == pytest.approx(pending.start + 30, abs=1)
    assert plot.curves[0].points[-1][1] == max(value for _, value in plot.curves[0].points) - 1


def test_the_dashboard_gets_the_api_servers_answer() -> None:
    assert "200 OK" in labels("dashboard", 0) and "403 Forbidden" in labels("dashboard", 1)


def test_an_autoscalers_metric_is_a_share_or_an_amount() -> None:
    def metrics(field: str, values: dict) -> list[dict]:
        return [{"type": "Pods", "pods": {"metric": {"name": "requests"}, field: values}}]

    spec = {"metrics": metrics("target", {"averageValue": "2"})}
    assert metric_of({"spec": spec}) == ("requests", None, 2, "")
    status = {"currentMetrics": metrics("current", {"averageValue": "500m"})}
    assert metric_of({"spec": spec, "status": status}) == ("requests", 0.5, 2, "")


def test_every_offered_subject_of_a_live_cluster_is_drawn_or_explained() -> None:
    run = default_run()
    run_headless(SCENES["image-pull"], run, lambda focus: None)
    run.actions.apply([manifests.pod("x" * 63), manifests.pod("invalid", image="NOT VALID")])
    run.kernel.run_for(25 * SECOND)
    for name in OF_PODS:
        picture, drawn = PICTURES[name], 0
        for subjects in [(), *((subject,) for subject, _ in picture.subjects(run))]:
            try:
                figure = picture.draw(run, Asked(subjects))
            except NothingToDraw:
                continue
            drawn += 1
            assert all(len(text_of(part.title)) <= 32 for part in parts_of(figure, Box | Bar))
            for plot in parts_of(figure, Plot):
                assert all(before[0] <= after[0] for before, after in pairwise(plot.curves[0].points))
        assert drawn >= 4, name
    for name in (*OF_PODS, "pod-connection", "monitoring", "dashboard"):
        with pytest.raises(NothingToDraw):
            PICTURES[name].draw(run, Asked(("pod:gone",)))
