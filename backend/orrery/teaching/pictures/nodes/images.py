"""The images of Pods: their layers on the node, and whether they had to be pulled from the registry."""

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.workloads.image_references import parse_reference
from orrery.node.events import ImagePulled
from orrery.records.figures import Arrow, Border, Box, Figure, Graph
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import Pod, chosen_pods, node_of, offered_pods
from orrery.teaching.pictures.nodes.resources import MEMORY, amount_text
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import node_border, pod_box, shortened

MOST_PODS, MOST_LAYERS = 3, 4
REGISTRY = "host:registry"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID". Of each Pod, the image of its first container is shown."""
    pods = chosen_pods(run, asked.all("pod"), MOST_PODS)
    pulls = {(each.source.partition("/")[0], each.image): each for each in run.projections.recent.of(ImagePulled)}
    nodes: dict[str, dict[str, Box | Border]] = {}
    boxes, uses, transfers = [], [], {}
    for pod in pods:
        node, name = node_of(pod), pod["spec"]["containers"][0]["image"]
        key, pull = f"image:{node}/{name}", pulls.get((node, _full_name(name)))
        image = nodes.setdefault(node, {})[key] = _image(pod, key, shortened(name, 32), pull, asked.since_ns)
        boxes.append(pod_box(pod, kind="Pod"))
        is_missing = isinstance(image, Box) and image.missing
        uses.append(Arrow(source=boxes[-1].id, target=key, dashed=is_missing,
                          label=localized("needs") if is_missing else shared_words.USES))
        if pull is not None and pull.time_ns >= asked.since_ns:
            size = amount_text(MEMORY, sum(size for _, size, fetched in pull.layers if fetched))
            transfers[key] = Arrow(source=REGISTRY, target=key, tone="orange",
                                   label=localized("pulled {size}", size=size))
        elif is_missing and (problem := _problem(pod)):
            transfers[key] = Arrow(source=key, target=REGISTRY, tone="bad", refused=True, label=problem)
    registry = Box(id=REGISTRY, address=REGISTRY, title=localized("Registry"), symbol="registry",
                   faint=not transfers, state="" if transfers else shared_words.NOT_ASKED)
    borders = tuple(node_border(run, node, *images.values()) for node, images in nodes.items())
    return figure(Graph(columns=(tuple(boxes), borders, (registry,)), arrows=(*uses, *transfers.values())))


def _full_name(image: str) -> str:
    try:
        return str(parse_reference(image))
    except ValueError:
        return image  # the Pod's status says InvalidImageName


def _problem(pod: Pod) -> str:
    waiting = dig(pod, "status", "containerStatuses", 0, "state", "waiting", default={})
    if waiting.get("reason") not in ("ErrImagePull", "ImagePullBackOff"):
        return ""
    is_unknown = "not found" in waiting.get("message", "")
    return shared_words.NOT_FOUND if is_unknown else localized("pull failed")


def _image(pod: Pod, key: str, title: str, pull: ImagePulled | None, since_ns: int) -> Box | Border:
    if pull is None:
        is_there = bool(dig(pod, "status", "containerStatuses", 0, "imageID"))
        return Box(id=key, kind=localized("Image"), title=title, symbol="layers", missing=not is_there)
    is_new = pull.time_ns >= since_ns
    return Border(
        id=key, title=title, tone="orange" if is_new else "ok",
        state="" if is_new else localized("cached"),
        items=tuple(
            Box(id=f"{key}/{digest}", symbol="layers", tone="orange" if is_new and fetched else "plain",
                title=localized("Layer {size}", size=amount_text(MEMORY, size)))
            for digest, size, fetched in reversed(pull.layers[:MOST_LAYERS])
        ),
    )


PICTURE = Picture(
    shared_words.IMAGES,
    localized("See how the layers of a Pod's image reached the node."),
    _draw, lambda run: [(f"pod:{uid}", title) for uid, title in offered_pods(run)],
)
