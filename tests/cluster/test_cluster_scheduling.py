"""Cluster files with a scheduler configuration, and the error messages for invalid ones."""

from pathlib import Path

import pytest
from cluster_files import refused

from orrery.client.events import LeadershipChanged
from orrery.cluster import ConfigError, build, load, parse
from orrery.cluster.scheduling import CONFIG_PATH
from orrery.kernel import SECOND, Kernel, ProcessExited
from orrery.run.documents import RunError, document_of, read_run, to_text
from orrery.scheduler import Scheduler
from orrery.scheduler.events import SchedulerStarted

OURS = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
KUBEADM = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
HEAD = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
PROFILE = "profiles:\n- schedulerName: tight\n  plugins: {score: {enabled: [{name: ImageLocality, weight: 9}]}}\n"
INLINE = OURS + "scheduler:\n" + "".join(f"  {line}\n" for line in (HEAD + PROFILE).splitlines())


def test_the_scheduler_uses_the_configuration_in_the_cluster_file() -> None:
    kernel = Kernel(3)
    started: list[SchedulerStarted] = []
    kernel.trace.subscribe(lambda event: started.append(event) if isinstance(event, SchedulerStarted) else None)
    cluster = build(kernel, parse(INLINE + "kubernetesVersion: v1.28.0\n"))
    cluster.boot()
    scheduler = cluster.parts["cp-1/kube-scheduler"]
    assert isinstance(scheduler, Scheduler)
    assert [event.profile for event in started] == ["tight"]
    assert dict(started[0].weights)["ImageLocality"] == 9
    assert scheduler.config.release == (1, 28)


def test_each_control_plane_has_the_scheduler_configuration_on_its_disk() -> None:
    kernel = Kernel(3)
    build(kernel, parse(INLINE))
    assert b"schedulerName: tight" in (kernel.hosts["cp-1"].disk.read(CONFIG_PATH) or b"")


def test_the_configuration_can_be_inline_a_second_document_or_a_separate_file(tmp_path: Path) -> None:
    beside = parse(f"{OURS}---\n{HEAD}{PROFILE}").scheduler
    (tmp_path / "scheduler.yaml").write_text(HEAD + PROFILE)
    (tmp_path / "cluster.yaml").write_text(OURS + "scheduler: scheduler.yaml\n")
    assert load(tmp_path / "cluster.yaml").scheduler == beside == parse(INLINE).scheduler


def test_the_file_named_by_kubeadms_config_flag_must_exist_beside_the_cluster_file(tmp_path: Path) -> None:
    flag = KUBEADM + "scheduler: {extraArgs: [{name: config, value: /etc/kubernetes/my-scheduler.yaml}]}\n"
    (tmp_path / "cluster.yaml").write_text(flag)
    with pytest.raises(ConfigError, match="line 3.*my-scheduler.yaml beside it"):
        load(tmp_path / "cluster.yaml")
    (tmp_path / "my-scheduler.yaml").write_text(HEAD + PROFILE)
    assert load(tmp_path / "cluster.yaml").scheduler == parse(f"{flag}---\n{HEAD}{PROFILE}").scheduler


def test_an_error_is_reported_with_its_line_and_field() -> None:
    wrong = INLINE.replace("ImageLocality", "ImageLocalty")
    message = refused(wrong)
    assert message.startswith("line 10, scheduler.profiles[0].plugins.score.enabled[0].name: there is no plugin")
    assert "did you mean ImageLocality?" in message


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (OURS + "scheduler: scheduler.yaml\n", "files cannot be read here"),
        (INLINE + f"---\n{HEAD}", "the file also contains a separate KubeSchedulerConfiguration"),
        (OURS + "scheduler: {profiles: []}\n", "line 5, scheduler: apiVersion is missing"),
        (OURS + "scheduler: []\n", "line 5, scheduler: must be a mapping"),
        (KUBEADM + "scheduler: {extraArgs: {config: /etc/x.yaml}}\n", "/etc/x.yaml was not provided"),
    ],
)
def test_an_impossible_configuration_is_rejected_in_one_sentence(text: str, words: str) -> None:
    assert words in refused(text)


def test_a_scheduler_that_cannot_read_its_configuration_exits_with_an_error() -> None:
    kernel = Kernel(3)
    cluster = build(kernel, parse(INLINE))
    cluster.boot()
    process = kernel.process("cp-1/kube-scheduler")
    ends: list[str] = []
    kernel.trace.subscribe(lambda event: ends.append(event.reason) if isinstance(event, ProcessExited) else None)
    kernel.hosts["cp-1"].disk.install(CONFIG_PATH, f"{HEAD}percentageOfNodesToScore: 200\n".encode())
    process.crash()
    process.start()
    kernel.run_for(60 * SECOND)
    assert f"{CONFIG_PATH}: percentageOfNodesToScore: must be a whole number from 0 to 100, not 200" in ends
    assert not kernel.faults.bugs


