"""What a rule returns, and the words that rules share."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Literal

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, labels_of, name_of
from orrery.run.facts.causal.log import CausalFact
from orrery.run.words.names import cut, said_of, title_of
from orrery.scheduler.causes.diagnosis import few
from orrery.scheduler.causes.similar import meant, meant_key

FieldPath = tuple[str | int, ...]
BlockageKind = Literal["field", "refused", "quota", "webhook", "no-node", "closed-nodes", "disk-attached"]


@dataclass(frozen=True, slots=True)
class Blockage:
    """`text`: a sentence whose subject is `owner`; "" if only the `kind` is known. `path`: the owner's field that is
    wrong, if there is one. `is_lacking`: that is a list which lacks an entry, so its other entries are not shown.
    `needs_edit`: it would stay if every fault were repaired. A Pod with "no-node" would also fit on none if all nodes
    were well and open, unlike one with "closed-nodes".

    `refused_by`: the scheduler's plugins that reject the Pod. `name`: of the webhook, the quota or the scheduler's
    cause. `amounts`: what a Pod asks of that quota, where it has no room."""

    owner: Object
    path: FieldPath
    text: str
    kind: BlockageKind = "field"
    is_lacking: bool = False
    needs_edit: bool = True
    refused_by: tuple[str, ...] = ()
    name: str = ""
    amounts: tuple[tuple[str, str], ...] = ()

    def fact(self, at_ns: int) -> CausalFact:
        """As the last line of a story."""
        return CausalFact("field", "", self._actor(), self.text, "bad", self._setting(), began_ns=at_ns, time_ns=at_ns)

    def sentence(self) -> str:
        end = "" if self.text.endswith(".") else "."
        return self._with_field(said_of(self._actor(), self.text, end))

    def clause(self) -> str:
        """As a link of a chain: without a full stop, unless it ends in a whole sentence."""
        told = said_of(self._actor(), self.text)
        return told if self.text.endswith(".") else self._with_field(told)

    def _with_field(self, told: str) -> str:
        return localized("{told} ({field})", told=told, field=self._setting()) if self.path else told

    def _actor(self) -> str:
        return title_of(self.owner["kind"], name_of(self.owner))

    @property
    def field(self) -> str:
        """The path as text, such as `spec.containers[0].image`."""
        parts = (f"[{part}]" if isinstance(part, int) else f".{cut(part)}" for part in self.path)
        return "".join(parts).removeprefix(".")

    def _setting(self) -> str:
        path, value = self.field, dig(self.owner, *self.path)
        if self.is_lacking or not self.path:
            return path
        if value is None:
            return localized("{path} is not set", path=path)
        return f"{path}={cut(_written(value), 80)}"


def _written(value: object) -> str:
    """In the flow style of YAML."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{key}: {_written(each)}" for key, each in value.items()) + "}"
    if isinstance(value, list):
        return f"[{', '.join(map(_written, value))}]"
    return str(value).lower() if isinstance(value, bool) else str(value) or '""'


def containers_of(pod: Object) -> Iterator[tuple[FieldPath, Object]]:
    """Init containers and containers, with their paths."""
    for group in ("initContainers", "containers"):
        for index, container in enumerate(dig(pod, "spec", group, default=())):
            yield ("spec", group, index), container


def listed(names: Iterable[object], near: str = "") -> str:
    """The first few names. One that is almost `near` comes first."""
    known = [str(name) for name in names]
    closest = meant(near, known)
    return few(map(cut, sorted(known, key=lambda name: name != closest)))


def with_existing(text: str, names: Iterable[object], near: str = "") -> str:
    """Adds what there is instead, if there is anything."""
    others = listed(names, near)
    return localized("{text} (found: {names})", text=text, names=others) if others else text


def missing(kind: str, name: str, existing: Iterable[Object]) -> str:
    text = localized("needs {kind} {name}, which does not exist", kind=kind, name=cut(name))
    return with_existing(text, map(name_of, existing), name)


def listening(ports: tuple[int, ...]) -> str:
    if not ports:
        return localized("the program is not listening on any port")
    return localized("the program listens on {ports}", ports=listed(ports))


def similar_labels(key: str, objects: list[Object]) -> list[str]:
    """The labels of the objects with this key, or else with one that is almost the same."""
    labels = [label for each in objects for label in labels_of(each).items()]
    keys = [each for each, _ in labels]
    found = key if key in keys else meant_key(key, keys)
    return [f"{each}={value}" for each, value in labels if each == found]
