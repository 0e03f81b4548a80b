"""Two of three members lose their disks, and the third starts a new cluster without a snapshot."""

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, etcd_shell, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

ALL = CONFIGMAPS.path("default")
MEMBERS = focus.picture("members")
SET = "echo {} > /tmp/etcd.env; cp /tmp/etcd.env /etc/default/etcd; systemctl restart etcd"


def _force(run: SceneRun) -> None:
    etcd_shell.type_line(run, "force", SET.format("ETCD_FORCE_NEW_CLUSTER=true"), etcd_shell.hosts(run)[0])


def _take_back(run: SceneRun) -> None:
    """Removes the flag, so that the next start does not remove the other members again, and adds a member."""
    first, second, *_ = etcd_shell.hosts(run)
    line = f"rm /etc/default/etcd; etcdctl member add {second} --peer-urls={etcd_shell.url_of(run, second)}"
    terminal.type_line(run, "added", line, host=first)


def _join(run: SceneRun) -> None:
    etcd_shell.type_line(run, "join", SET.format("ETCD_INITIAL_CLUSTER_STATE=existing"), etcd_shell.hosts(run)[1])


def _list(run: SceneRun) -> None:
    terminal.type_line(run, "members", "etcdctl member list", host=etcd_shell.hosts(run)[0])


def _config() -> ClusterConfig:
    """A cluster of its own: it is not the same afterwards."""
    return default_config()


SCENE = Scene(
    id="etcd-force-new",
    title=localized("A new cluster from one survivor"),
    text=localized(
        "The majority is lost, and there is no snapshot. The surviving member starts a new cluster from its own data.",
    ),
    steps=(
        Do("run two Pods", lambda run: run.actions.apply([manifests.deployment("steady", replicas=2)])),
        Wait("both are Ready", lambda run: len(state.ready_pods(run, "steady")) == 2, 2 * MINUTE, aside=True),
        START,
        Do("lose two disks", etcd_shell.lose_majority),
        Wait("they are gone", etcd_shell.finished),
        Do("write", lambda run: api.send(run, "lost", "POST", ALL, manifests.config_map("never", color="red"))),
        Wait("the write fails", lambda run: api.code(run, "lost") >= 500, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("Two of the three members lose their disks. The survivor cannot form a majority, so writes fail.", MEMBERS),
        Do("force it", _force),
        Wait("it has started", etcd_shell.finished),
        Wait("it leads", lambda run: state.etcd_leader(run) == f"{etcd_shell.hosts(run)[0]}/etcd", MINUTE),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "try"), 3 * MINUTE),
        Expect("all objects are there", lambda run: state.deployment(run, "steady") is not None),
        say("With --force-new-cluster, the survivor becomes the only member. It can now accept writes on its own.",
            MEMBERS),
        Do("add a member", _take_back),
        Wait("it is added", lambda run: finished(run, "added") and " added to cluster " in output(run, "added")),
        Do("start it", _join),
        Wait("it has started", etcd_shell.finished),
        Wait("both lead and follow", lambda run: state.etcd_leader(run), MINUTE),
        Do("list", _list),
        Wait("it answers", lambda run: finished(run, "members"), MINUTE),
        Expect("two members", lambda run: output(run, "members").count(", started, ") >= 1
               and len(output(run, "members").splitlines()) == 2),
        Do("leave", lambda run: terminal.close(run, "added", "members")),
        Wait("both take a write", lambda run: api.create_config_map(run, "two"), 3 * MINUTE),
        say("A second member joins with an empty disk and receives the leader's data.", MEMBERS),
        Do("scale", lambda run: run.actions.apply([manifests.deployment("steady", replicas=3)])),
        Wait("three are Ready", lambda run: len(state.ready_pods(run, "steady")) == 3, 3 * MINUTE),
        Wait("the Deployment counts them", lambda run: (
            dig(state.deployment(run, "steady"), "status", "readyReplicas") == 3)),
        say("The cluster is working again. The Deployment survived and now scales to three Pods.",
            focus.applications(focus.pods("steady"))),
    ),
    config=_config,
)
