"""kube-controller-manager's flag ``--controllers``."""

from __future__ import annotations

from orrery.cluster.component_start import ComponentStart
from orrery.cluster.program_flags import StartFailure
from orrery.controllers.controller import Controller
from orrery.controllers.registry import CONTROLLERS

_OFF_BY_DEFAULT = ("bootstrapsigner", "tokencleaner")
# Older and other names, without their dashes.
_ALIASES = {
    "endpoint": "endpoints", "podgc": "podgarbagecollector", "horizontalpodautoscaling": "horizontalpodautoscaler",
    "csrsigning": "certificatesigningrequestsigning", "csrapproving": "certificatesigningrequestapproving",
    "csrcleaner": "certificatesigningrequestcleaner", "rootcacertpublisher": "rootcacertificatepublisher",
    "persistentvolumeattachdetach": "attachdetach", "replicationcontroller": "replication",
    "resourceclaimcontroller": "resourceclaim",
}
_NOT_SIMULATED = (
    "service", "servicelb", "route", "noderoute", "cloudnodelifecycle", "pvcprotection", "pvprotection", "servicecidr",
    "persistentvolumeclaimprotection", "persistentvolumeprotection", "volumeattributesclassprotection",
    "legacyserviceaccounttokencleaner", "selinuxwarning", "storageversiongc", "storageversiongarbagecollector",
    "kubeapiserverservingclustertrustbundlepublisher",
)


def chosen_controllers(start: ComponentStart) -> list[type[Controller]]:
    """Of several items about one controller the first counts. Raises StartFailure."""
    known = {_plain(kind.name): kind for kind in CONTROLLERS}
    items, chosen = start.value("controllers", "*").split(","), dict[str, bool]()
    for item in (each for each in items if each != "*"):
        name = _plain(item)
        if name in known:
            chosen.setdefault(name, not item.startswith("-"))
        elif name in _NOT_SIMULATED or start.is_usual("controllers"):
            start.ignore(f"--controllers={item}")
        else:
            raise StartFailure(f'"{item.removeprefix("-")}" is not in the list of known controllers')
    return [kind for name, kind in known.items() if chosen.get(name, "*" in items and name not in _OFF_BY_DEFAULT)]


def _plain(name: str) -> str:
    plain = name.removesuffix("-controller").replace("-", "")
    return _ALIASES.get(plain, plain)
