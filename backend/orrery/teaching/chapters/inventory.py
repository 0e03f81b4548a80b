"""Lists the machines, objects and files of a chapter, and describes how they differ from those of an intact run."""

from collections.abc import Collection, Iterator, Sequence
from typing import Any
from zlib import crc32

from orrery.cluster.kubeconfig import KUBECONFIG_PATH
from orrery.kernel import localized
from orrery.machinery.objects import is_deleting, labels_of, owners_of
from orrery.run.simulation import Simulation

Inventory = dict[str, dict[str, Any]]  # by "KIND NAME", with the values that a person can change
ObjectKey = tuple[str, ...]  # resource, namespace and name
FILE, MACHINE, PROGRAM = "file", "machine", "program"
MOST_NAMED = 3
_KUBECONFIG = f"{FILE} .kube/config"
_SETTINGS = (_KUBECONFIG, f"{FILE} .bashrc")  # they affect commands that do not mention them
_PROGRAMS = ("kubelet", "containerd", "etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager")


def machines_and_files(run: Simulation) -> Inventory:
    found: Inventory = {}
    for host in (each for each in run.kernel.hosts.values() if each.up):
        found[f"{MACHINE} {host.name}"] = {}
        for name, process in host.processes.items():
            if name in _PROGRAMS and process.alive and process.state != "hung":
                found[f"{PROGRAM} {host.name}/{name}"] = {}
    for name, text in run.terminal.home_files().items():
        found[f"{FILE} {name}"] = {"checksum": crc32(text.encode(errors="replace"))}
    return found


def inventory_of(run: Simulation, written: Collection[ObjectKey]) -> Inventory:
    """Includes only the objects that the student has `written`, and none that a controller would replace. It reads a
    simulated disk, so call it only in a copy of the run."""
    found = machines_and_files(run)
    for stored in run.projections.objects.by_key.values():
        key, document = (stored.resource.plural, stored.namespace, stored.name), stored.document
        if key in written and not owners_of(document) and not is_deleting(document):
            name = stored.name if stored.namespace in ("", "default") else f"{stored.namespace}/{stored.name}"
            found[f"{stored.resource.kind} {name}"] = {**document, "metadata": labels_of(document), "status": None}
    if kubeconfig := run.kernel.hosts[run.config.client.name].disk.read(KUBECONFIG_PATH):
        found.setdefault(_KUBECONFIG, {"checksum": crc32(kubeconfig)})
    return found


def losses(now: Inventory, intact: Sequence[Inventory]) -> list[str]:
    """Returns what is missing now, although it exists at all the `intact` moments."""
    lost = [thing for thing in intact[0] if thing not in now and all(thing in each for each in intact)]
    down = tuple(f"{PROGRAM} {_name(thing)}/" for thing in lost if thing.startswith(MACHINE))
    return [thing for thing in lost if not thing.startswith(down)]


def differences(now: Inventory, intact: Sequence[Inventory], later_steps: str) -> list[str]:
    """Returns a sentence for each main difference. What the text of the `later_steps` mentions comes first."""
    found = list(_differences(now, intact))
    needed = [text for thing, text in found if not _is_document(thing) or _name(thing) in later_steps]
    added = [thing for thing in now if thing[0].isupper() and not any(thing in each for each in intact)]
    return (needed or [text for _, text in found] or list(map(_added, added)))[:MOST_NAMED]


def is_work_on_the_task(now: Inventory, before: Inventory, after: Inventory) -> bool:
    """Whether nothing is lost, and all that differs is something that the task's solution changes too."""
    things = [thing for thing, _ in _differences(now, (before, after))]
    return bool(things) and all(thing in now and before.get(thing) != after.get(thing) for thing in things)


def _is_document(thing: str) -> bool:
    return thing.startswith(FILE) and not thing.startswith(_SETTINGS)


def _differences(now: Inventory, intact: Sequence[Inventory]) -> Iterator[tuple[str, str]]:
    yield from ((thing, _lost(thing)) for thing in losses(now, intact))
    for thing, values in now.items():
        expected = [each[thing] for each in intact if thing in each]
        if (expected or thing.startswith(_SETTINGS)) and values not in expected:
            yield thing, localized("{thing} is not in the state that this chapter expects.", thing=_subject(thing))


def _lost(thing: str) -> str:
    host, _, program = _name(thing).partition("/")
    if thing.startswith(MACHINE):
        return localized("The machine `{host}` is down.", host=host)
    if thing.startswith(PROGRAM):
        return localized("`{program}` is not running on `{host}`.", program=program, host=host)
    if thing.startswith(FILE):
        return localized("The file `{name}` is missing.", name=_name(thing))
    return localized("{thing} has been deleted.", thing=_subject(thing))


def _added(thing: str) -> str:
    return localized("{thing} is not expected at this point.", thing=_subject(thing))


def _subject(thing: str) -> str:
    kind, name = thing.partition(" ")[0], _name(thing)
    if kind == FILE:
        return localized("The file `{name}`", name=name)
    return localized("The {kind} `{name}`", kind=kind, name=name)


def _name(thing: str) -> str:
    return thing.partition(" ")[2].replace("`", "'")[:80]
