"""The stand-in for an image that the catalogue does not describe: a server that answers with the name of its Pod."""

from __future__ import annotations

import hashlib
from dataclasses import replace

from orrery.images.apps.admission import review_or_name
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import ContainerImage, Imitation, StartConditions, names_its_pod
from orrery.userland.image import MIB, Reference


def stand_in(reference: Reference, namesake: ContainerImage | None, similar: ContainerImage | None) -> ContainerImage:
    """``namesake``: the official image whose name ends in the same way (``registry.k8s.io/busybox``); ``similar``: any
    image of the catalogue whose name does, which lends its server and its files. Otherwise it has 20 to 220 MiB."""
    if namesake is not None and _is_copy(reference, namesake):
        user = "1001" if reference.repository.startswith("bitnami/") else namesake.user
        return replace(namesake, name=reference.name, user=user, conditions=StartConditions())
    draw = int.from_bytes(hashlib.sha256(reference.name.encode()).digest()[:4], "big")
    image = ContainerImage(
        reference.name, 20 * MIB + draw % (200 * MIB), cmd=(reference.repository.rpartition("/")[2],),
        ready_ns=(300 + draw % 1500) * MILLISECOND, user="1000", described=False,
        imitation=Imitation(answer=review_or_name),
    )
    if similar is None:
        return image
    imitation = similar.imitation
    if imitation.answer is names_its_pod:
        imitation = replace(imitation, answer=review_or_name)
    return replace(image, imitation=imitation, own_files=similar.own_files, account=similar.account, root=similar.root)


def _is_copy(reference: Reference, namesake: ContainerImage) -> bool:
    """Not for languages: elsewhere, an image called "python" is probably a program in Python."""
    mirrored = reference.repository.startswith(("library/", "docker/library/")) or "/" not in reference.repository
    return mirrored or namesake.cmd[:1] not in (("python3",), ("node",), ("perl",))