PLUGIN = """
from orrery.scheduler.framework import FilterCheck, FilterPlugin, unresolvable
class Nowhere(FilterPlugin):
    weight = 3
    def pre_filter(self, pod, snapshot):
        return Never()
class Never(FilterCheck):
    def filter(self, node):
        return unresolvable("node(s) are not to be had")
"""


def test_custom_plugins_are_loaded_from_a_python_file_beside_the_cluster_file(tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(PLUGIN)
    (tmp_path / "cluster.yaml").write_text(OURS + "scheduler: {plugins: [{file: mine.py}]}\n")
    config = load(tmp_path / "cluster.yaml")
    assert [file.name for file in config.scheduler_plugins] == ["mine.py"]
    (profile,) = (config.scheduler or {})["profiles"]
    assert profile == {"plugins": {"multiPoint": {"enabled": [{"name": "Nowhere", "weight": 3}]}}}
    kernel = Kernel(3)
    cluster = build(kernel, config)
    cluster.boot()
    scheduler = cluster.parts["cp-1/kube-scheduler"]
    assert isinstance(scheduler, Scheduler)
    assert any(plugin.name == "Nowhere" for plugin in scheduler.profiles["default-scheduler"].filters)


def test_a_scheduler_configuration_can_enable_custom_plugins(tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(PLUGIN)
    (tmp_path / "s.yaml").write_text(HEAD + "profiles: [{schedulerName: a}, {schedulerName: b, plugins: "
                                     "{multiPoint: {enabled: [{name: Nowhere}]}}}]\n")
    text = OURS + "scheduler: {configuration: s.yaml, plugins: [{file: mine.py}]}\n"
    config = parse(text, base=tmp_path)
    assert "plugins" not in (config.scheduler or {})["profiles"][0]
    with pytest.raises(ConfigError, match=r"s.yaml.*there is no plugin Nowhere"):
        parse(OURS + "scheduler: s.yaml\n", base=tmp_path)


def test_an_invalid_plugin_file_is_reported_with_the_lines_in_both_files(tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text("\nimport os\n")
    with pytest.raises(ConfigError, match=r"line 5, scheduler.plugins\[0\].file: mine.py, line 2: ImportError"):
        parse(OURS + "scheduler: {plugins: [{file: mine.py}]}\n", base=tmp_path)
    with pytest.raises(ConfigError, match=r"other.py cannot be read: No such file"):
        parse(OURS + "scheduler: {plugins: [{file: other.py}]}\n", base=tmp_path)


def test_a_run_file_omits_the_plugin_source_and_opens_only_if_the_same_plugin_is_loaded(tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(PLUGIN + "# another\n")
    config = parse(OURS + "scheduler: {plugins: [{file: mine.py}]}\n", base=tmp_path)
    document = document_of(Kernel(3), config)
    text = to_text(document)
    assert "not to be had" not in text
    assert read_run(text).cluster() == config
    elsewhere = text.replace(config.scheduler_plugins[0].sha256, "0" * 64)
    with pytest.raises(RunError, match="start orrery with --scheduler-plugin"):
        read_run(elsewhere).cluster()


def test_kubeadms_leader_election_flags_override_the_configuration() -> None:
    flags = "scheduler: {extraArgs: {leader-elect-lease-duration: 30s, leader-elect-resource-name: mine}}\n"
    config = parse(f"{KUBEADM}{flags}---\n{HEAD}leaderElection: {{resourceName: theirs, retryPeriod: 3s}}\n")
    assert (config.scheduler or {})["leaderElection"] == {
        "leaseDuration": "30s", "resourceName": "mine", "retryPeriod": "3s",
    }
    wrong = refused(f"{KUBEADM}scheduler: {{extraArgs: {{leader-elect-lease-duration: soon}}}}\n")
    assert wrong == "line 3, scheduler.extraArgs.leader-elect-lease-duration: " + (
        "must be a duration such as 15s or 1m30s, not 'soon'"
    )


def test_booting_does_not_wait_for_schedulers_without_leader_election() -> None:
    flags = "scheduler: {extraArgs: {leader-elect: 'false'}}\n"
    kernel = Kernel(3)
    leases: list[str] = []
    kernel.trace.subscribe(lambda event: leases.append(event.lease) if isinstance(event, LeadershipChanged) else None)
    build(kernel, parse(f"{KUBEADM}{flags}---\n{OURS}")).boot()
    assert leases == ["kube-system/kube-controller-manager"]
