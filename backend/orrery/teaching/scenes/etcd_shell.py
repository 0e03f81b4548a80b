"""Commands on all hosts of etcd, and a cluster restored from a snapshot."""

from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.server.membership import peer_url
from orrery.teaching.pictures.etcd import etcd_state
from orrery.teaching.scenes import state, terminal
from orrery.teaching.scenes.scene import Do, SceneRun, Step, Wait
from orrery.teaching.scenes.terminal import output

DATA = DATA_DIRECTORY
BUMP = 1_000_000_000


def hosts(run: SceneRun) -> list[str]:
    return [host.name for host in run.cluster.config.etcd_hosts]


def url_of(run: SceneRun, host: str) -> str:
    """The peer URL of the member on a host, as in its static Pod."""
    return peer_url(run.cluster.kernel.hosts[host].ip)


def type_line(run: SceneRun, what: str, line: str, *where: str) -> None:
    """Types a line on each host. HOST in it stands for the host's name, and URL for its peer URL."""
    places = where or tuple(hosts(run))
    for host in places:
        text = line.replace("HOST", host).replace("URL", url_of(run, host))
        terminal.type_line(run, f"{what} on {host}", text, host=host)
    run.notes["typed"] = [f"{what} on {host}" for host in places]


def lose_majority(run: SceneRun) -> None:
    """All members but the first lose their disks."""
    type_line(run, "loss", f"systemctl stop etcd; rm -r {DATA}", *hosts(run)[1:])


def finished(run: SceneRun) -> bool:
    """Whether all commands typed last have finished. Closes their terminals then."""
    notes = run.notes["typed"]
    if not all(terminal.finished(run, note) for note in notes):
        return False
    terminal.close(run, *notes)
    run.notes["typed"] = []
    return True


def restore(run: SceneRun, file: str, token: str) -> None:
    """Restores the same snapshot on each host, as a new cluster with this token."""
    members = ",".join(f"{host}={url_of(run, host)}" for host in hosts(run))
    type_line(run, "restore", f"etcdutl snapshot restore {file} --data-dir {DATA} --name HOST "
               f"--initial-cluster {members} --initial-cluster-token {token} "
               f"--initial-advertise-peer-urls URL --bump-revision {BUMP} --mark-compacted")


def restored(run: SceneRun) -> bool:
    return all("restored snapshot" in output(run, f"restore on {host}") for host in hosts(run))


def has_formed(run: SceneRun) -> bool:
    """Whether every member runs and knows the leader."""
    members = etcd_state.members(run)
    return bool(state.etcd_leader(run)) and all(etcd_state.is_running(each) and each.raft.leader for each in members)


def restore_cluster(file: str, token: str) -> tuple[Step, ...]:
    """Stops API servers and members, restores the snapshot on every host, and starts them again."""
    return (
        Do("stop everything", lambda run: type_line(
            run, "stop", f"systemctl stop kube-apiserver etcd; rm -rf {DATA}")),
        Wait("everything is stopped", finished),
        Do("restore", lambda run: restore(run, file, token)),
        Wait("all data directories are restored", lambda run: restored(run) and finished(run)),
        Do("start", lambda run: type_line(run, "start", "systemctl start etcd kube-apiserver")),
        Wait("everything is started", finished),
    )
