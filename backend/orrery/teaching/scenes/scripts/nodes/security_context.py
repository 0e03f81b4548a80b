"""A security context takes rights from a container: what the program notices, and what it needs instead."""

from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import uid_of
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, Show, Wait, say
from orrery.teaching.scenes.terminal import output

STRICT, CAREFUL = "strict", "careful"
READ_ONLY = {"readOnlyRootFilesystem": True}
FOLDERS = ("/var/cache/nginx", "/run")
LINES = {
    "logs": f"kubectl logs {STRICT}",
    "write": f"kubectl exec {CAREFUL} -- sh -c 'id; touch /etc/new; ls -ld /var/cache/nginx'",
}
_type = terminal.typed(LINES)


def _careful() -> dict[str, Any]:
    mounts = [{"name": "writable", "mountPath": path, "subPath": path[1:]} for path in FOLDERS]
    context = {**READ_ONLY, "capabilities": {"drop": ["NET_RAW", "MKNOD"]}}
    return manifests.pod(
        CAREFUL, container={"securityContext": context, "volumeMounts": mounts},
        volumes=[{"name": "writable", "emptyDir": {}}], securityContext={"fsGroup": 2000},
    )


def _inside(aspect: str, *names: str) -> Show:
    return focus.picture("pod-inside", lambda run: [f"{aspect}:{uid_of(state.pods(run, name)[0])}" for name in names])


SCENE = Scene(
    id="security-context",
    title=localized("A container with fewer privileges"),
    text=localized(
        "A read-only root file system protects a container's programs from tampering. The server then needs volumes "
        "for the files it writes.",
    ),
    steps=(
        START,
        Do("apply it", lambda run: run.actions.apply([
            manifests.pod(STRICT, container={"securityContext": READ_ONLY})])),
        Wait("it crashes", lambda run: state.pod_status(run, STRICT) in ("Error", "CrashLoopBackOff"), MINUTE),
        *_type("logs"),
        Expect("the log says why", lambda run: "Read-only file system" in output(run, "logs")),
        say("This nginx container cannot write to its root file system, so it crashes on startup.",
            _inside("files", STRICT)),
        Do("apply one with volumes for these folders", lambda run: run.actions.apply([_careful()])),
        Wait("it runs", lambda run: state.ready_pods(run, CAREFUL), MINUTE),
        *_type("write"),
        Expect("the root is read-only, the volume is not", lambda run: all(
            words in output(run, "write") for words in ("groups=0(root),2000", "Read-only file system", "rwxrws"))),
        say("nginx runs once we mount volumes for the two directories it needs. Everything else stays read-only.",
            _inside("files", CAREFUL)),
        say("The kubelet passes the security context to the runtime, which starts the container with those privileges.",
            _inside("rights", CAREFUL)),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
