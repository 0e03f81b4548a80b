"""Fields of a container that its status complains about: image, user, command and memory limit."""

import re
from dataclasses import dataclass

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, node_name_of
from orrery.machinery.resources import NODES
from orrery.run.diagnosis.blockages.blockage import Blockage, FieldPath
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.facts.workloads.status import PULL_FAILURES
from orrery.run.words.names import cut

COMMAND_NOT_FOUND = 127  # a shell's exit code
SAME_KILL_NS = 5 * SECOND  # between a container's end and the Event that its node had no memory left
_NOT_EXECUTED = re.compile(r'exec: "(.*?)": (.*)')
_NAMED_USER = re.compile(r"non-numeric user \((.*?)\)")


@dataclass(frozen=True, slots=True)
class PodContainer:
    pod: Object
    path: FieldPath
    spec: Object
    status: Object

    @property
    def runs(self) -> bool:
        return dig(self.status, "state", "running") is not None

    @property
    def waiting(self) -> Object:
        return dict(dig(self.status, "state", "waiting", default={}))

    @property
    def last_end(self) -> Object:
        return dig(self.status, "state", "terminated") or dig(self.status, "lastState", "terminated") or {}

    def wrong(self, text: str, *path: str | int) -> Blockage:
        return Blockage(self.pod, (*self.path, *path), text)

    def wrong_here_or_in_pod(self, text: str, *path: str) -> Blockage:
        """For a field that the container inherits from the Pod unless it sets it."""
        is_own = dig(self.spec, *path) is not None
        return self.wrong(text, *path) if is_own else Blockage(self.pod, ("spec", *path), text)


def image(container: PodContainer, obstacle: str) -> Blockage | None:
    """`obstacle`: the message of the first failed pull. During the back-off, the status may not repeat it."""
    reason, name = container.waiting.get("reason"), cut(container.spec.get("image", ""))
    if reason not in PULL_FAILURES:
        return None
    message = container.waiting.get("message", "")
    if reason == "ImagePullBackOff" and "failed to" not in message:
        message = obstacle
    if reason == "ErrImageNeverPull":
        text = localized("is not allowed to pull {image}, and the image is not on its node", image=name)
        return container.wrong(text, "imagePullPolicy")
    if "401 Unauthorized" in message or "no basic auth" in message:
        text = localized("has no valid registry credentials for {image}", image=name)
        return Blockage(container.pod, ("spec", "imagePullSecrets"), text)
    if reason == "InvalidImageName":
        text = localized("has an invalid image name: {reason}", reason=cut(message.rpartition(": ")[2], 60))
    elif "repository does not exist" in message:
        text = localized("refers to a repository that does not exist or is private")
    elif "no such host" in message:
        text = localized("refers to a registry whose host does not exist")
    elif "code = NotFound" in message:
        text = localized("refers to an image or tag that the registry does not have")
    else:
        return None
    return container.wrong(text, "image")


def user(container: PodContainer) -> Blockage | None:
    message, name = container.waiting.get("message", ""), cut(container.spec.get("image", ""))
    if "runAsUser breaks non-root policy" in message:
        text = localized("is set to run as user 0, which runAsNonRoot forbids")
        return container.wrong_here_or_in_pod(text, "securityContext", "runAsUser")
    if "container has runAsNonRoot" not in message:
        return None
    if named := _NAMED_USER.search(message):
        text = localized(
            "needs a numeric runAsUser: {image} only specifies the user name {user}", image=name, user=cut(named[1]),
        )
    else:
        text = localized("must run as non-root, but {image} runs as root and runAsUser is not set", image=name)
    return container.wrong_here_or_in_pod(text, "securityContext", "runAsNonRoot")


def command(container: PodContainer) -> Blockage | None:
    end, name = container.last_end, cut(container.spec.get("image", ""))
    field = "args" if container.spec.get("args") and not container.spec.get("command") else "command"
    may_be_stopped = any(key in container.spec for key in ("lifecycle", "livenessProbe", "startupProbe"))
    if end.get("reason") == "StartError" and (found := _NOT_EXECUTED.search(end.get("message", ""))):
        program = cut(found[1])
        text = (
            localized("runs {program}, which is not executable", program=program)
            if "not found" not in found[2] and "no such file" not in found[2]
            else localized("runs {program}, which {image} does not contain", program=program, image=name)
        )
    elif end.get("exitCode") == COMMAND_NOT_FOUND and not container.status.get("ready"):
        field = "args" if container.spec.get("args") else "command"  # there the script is
        text = localized("exits with code 127: the shell could not find a command (see the log)")
    elif end.get("exitCode") == 0 and container.waiting.get("reason") == "CrashLoopBackOff" and not may_be_stopped:
        text = localized("runs a program that exits, but the restart policy expects it to keep running")
    else:
        return None
    return container.wrong(text, field)


def memory(evidence: Evidence, container: PodContainer) -> Blockage | None:
    """Nothing if the whole node had no memory left: then the container may have been below its limit."""
    path = ("resources", "limits", "memory")
    limit = dig(container.spec, *path) or dig(container.pod, "spec", *path)
    if container.last_end.get("reason") != "OOMKilled" or not limit:
        return None
    node = evidence.get(NODES, "", node_name_of(container.pod))
    exits = [fact for fact in evidence.facts(container.pod, "exited") if fact.part == container.spec["name"]]
    shortages = evidence.events(node, "SystemOOM") if node is not None and exits else []
    if any(time_ns > exits[-1].time_ns - SAME_KILL_NS for time_ns, _ in shortages):
        return None
    text = localized("needs more memory than its limit of {limit}", limit=cut(limit))
    return container.wrong_here_or_in_pod(text, *path)
