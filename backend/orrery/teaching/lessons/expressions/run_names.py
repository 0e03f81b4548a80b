"""Notes the objects, apps and hosts that a run has at any time, also in its copies."""

import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import orjson

from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS, NODES, PODS, SECRETS
from orrery.run.facts.objects.stored import Stored
from orrery.run.simulation import Simulation
from orrery.teaching.lessons.observations import app_of, key_of

DEFINITION = "definition"  # in the place of a name it has the spec of a CustomResourceDefinition, as JSON


@dataclass(slots=True)
class RunNames:
    """The names in a run. `found`: what each is the name of, and the name."""

    found: set[tuple[str, str]] = field(default_factory=set)

    def of(self, what: str) -> list[str]:
        return sorted(name for kind, name in self.found if kind == what)


def merged(all_names: Iterable[RunNames]) -> RunNames:
    return RunNames({each for names in all_names for each in names.found})


@contextmanager
def noting_names(run: Simulation, names: RunNames) -> Iterator[Callable[[Simulation], None]]:
    """Adds a run's names to `names` at the end, and yields a function that includes a replayed copy of the run.

    Forks are included without it: the names pass through a file, which they share with this process.
    """
    seen: set[tuple[str, str]] = set()
    with tempfile.TemporaryFile("a+b", buffering=0) as file:
        def note(_: EtcdApplied | None, before: Stored | None, after: Stored | None) -> None:
            for each in _names_of(after) if after is not None and not file.closed else ():
                if each not in seen:
                    seen.add(each)
                    file.write(orjson.dumps(each) + b"\n")

        def include(watched: Simulation) -> None:
            for stored in watched.projections.objects.by_key.values():
                note(None, None, stored)
            watched.projections.objects.watch(note)

        include(run)
        yield include
        file.seek(0)
        names.found.update((what, name) for what, name in map(orjson.loads, file.read().splitlines()))
    names.found.update(("host", name) for name in run.kernel.hosts)
    names.found.update(
        ("component", f"{host}/{name}")
        for host, node in run.cluster.pods.nodes.items() for name in node.machine.components
    )


def _names_of(stored: Stored) -> Iterator[tuple[str, str]]:
    """The names of an object. The app of a workload counts, also if it never gets a Pod."""
    yield "object", key_of(stored)
    if stored.resource is PODS or stored.resource is NODES:
        yield "Pod" if stored.resource is PODS else "host", stored.name
    if stored.resource is CONFIGMAPS or stored.resource is SECRETS:
        yield from (("key", key) for key in dig(stored.document, "data", default={}))
    if stored.resource.kind == "CustomResourceDefinition":
        yield DEFINITION, orjson.dumps(stored.document.get("spec", {})).decode()
    elif stored.resource is PODS or stored.resource.group in ("apps", "batch"):
        workload = dig(stored.document, "spec", "jobTemplate", default=stored.document)
        if app := app_of(dig(workload, "spec", "template", default=workload)):
            yield "app", app
