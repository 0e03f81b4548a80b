"""``kubectl exec``"""

from __future__ import annotations

from orrery.terminal.kubectl import attaching
from orrery.terminal.kubectl.errors import Exit, error, usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.logs import default_container, pod_of


async def run(kubectl: Kubectl) -> int:
    flags, words = kubectl.flags, kubectl.arguments
    if not words:
        raise error("pod, type/name or --filename must be specified")
    if flags.dash_at < 0 and len(words) > 1:
        raise usage("exec", "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
    command = words[max(1, flags.dash_at):]
    if not command:
        raise error("you must specify at least one command for the container")
    pod = await pod_of(kubectl, words[0])
    phase = (pod.get("status") or {}).get("phase", "")
    if phase in ("Succeeded", "Failed"):
        raise error(f"cannot exec into a container in a completed pod; current phase is {phase}")
    container = flags["container"] or default_container(kubectl, pod)
    code = await attaching.converse(kubectl, pod, container, tty=flags["tty"], command=command)
    if code == 0:
        return 0
    kubectl.err(f"command terminated with exit code {code}\n")
    raise Exit(code)


VERB = Verb(
    "exec", "Execute a command in a container", "(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...]", run,
    writes=True, completes="pod",
    flags=(Flag("container", "", "Container name.", short="c"), *attaching.FLAGS),
    examples="""
# Get output from running the 'date' command from pod mypod, using the first container by default
kubectl exec mypod -- date

# Start a shell in it; 'exit' ends it
kubectl exec -it mypod -- sh

# Check the health of an etcd member
kubectl exec -n kube-system etcd-cp-1 -- etcdctl endpoint health
""",
)
