"""How each container runtime words the same failure."""

from __future__ import annotations

from orrery.kernel import RpcFailure
from orrery.machinery.workloads.runtimes import CONTAINERD, DOCKER, RuntimeKind, familiar
from orrery.userland.image import Reference

START_ERROR, CANNOT_RUN = "StartError", "ContainerCannotRun"  # the reasons of containerd and Docker
_RUNC = "runc create failed: unable to start container process: error during container init"


def start_failure(kind: RuntimeKind, problem: str) -> tuple[int, str, str]:
    """The exit code, reason and message of a container whose program cannot begin."""
    cause = f"failed to create shim task: OCI runtime create failed: {_RUNC}: {problem}: unknown"
    if kind is not DOCKER:
        return 128, START_ERROR, f"failed to create containerd task: {cause}"
    code = 126 if problem.endswith("permission denied") else 128 if problem.endswith("not permitted") else 127
    return code, CANNOT_RUN, f"failed to create task for container: {cause}"


def creation_failure(problem: str, timestamp: str) -> str:
    """CRI-O's message for a program that cannot begin: it quotes runc's log."""
    quoted = problem.replace('"', '\\"')
    return f'container create failed: time="{timestamp}" level=error msg="{_RUNC}: {quoted}"'


def sandbox_failure(kind: RuntimeKind, sandbox_id: str, problem: str, timestamp: str) -> str:
    """The message for a sandbox that runc cannot set up."""
    if kind.checks_at_creation:
        return creation_failure(problem, timestamp)
    return f'failed to start sandbox "{sandbox_id}": {start_failure(kind, problem)[2]}'


def pull_failure(kind: RuntimeKind, reference: Reference, failure: RpcFailure) -> RpcFailure:
    """A registry's refusal in the runtime's words. ``failure``: in containerd's."""
    is_missing = failure.code == "NotFound" and failure.message.endswith(f"{reference}: not found")
    if kind is CONTAINERD or not (is_missing or "pull access denied" in failure.message):
        return failure
    repository = f"{reference.registry}/{reference.repository}"
    if kind is DOCKER:
        why = f"manifest for {familiar(str(reference))} not found: manifest unknown" if is_missing else (
            f"pull access denied for {familiar(repository)}, repository does not exist or may require 'docker login'"
        )
        return RpcFailure("Unknown", f"Error response from daemon: {why}")
    why = "manifest unknown" if is_missing else "requested access to the resource is denied"
    return RpcFailure("Unknown", f"reading manifest {reference.digest or reference.tag} in {repository}: {why}")
