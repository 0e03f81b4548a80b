"""etcd starts with the folder and the flags of its manifest, and can be restored in the usual ways."""

import pytest
from apart import booted
from terminal_client import TerminalClient, fresh

from orrery.machinery.resources import CONFIGMAPS
from orrery.run.simulation import Simulation
from orrery.teaching.lessons.clusters import cluster_of

pytestmark = pytest.mark.integration

MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"


def _small() -> TerminalClient:
    return TerminalClient(Simulation(7, cluster_of({"controlPlanes": 1, "workers": 1})), host="cp-1")


def _edit(terminal: TerminalClient, old: str, new: str, seconds: int = 25) -> None:
    assert terminal.run(f"sed -i 's#{old}#{new}#' {MANIFEST}") == ""
    terminal.wait(seconds)


def _names(terminal: TerminalClient) -> list[str]:
    """Of the user's ConfigMaps, which the API and the page must agree on."""
    run = terminal.simulation
    listed = [row.removeprefix("configmap/") for row in terminal.run("kubectl get configmaps -o name").split()]
    shown = [each.name for each in run.projections.objects.all_of(CONFIGMAPS) if each.namespace == "default"]
    assert listed == sorted(shown) and not run.kernel.faults.bugs
    return [name for name in listed if name != "kube-root-ca.crt"]


def _log(terminal: TerminalClient) -> str:
    return terminal.run("crictl logs $(crictl ps -a --name etcd -q | head -1)")


def test_etcd_uses_the_folder_that_its_manifest_mounts() -> None:
    terminal = booted(_small)
    terminal.run("kubectl create configmap early; etcdctl snapshot save /opt/a.db; kubectl create configmap later")
    terminal.wait(30)
    terminal.run("etcdutl snapshot restore /opt/a.db --data-dir /var/lib/etcd-restored")
    _edit(terminal, "path: /var/lib/etcd", "path: /var/lib/etcd-restored")
    assert _names(terminal) == ["early"]
    terminal.run("kubectl create deployment web --image=nginx; kubectl rollout status deployment web", limit_s=90)


def test_an_empty_folder_starts_an_empty_cluster_and_the_old_one_can_come_back() -> None:
    terminal = booted(_small)
    terminal.run("kubectl create configmap early")
    _edit(terminal, "path: /var/lib/etcd", "path: /var/lib/etcd-empty")
    assert terminal.run("etcdctl get /registry/configmaps/default/early --keys-only") == ""
    _edit(terminal, "etcd-empty", "etcd", 60)
    assert _names(terminal) == ["early"]


def test_wrong_flags_end_etcd_with_its_message() -> None:
    terminal = booted(_small)
    terminal.run(f"cp {MANIFEST} /opt/etcd.yaml")
    for old, new, message in (
        ("peer-urls=https://10.0.0.11", "peer-urls=https://10.0.0.99", "cannot assign requested address"),
        ("client-urls=https://127.0.0.1:2379", "client-urls=https://127.0.0.1:2380", "address already in use"),
        ("--name=cp-1#--name=other#; s#data-dir=.*", "data-dir=/new", "find local name"),
    ):
        terminal.run(f"cp /opt/etcd.yaml {MANIFEST}")
        _edit(terminal, old, new, 5)
        assert message in _log(terminal)


def test_a_restore_under_a_running_member_counts_after_its_restart() -> None:
    terminal = booted(_small)
    terminal.run("kubectl create configmap early; etcdctl snapshot save /opt/a.db; kubectl create configmap later")
    terminal.run("mv /var/lib/etcd /var/lib/old; kubectl create configmap last")
    assert "restored snapshot" in terminal.run("etcdctl snapshot restore /opt/a.db --data-dir /var/lib/etcd")
    assert _names(terminal) == ["early", "last", "later"]
    terminal.run("rm -r /var/lib/old")
    terminal.wait(70)
    assert _names(terminal) == ["early"]


def test_the_survivors_database_is_restored_without_its_checksum() -> None:
    terminal = fresh(host="cp-1")
    terminal.run("kubectl create configmap kept; sleep 1")
    for host in ("cp-2", "cp-3"):
        terminal.simulation.kernel.faults.apply("crash-host", host=host)
    terminal.run("mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 20")
    terminal.run("cp /var/lib/etcd/member/snap/db /root/db; mv /var/lib/etcd /var/lib/etcd.old")
    url = "https://10.0.0.11:2380"
    restore = (f"etcdutl snapshot restore /root/db --data-dir /var/lib/etcd --name cp-1 --initial-cluster cp-1={url} "
               f"--initial-advertise-peer-urls {url}")
    assert "snapshot missing hash but --skip-hash-check=false" in terminal.run(restore)
    assert "restored snapshot" in terminal.run(f"{restore} --skip-hash-check")
    terminal.run("mv /tmp/*.yaml /etc/kubernetes/manifests; sleep 40", limit_s=50)
    assert _names(terminal) == ["kept"]
    terminal.simulation.kernel.faults.apply("restart-host", host="cp-2")
    terminal.wait(15)
    assert "cluster ID mismatch" in _log(terminal) and len(terminal.run("etcdctl member list").splitlines()) == 1
