"""A cluster's file, and for each line the things that it has created."""

import re
from collections.abc import Sequence

from orrery.kernel import localized
from orrery.machinery.encoding.documents import locate_documents
from orrery.records.scenes import FileLine, SceneFocus
from orrery.teaching.pictures.cluster import created
from orrery.teaching.scenes.scene import SceneRun, StepFailed

# The things of `created` for the keys of a file. The first pattern that matches counts.
_THINGS = (
    (r"metadata\.name|clusterName", "cluster"),
    (r"kubernetesVersion", "api scheduler manager"),
    (r"controlPlaneEndpoint", "balancer"),
    (r"controlPlanes.*", "api scheduler manager"),
    (r"workers.*", "nodes"),
    (r"etcd\.external\.endpoints\[(\d+)\]", r"member-\1"),
    (r"etcd\.external\.\w+File", "client-certificate"),
    (r"etcd\.(local.*|external)", "etcd"),
    (r"network(ing)?\.(serviceSubnet|dnsDomain)", "services"),
    (r"network(ing)?\.podSubnet", "pods"),
    (r"apiServer\.certSANs.*", "certificate"),
    (r"apiServer.*audit.*", "audit"),
    (r"apiServer\..*", "api"),
    (r"controllerManager\..*", "manager"),
    (r"scheduler\..*", "scheduler"),
)


def focus_of(run: SceneRun, text: str, chosen: Sequence[str]) -> SceneFocus:
    """Shows a cluster's file, with the lines of the `chosen` keys selected, such as "etcd.external"."""
    lines = text.splitlines()
    paths = {path: line for each in locate_documents(text, every_line=True) for path, line in each.lines.items()}
    for path in chosen:
        if path not in paths:
            raise StepFailed(localized("the cluster file has no key {path}", path=path))
    things: list[dict[str, None]] = [{} for _ in lines]
    selected = {line for path, line in paths.items() if any(_is_within(path, each) for each in chosen)}
    for leaf, line in paths.items():
        if not any(_is_within(other, leaf) for other in paths if other != leaf):
            named = _things(leaf, lines[paths.get(leaf.rpartition(".")[0], line) - 1] + lines[line - 1])
            for path, above in paths.items():
                if _is_within(leaf, path):
                    things[above - 1].update(dict.fromkeys(named))
    return SceneFocus(view="pictures/file", figure=created.draw(run), file=tuple(
        FileLine(text=line, things=tuple(things[at]), chosen=at + 1 in selected) for at, line in enumerate(lines)
    ))


def _is_within(path: str, above: str) -> bool:
    return path == above or path.startswith((f"{above}.", f"{above}["))


def _things(path: str, written: str) -> list[str]:
    """What a key has created. `written`: the text around it, because newer files have flags' names as values."""
    path = path.removeprefix("kubeadm.") + (".audit" if path.startswith("apiServer") and "audit" in written else "")
    found = (match.expand(things) for pattern, things in _THINGS if (match := re.fullmatch(pattern, path)))
    return next(found, "").split()
