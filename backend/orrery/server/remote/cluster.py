"""Connects this process with a Ray cluster."""

import contextlib
import os
import socket
from typing import Any

from orrery.run.release import release
from orrery.system.features import require_unix
from orrery.system.python import folder_for_ray

REACHED_WITHIN_S = 5.0
OLDEST_RAY = (2, 61)  # earlier ones ask for no token unless RAY_AUTH_MODE is set, and before 2.52 never
INSTALL_RAY = "run \"pip install '.[ray]'\" in Orrery's checkout, or with its wheel's file name in place of the dot"


class RemoteError(Exception):
    """Other machines cannot be used; the message is one sentence without its full stop."""


def connect(address: str) -> Any:
    """The module `ray`, connected with the cluster at HOST:PORT. Raises RemoteError or NeedsUnix."""
    require_unix("--ray")
    try:
        import ray
        from ray.exceptions import AuthenticationError
    except ImportError:
        raise RemoteError(f"Ray is missing or too old: {INSTALL_RAY}") from None
    if tuple(map(int, ray.__version__.split(".")[:2])) < OLDEST_RAY:
        raise RemoteError(f"Ray {ray.__version__} is too old and may allow anyone to run programs: {INSTALL_RAY}")
    _check_reachable(address)
    try:
        with contextlib.chdir(folder_for_ray()):
            ray.init(address=address, configure_logging=False, log_to_driver=False)
    except AuthenticationError:
        raise RemoteError(
            f"the Ray cluster at {address} rejected this user: copy ~/.ray/auth_token from its first machine"
        ) from None
    except (ConnectionError, RuntimeError) as error:
        reason = " ".join(str(error.__cause__ or error).split())
        if "Version mismatch" in reason:
            raise RemoteError(f"the versions of Ray or Python differ: {reason.partition(': ')[2]}") from None
        raise RemoteError(
            f"this machine is not part of the Ray cluster at {address}: run 'ray start --address={address}' here first"
        ) from None
    return ray


def differs(machine: str, known: str) -> str:
    """The message for a machine with another release of Orrery."""
    return f"{machine} has Orrery {known}, and this machine has {release()}: install the same release on all machines"


def _check_reachable(address: str) -> None:
    """Ray itself would wait for minutes, and then end this process."""
    host, _, port = address.rpartition(":")
    if not (host and port.isdecimal() and 0 < int(port) < 1 << 16) or "/" in host:
        raise RemoteError(f"'{address}' is not the address of a Ray cluster: write HOST:PORT, such as 10.0.0.1:6379")
    try:
        socket.create_connection((host.strip("[]"), int(port)), REACHED_WITHIN_S).close()
    except OSError as error:
        raise RemoteError(f"no Ray cluster can be reached at {address}: {error.strerror or error}") from None
    if os.environ.get("RAY_USE_TLS", "0") in ("", "0"):
        _check_grpc(address)


def _check_grpc(address: str) -> None:
    import grpc

    with grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)]) as channel:
        try:
            grpc.channel_ready_future(channel).result(REACHED_WITHIN_S)
        except grpc.FutureTimeoutError:
            raise RemoteError(f"the server at {address} is not a Ray cluster") from None
