"""What a rule returns, and the words that rules share."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig, labels_of, name_of
from orrery.run.stories.names import cut, pod_name
from orrery.run.stories.steps import StoryStep
from orrery.scheduler.causes.diagnosis import few
from orrery.scheduler.causes.similar import meant, meant_key

FieldPath = tuple[str | int, ...]


@dataclass(frozen=True, slots=True)
class WrongField:
    """`text`: a sentence whose subject is `owner`, the object that has the field. `is_lacking`: the field is a list
    that lacks an entry, so its other entries are not shown."""

    owner: Object
    path: FieldPath
    text: str
    is_lacking: bool = False

    def step(self, at_ns: int) -> StoryStep:
        kind, name = self.owner["kind"], name_of(self.owner)
        actor = f"{kind} {pod_name(name) if kind == 'Pod' else cut(name)}"
        return StoryStep("field", "", actor, self.text, "bad", self._setting(), began_ns=at_ns, time_ns=at_ns)

    def _setting(self) -> str:
        parts = (f"[{part}]" if isinstance(part, int) else f".{cut(part)}" for part in self.path)
        path, value = "".join(parts).removeprefix("."), dig(self.owner, *self.path)
        if self.is_lacking:
            return path
        if value is None:
            return localized("{path} is not set", "{path} 없음", path=path)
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
    return localized("{text} (found: {names})", "{text}(있는 것: {names})", text=text, names=others) if others else text


def missing(kind: str, name: str, existing: Iterable[Object]) -> str:
    text = localized(
        "needs {kind} {name}, which does not exist", "필요한 {kind} {name}(이/가) 없습니다", kind=kind, name=cut(name)
    )
    return with_existing(text, map(name_of, existing), name)


def listening(ports: tuple[int, ...]) -> str:
    if not ports:
        return localized("the program listens on no port", "프로그램이 연 포트가 없습니다")
    return localized("the program listens on {ports}", "프로그램이 연 포트는 {ports}입니다", ports=listed(ports))


def similar_labels(key: str, objects: list[Object]) -> list[str]:
    """The labels of the objects with this key, or else with one that is almost the same."""
    labels = [label for each in objects for label in labels_of(each).items()]
    keys = [each for each, _ in labels]
    found = key if key in keys else meant_key(key, keys)
    return [f"{each}={value}" for each, value in labels if each == found]


def largest_amount(pod: Object, kind: str, resource: str) -> FieldPath:
    """The field that adds most to a Pod's `requests` or `limits`."""
    places = [*(path for path, _ in containers_of(pod)), ("spec",)]
    paths = [(*place, "resources", kind, resource) for place in places]
    return max(paths, key=lambda path: quantity.nano(dig(pod, *path, default="0")))
