"""An image that does not exist, one that is pulled, and one that is already on the node."""

from orrery.kernel import SECOND, MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES
from orrery.node.events import ImagePulled
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

IMAGES = tuple(f"mariadb:11.{minor}" for minor in range(4, 40))


def _full_name(image: str) -> str:
    return f"docker.io/library/{image}"


def _apply_first(run: SceneRun) -> None:
    """Applies a Pod with an image that no node has yet."""
    nodes = [state.stored(run, NODES, node) for node in state.workers(run)]
    there = {name for node in nodes for image in dig(node, "status", "images", default=[]) for name in image["names"]}
    run.notes["image"] = next(image for image in IMAGES if _full_name(image) not in there)
    trace.listen(run, ImagePulled, MessageSent)
    run.actions.apply([manifests.pod("first", image=run.notes["image"])])


def _apply_second(run: SceneRun) -> None:
    """A second Pod on the same node."""
    run.notes["node"] = state.node_of(state.pods(run, "first")[0])
    trace.clear(run)
    run.actions.apply([manifests.pod("second", image=run.notes["image"], nodeName=run.notes["node"])])


def _image_calls(run: SceneRun) -> list[str]:
    """The kubelets' calls to the image API."""
    return [
        event.kind for event in trace.events(run, MessageSent, protocol="cri", part="request")
        if event.kind in ("PullImage", "ImageStatus")
    ]


SCENE = Scene(
    id="image-pull",
    title=localized("When an image cannot be pulled"),
    text=localized(
        "A missing image causes ErrImagePull, followed by ImagePullBackOff. A valid image is downloaded only once per "
        "node.",
    ),
    steps=(
        START,
        Do("apply it", lambda run: run.actions.apply([manifests.pod("typo", image="nginx:1.161")])),
        Wait("ErrImagePull", lambda run: state.pod_status(run, "typo") == "ErrImagePull", 30 * SECOND),
        Wait("ImagePullBackOff", lambda run: state.pod_status(run, "typo") == "ImagePullBackOff", 60 * SECOND),
        Wait("an Event says that it failed", lambda run: state.events_about(run, "typo", "Failed"), 30 * SECOND),
        say("The registry has no image with this tag, so the Pod is stuck in ImagePullBackOff.",
            focus.picture("images", focus.pod("typo"))),
        Do("correct the image", lambda run: run.actions.apply([manifests.pod("typo", image="nginx:1.27")])),
        Do("apply a first Pod", _apply_first),
        Wait("it is Ready", lambda run: state.ready_pods(run, "first"), 120 * SECOND),
        Wait("so is the corrected one", lambda run: state.ready_pods(run, "typo"), 120 * SECOND),
        Expect("it was pulled once",
               lambda run: len(trace.events(run, ImagePulled, image=_full_name(run.notes["image"]))) == 1),
        Expect("layers came from the registry", lambda run: trace.events(run, MessageSent, protocol="image")),
        Expect("by the image API", lambda run: _image_calls(run)[0] == "ImageStatus"
               and "PullImage" in _image_calls(run)),
        say("With a valid tag, the node pulls the image from the registry layer by layer, and the Pod starts.",
            focus.picture("images", focus.pod("first"))),
        Do("apply a second Pod there", _apply_second),
        Wait("it is Ready", lambda run: state.ready_pods(run, "second"), 60 * SECOND),
        Expect("nothing was pulled", lambda run: not trace.events(run, ImagePulled)
               and not trace.events(run, MessageSent, protocol="image")),
        Expect("the image was only checked", lambda run: "PullImage" not in _image_calls(run)
               and "ImageStatus" in _image_calls(run)),
        Expect("the container runs", lambda run: dig(
            state.pods(run, "second")[0], "status", "containerStatuses", 0, "state", "running")),
        say("A second Pod on that node reuses the layers, so there is nothing to download.",
            focus.picture("images", focus.pod("first"), focus.pod("second"))),
    ),
)
