"""Draws the entries of a seed. New actions, faults and samples take part without a change here."""

from functools import cache
from typing import Any, Literal

from orrery.chaos.values import values
from orrery.chaos.values.entries import CommandEntry, Entry, FaultEntry, FieldEntry, FormEntry, LiveEntry
from orrery.chaos.values.fields import all_fields, sample, sample_commands, sample_names, status_fields
from orrery.chaos.values.world import LAST, SPARE
from orrery.kernel import RandomStream
from orrery.machinery.resources import by_kind
from orrery.records.actions import FaultArgument
from orrery.run.menus.catalogue import ACTIONS
from orrery.run.menus.fault_definitions import fault_definitions

FIELDS, LIVE, FORMS, COMMANDS, FAULTS = 25, 7, 8, 5, 5  # entries of one seed
_TYPED = (
    tuple(str(each) for each in (*values.INT32, 10_000, *values.INT64)),
    tuple(str(each) for each in (*values.QUANTITIES, "1 GB", "512", *values.PERCENTAGES)),
    values.TEXTS,
)
_ANY: tuple[object, ...] = (*values.NUMBERS, *values.TEXTS, None, [], [[]], float("nan"))
_TARGETS: dict[str, object] = {
    "host": "cp-1", "peer": SPARE, "component": "cp-1/etcd", "zone": "zone-b", "pod": f"default/{LAST}",
    "groups": [["cp-1"], [SPARE]], "extra_ms": 100, "skew_ms": 100, "probability": 0.5,
}
_SETTINGS: dict[str, dict[str, Any]] = {
    "/raft/timing": {"heartbeat_ms": 100, "election_ms": 1_000, "component": "cp-1/etcd"},
    "/chaos": {"on": True, "seed": 1},
    "/scale": {"namespace": "kube-system", "name": "coredns", "replicas": 2},
    "/delete": {"resource": "pods", "namespace": "default", "name": LAST},
}


def random_entries(seed: int) -> list[Entry]:
    random = RandomStream(seed, "values")
    return [
        *(_field_entry(random) for _ in range(FIELDS)), *(_live_entry(random) for _ in range(LIVE)),
        *(_form_entry(random) for _ in range(FORMS)),
        *(CommandEntry(random.choice([*values.like(random.choice(sample_commands()))])) for _ in range(COMMANDS)),
        *(_setting_entry(random) if random.chance(0.2) else _fault_entry(random) for _ in range(FAULTS)),
    ]


def _field_entry(random: RandomStream) -> FieldEntry:
    """Prefers numbers to text, which is mostly refused, and the parts of a sample that are in use."""
    is_text = random.chance(0.3)
    places = random.choice([each for each in all_fields().values() if each[0].is_text == is_text])
    if random.chance(0.8):
        fewest = min(each.added for each in places)
        places = [each for each in places if each.added == fewest]
    field = random.choice(places)
    return FieldEntry(field.sample, field.path, random.choice(field.values), is_edit=random.chance(0.25))


def _live_entry(random: RandomStream) -> LiveEntry:
    is_status = random.chance(0.7)
    field = random.choice(random.choice([*(status_fields() if is_status else all_fields()).values()]))
    through: Literal["status", "etcd"] = "status" if is_status and random.chance(0.6) else "etcd"
    return LiveEntry(field.sample, field.path, random.choice(field.values), through)


def _form_entry(random: RandomStream) -> FormEntry:
    action = random.choice([each for each in ACTIONS.values() if each.form is not None])
    if random.chance(0.2):
        action = ACTIONS["set-field"]  # it stands for many fields
    name, address = random.choice([each for kind in action.on for each in _subjects().get(kind, ())])
    return FormEntry(action.id, name, address, random.below(200), random.choice(random.choice(_TYPED)))


@cache
def _subjects() -> dict[str, list[tuple[str, str]]]:
    """Returns samples and addresses by the types of subjects that actions apply to."""
    found = {"cluster": [("", "cluster")], "nodes": [("", f"host/{SPARE}")], "worker": [("", f"host/{SPARE}")]}
    for name in sample_names():
        for document in sample(name):
            if resource := by_kind(document["apiVersion"], document["kind"]):
                metadata = document["metadata"]
                namespace = metadata.get("namespace", "default") if resource.namespaced else ""
                for kind in ("object", resource.plural):
                    address = f"object/{resource.plural}/{namespace}/{metadata['name']}"
                    found.setdefault(kind, []).append((name, address))
    return found


def _fault_entry(random: RandomStream) -> FaultEntry:
    arguments = [(fault, each) for fault in fault_definitions() for each in fault.arguments]
    is_number = random.chance(0.6)
    fault, changed = random.choice([each for each in arguments if (each[1].most is not None) == is_number])
    body = {each.name: _TARGETS[each.name] for each in fault.arguments if each.name in _TARGETS}
    return FaultEntry("/fault", {"fault": fault.name, **body, changed.name: _argument(random, changed)})


def _argument(random: RandomStream, argument: FaultArgument) -> object:
    if argument.least is not None and argument.most is not None and random.chance(0.6):
        return random.choice((argument.least, argument.most, argument.least + 1e-9, argument.most + 1))
    if argument.kind == "groups" and random.chance(0.5):
        return [[random.choice(values.TEXTS)], [SPARE] * random.choice((0, 1, 1_000))]
    return random.choice(_ANY)


def _setting_entry(random: RandomStream) -> FaultEntry:
    path, body = random.choice([*_SETTINGS.items()])
    key = random.choice([*body])
    numbers = (*values.INT32, *values.INT64, 10_000, 60_000, 600_000)
    return FaultEntry(path, {**body, key: random.choice(values.TEXTS if isinstance(body[key], str) else numbers)})
