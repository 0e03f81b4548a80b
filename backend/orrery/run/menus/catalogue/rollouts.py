"""Actions that start, pause or undo the rollout of a workload."""

import re
from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import controller_of, dig, uid_of
from orrery.machinery.resources import CONTROLLERREVISIONS, REPLICASETS
from orrery.machinery.workloads.image_references import parse_reference, split_tag
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl, patch
from orrery.run.menus.catalogue.subject import ROLLING, Document, MenuSubject

IMAGE = localized("Image")
_STRATEGY = localized("Rollout strategy")
BROKEN_TAG = "broken"
_VERSION = re.compile(r"(v?)([0-9]{1,9}(?:\.[0-9]{1,9})*)(.*)")
_FIRST_VERSIONS = ("1.1", *map(str, range(30, 0, -1)))  # for an image without a version, such as nginx:latest


def _revisions(it: MenuSubject) -> list[Document]:
    kept = it.view.all_of(REPLICASETS if "deployments" in it.types else CONTROLLERREVISIONS, it.namespace)
    return [each for each in kept if (controller_of(each) or {}).get("uid") == uid_of(it.document)]


def _tags_after(tag: str) -> Iterator[str]:
    """After 1.2 come 1.3 and 2.0, and then the patch versions of 1.2, the newest first."""
    if found := _VERSION.fullmatch(tag):
        numbers = [int(each) for each in found[2].split(".")]
        raised = ([*numbers[:at], numbers[at] + 1] for at in reversed(range(len(numbers))))
        for each in (*raised, *([*numbers, last] for last in range(99, 0, -1))):
            yield f"{found[1]}{'.'.join(map(str, each + [0] * (len(numbers) - len(each))))}{found[3]}"


def _exists(it: MenuSubject, image: str) -> bool:
    try:
        return not it.view.run.cluster.images.why_missing(parse_reference(image))
    except ValueError:
        return False


def _next_image(it: MenuSubject) -> str:
    """The next version that the registry has; after a broken one, the next after those of earlier revisions."""
    current = it.container.get("image", "")
    repository = split_tag(current)[0]
    earlier = (
        container.get("image", "") for each in reversed(_revisions(it))
        for container in dig(each.get("data") or each, "spec", "template", "spec", "containers", default=())
    )
    good = (tag for name, tag in map(split_tag, (current, *earlier)) if name == repository and _VERSION.match(tag))
    tags = [*_tags_after(next((tag for tag in good if _exists(it, f"{repository}:{tag}")), ""))] or _FIRST_VERSIONS
    return next((image for tag in tags if _exists(it, image := f"{repository}:{tag}")), "")


def _broken_image(it: MenuSubject) -> str:
    """One that is defined to be broken, or that the registry lacks. A defined image has every tag, so there it takes
    a wrong name."""
    repository, tag = split_tag(it.container.get("image", ""))
    for image in (f"{repository}:{BROKEN_TAG}", f"{repository}-typo:{BROKEN_TAG}") if tag != BROKEN_TAG else ():
        if not _exists(it, image):
            return image
        if (definition := it.view.run.cluster.images.defined.find(parse_reference(image))) and definition.tag:
            return image
    return ""


def _set_image(it: MenuSubject, image: str) -> str:
    return kubectl(it, "set", "image", it.reference, f"{it.container['name']}={image}")


def _strategy_form(it: MenuSubject) -> list[FormInput]:
    unused_first = sorted(("Recreate", "RollingUpdate"), key=lambda each: each == dig(it.spec, "strategy", "type"))
    return [FormInput("type", _STRATEGY, choices=unused_first)]


def _set_strategy(it: MenuSubject, form: Values) -> str:
    return patch(it, {"strategy": {**form, **({"rollingUpdate": None} if form["type"] == "Recreate" else {})}})


def _held_back(it: MenuSubject) -> str:
    if it.spec.get("paused"):
        return localized("The rollout is paused, so no Pods will change until you resume it.")
    return ""


ACTIONS = (
    MenuAction(
        "new-version", localized("New version"), ROLLING, "rocket", place="usual", note=_held_back,
        line=lambda it, _: _set_image(it, _next_image(it)), when=_next_image,
    ),
    MenuAction(
        "broken-version", localized("Broken version"), ROLLING, "bolt", danger=True, note=_held_back,
        line=lambda it, _: _set_image(it, _broken_image(it)), when=_broken_image,
    ),
    MenuAction(
        "roll-back", localized("Roll back"), ROLLING, "undo",
        line=lambda it, _: kubectl(it, "rollout", "undo", it.reference),
    ),
    MenuAction(
        "restart", localized("Restart the Pods"), ROLLING, "restart",
        line=lambda it, _: kubectl(it, "rollout", "restart", it.reference),
    ),
    MenuAction(
        "set-image", localized("Set the image"), ROLLING, "registry", note=_held_back,
        line=lambda it, form: _set_image(it, form["image"]),
        form=lambda it: [FormInput("image", IMAGE, it.container.get("image", ""))],
    ),
    MenuAction("strategy", _STRATEGY, ("deployments",), "gear", line=_set_strategy, form=_strategy_form),
    MenuAction(
        "pause-rollout", localized("Pause the rollout"), ("deployments",), "pause",
        line=lambda it, _: kubectl(it, "rollout", "pause", it.reference), when=lambda it: not it.spec.get("paused"),
    ),
    MenuAction(
        "resume-rollout", localized("Resume the rollout"), ("deployments",), "play", place="usual",
        line=lambda it, _: kubectl(it, "rollout", "resume", it.reference), when=lambda it: it.spec.get("paused"),
    ),
)
