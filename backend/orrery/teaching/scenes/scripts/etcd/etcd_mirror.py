"""`etcdctl make-mirror` copies all keys to a second etcd, which is always a little behind."""

from orrery.cluster import ClusterConfig, default_config
from orrery.cluster.config import standby_hosts
from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.kv import KeyValue
from orrery.kernel import MILLISECOND, MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.pictures.etcd.etcd_state import key_count
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

KEY = b"/registry/configmaps/default/settings"
STANDBY = "standby-1/etcd"
COPIED = f"key:{KEY.decode()}"
BOTH = focus.picture("copies", COPIED, focus.part("standby"))


def _there(run: SceneRun, member: str = STANDBY) -> KeyValue | None:
    """The key on that member."""
    part = run.cluster.parts[member]
    assert isinstance(part, EtcdMember)
    return part.machine.store.get(KEY)


def _count(run: SceneRun, member: str) -> int:
    part = run.cluster.parts[member]
    assert isinstance(part, EtcdMember)
    return key_count(part.machine.store)


def _color_there(run: SceneRun, color: bytes) -> bool:
    found = _there(run)
    return found is not None and b'"%b"' % color in found.value


def _behind(run: SceneRun) -> bool:
    """Whether the last write is stored here, but not in the mirror yet."""
    return dig(state.stored(run, CONFIGMAPS, "settings") or {}, "data", "color") == "blue" and not (
        _color_there(run, b"blue")
    )


def _config() -> ClusterConfig:
    """The default cluster and a second etcd."""
    return default_config().replace(standby=standby_hosts(1))


SCENE = Scene(
    id="etcd-mirror",
    title=localized("Mirroring to another cluster"),
    text=localized(
        "We copy all keys to a second etcd cluster, then keep copying changes as they happen. The mirror always lags "
        "slightly behind.",
    ),
    steps=(
        Do("create a ConfigMap", lambda run: run.actions.apply([manifests.config_map("settings", color="red")])),
        Wait("it is stored", lambda run: state.stored(run, CONFIGMAPS, "settings")),
        Expect("the other etcd does not have it", lambda run: _there(run) is None),
        START,
        Do("mirror", lambda run: terminal.type_line(
            run, "mirror", "etcdctl make-mirror https://standby-1:2379", host="cp-1")),
        Wait("it is there", lambda run: _color_there(run, b"red"), MINUTE),
        Wait("and everything else", lambda run: _count(run, STANDBY) == _count(run, "cp-1/etcd"), MINUTE),
        say("etcdctl make-mirror copies all keys to a second etcd cluster. Both now store the value red.", BOTH),
        Do("make it far", lambda run: run.actions.fault(
            "slow-link", a="cp-1", b="standby-1", extra_ns=100 * MILLISECOND)),
        Do("change it", lambda run: run.actions.apply([manifests.config_map("settings", color="blue")])),
        Wait("the copy lags behind", _behind),
        say("The mirror is always a little behind. If the original failed now, the change to blue would be lost.",
            BOTH),
        Wait("the copy has it", lambda run: _color_there(run, b"blue")),
        Expect("the copy has its own revisions", lambda run: (
            _there(run).mod_revision != _there(run, "cp-1/etcd").mod_revision)),  # type: ignore[union-attr]
        say("The mirror catches up. Key versions match, but revision numbers differ.",
            focus.picture("revisions", COPIED, focus.part("standby"))),
        Do("delete it", lambda run: run.actions.delete(CONFIGMAPS.plural, "default", "settings")),
        Wait("it is gone there as well", lambda run: _there(run) is None),
        say("Deletions are copied too, so a mirror is no substitute for a backup.", BOTH),
        Do("ask the copy", lambda run: terminal.type_line(
            run, "asked", "etcdctl --endpoints https://standby-1:2379 get /registry/minions/ --prefix --keys-only",
            host="cp-1")),
        Wait("it answers", lambda run: finished(run, "asked")),
        Expect("the nodes are there", lambda run: all(
            f"/registry/minions/{name}" in output(run, "asked") for name in state.workers(run))),
        Do("Ctrl-C", lambda run: terminal.interrupt(run, "mirror")),
        Wait("it has ended", lambda run: finished(run, "mirror")),
        Do("leave", lambda run: terminal.close(run, "mirror", "asked")),
    ),
    config=_config,
)
