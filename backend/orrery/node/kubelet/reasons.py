"""Why a kubelet has not started or removed a Pod, and what it waits for on its node."""

from orrery.client.reasons import Reason, reason

# The kubelet's loops that give reasons.
POD_WORKERS, POD_WATCH, REGISTRATION, EVICTION_MANAGER = "pod-workers", "pod-watch", "registration", "eviction-manager"

# -- about a Pod


@reason("ImagePulling")
class ImagePulling(Reason):
    """`is_queued`: the node pulls other images first."""

    image: str
    is_queued: bool


@reason("StartFailed")
class StartFailed(Reason):
    """`state` is the reason in the container's status, such as ErrImagePull. The kubelet keeps trying."""

    outlook = "blocked"

    state: str
    message: str


@reason("VolumesAwaited")
class VolumesAwaited(Reason):
    """A volume is not attached to the node yet."""


@reason("RestartBackOff")
class RestartBackOff(Reason):
    """`ending` is the runtime's word for how the container ended, such as OOMKilled."""

    outlook = "blocked"

    container: str
    exit_code: int
    ending: str
    back_off_s: float
    from_ns: int
    due_ns: int


@reason("InitAwaited")
class InitAwaited(Reason):
    container: str


@reason("HookAwaited")
class HookAwaited(Reason):
    """A container's postStart hook runs."""

    container: str


@reason("ProbeAwaited")
class ProbeAwaited(Reason):
    """A container runs, but its startup or readiness probe has not passed."""

    container: str
    probe: str
    initial_delay_s: int
    period_s: int


@reason("StopAwaited")
class StopAwaited(Reason):
    """Containers have been asked to stop, and are killed at `due_ns`."""

    grace_s: int
    due_ns: int
    has_hook: bool


@reason("RuntimeFailed")
class RuntimeFailed(Reason):
    outlook = "blocked"

    message: str


# -- about a Node


@reason("RegistrationFailed")
class RegistrationFailed(Reason):
    """A kubelet that has just started gets no Pods from the API server until it has registered."""

    outlook = "blocked"


@reason("WatchBackOff")
class WatchBackOff(Reason):
    """The kubelet's watch of its Pods has failed, and it tries again at `due_ns`."""

    due_ns: int


@reason("NodeDeleted")
class NodeDeleted(Reason):
    """A kubelet registers its Node only when it starts."""

    outlook = "blocked"


@reason("ResourceShort")
class ResourceShort(Reason):
    """`signal` is below `threshold`. Without `is_evicting`, a soft threshold's grace period still runs."""

    outlook = "blocked"

    condition: str
    signal: str
    threshold: str
    is_evicting: bool


@reason("PressureHeld")
class PressureHeld(Reason):
    """The shortage is over, but its condition stays for the transition period."""

    condition: str
    transition_s: int
    due_ns: int


StartReason = ImagePulling | StartFailed | VolumesAwaited | RestartBackOff | InitAwaited | HookAwaited | ProbeAwaited
StopReason = StopAwaited | RuntimeFailed
OwnNodeReason = RegistrationFailed | WatchBackOff | NodeDeleted | ResourceShort | PressureHeld
