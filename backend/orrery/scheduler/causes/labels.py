"""The Pod asks for node labels that no node has."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orrery.kernel import localized
from orrery.machinery.objects import Document
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant, meant_key
from orrery.scheduler.pod_requirements.node_selector import pod_matches_node, required_terms
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.constraints import PLATFORM, REQUIRED
from orrery.scheduler.remedies.corrections import Path, correction, renaming, setting
from orrery.scheduler.remedies.safety import ROLE_PREFIX

_PRESENT = ("", "true", "yes")
"""Values that only say that the label is there."""
_PLATFORMS = ("linux", "windows", "amd64", "arm64", "arm", "ppc64le", "s390x", "riscv64", "386")

LabelValues = Mapping[str, Sequence[str]]


@dataclass(frozen=True, slots=True)
class WantedLabel:
    """A label with one of ``values`` (none: any), at ``path`` in the Pod: an entry of a map, or an expression."""

    field: str
    path: Path
    key: str
    values: tuple[str, ...]
    in_map: bool

    def __str__(self) -> str:
        return " | ".join(_label(self.key, value) for value in self.values) or self.key

    @property
    def written_at(self) -> Path:
        return self.path if self.in_map else (*self.path, "values" if self.values else "key")

    def is_among(self, known: LabelValues) -> bool:
        """Whether one of the known labels is it."""
        return self.key in known and (not self.values or any(value in known[self.key] for value in self.values))

    def corrected(self, known: LabelValues) -> tuple[str, Remedy] | None:
        """The known label that was probably meant, and the remedy that asks for it."""
        key = self.key if self.key in known else meant_key(self.key, known)
        if key is None or not self.is_among({self.key: known[key]}):
            role = self._as_role(known)
            if role is not None or key is None:
                return role
        changes = []
        right = _label(key, self.values[0]) if len(self.values) == 1 else key
        if self.values and not any(value in known[key] for value in self.values):
            close = [(index, _meant_value(key, value, known[key])) for index, value in enumerate(self.values)]
            index, value = next(((index, value) for index, value in close if value is not None), (0, None))
            if value is None:
                return None
            right = _label(key, value)
            changes.append(setting(self.path if self.in_map else (*self.path, "values", index), value))
        if key != self.key:
            changes.append(renaming(self.path, key) if self.in_map else setting((*self.path, "key"), key))
        return right, correction(self.field, str(self), right, changes)

    def _as_role(self, known: LabelValues) -> tuple[str, Remedy] | None:
        """For ``role=worker`` where nodes have their role in the key of a label, as ``kubectl get nodes`` shows it."""
        if not self.in_map or not self.key.endswith("role"):
            return None
        key = ROLE_PREFIX + self.values[0]
        key = key if key in known else meant_key(key, known) or ""
        if not key.startswith(ROLE_PREFIX):
            return None
        right, changes = _label(key, known[key][0]), [setting(self.path, known[key][0]), renaming(self.path, key)]
        return right, correction(self.field, str(self), right, changes)


def _label(key: str, value: str) -> str:
    return f"{key}={value}" if value else f'{key}=""'


def _meant_value(key: str, value: str, known: Sequence[str]) -> str | None:
    if key in PLATFORM and value in _PLATFORMS:
        return None
    if value.lower() in _PRESENT:
        return next((each for each in known if each.lower() in _PRESENT), None)
    return meant(value, known)


def wanted_labels(field: str, path: Path, labels: Document | None, selector: Document) -> Iterator[WantedLabel]:
    """The labels of a map at ``path``, and those that the expressions of the selector next to it require."""
    for key, value in (labels or {}).items():
        yield WantedLabel(field, (*path, key), key, (value,), in_map=True)
    for index, each in enumerate(selector.get("matchExpressions") or ()):
        if each.get("operator") in ("In", "Exists"):
            values = tuple(each.get("values") or ())
            yield WantedLabel(field, (*path[:-1], "matchExpressions", index), each.get("key", ""), values, in_map=False)


def values_by_key(labelled: Sequence[Mapping[str, str]]) -> LabelValues:
    """All values of each key."""
    found: dict[str, dict[str, None]] = {}
    for labels in labelled:
        for key, value in labels.items():
            found.setdefault(key, {})[value] = None
    return {key: list(values) for key, values in found.items()}


def missing_labels(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The nodeSelector or the required node affinity matches no node."""
    spec = inquiry.pod.spec
    if not inquiry.rejected_by("NodeAffinity") or any(
        pod_matches_node(spec, node.name, node.labels) for node in inquiry.nodes
    ):
        return
    known = values_by_key([node.labels for node in inquiry.nodes])
    wanted = list(wanted_labels("nodeSelector", ("spec", "nodeSelector"), spec.get("nodeSelector"), {}))
    for index, term in enumerate(required_terms(spec) or ()):
        path = ("spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms", index, "matchExpressions")
        wanted += wanted_labels("nodeAffinity", path, None, term)
    missing = [each for each in wanted if not each.is_among(known)]
    yield from (replace(_missing(each, known), path=each.written_at) for each in missing)
    if not missing and len(wanted) > 1:
        yield Diagnosis("labels", localized(
            "Each label that the Pod requires exists on some node, but no single node meets all the requirements: "
            "{labels}.",
            labels=few(map(str, wanted)),
        ))


def _missing(wanted: WantedLabel, known: LabelValues) -> Diagnosis:
    close = wanted.corrected(known)
    if close is not None:
        return Diagnosis("label", localized(
            "No node has the label {label} required by the Pod's {field}; the closest match is {right}.",
            label=str(wanted), field=wanted.field, right=close[0],
        ), (close[1],))
    if wanted.key in known:
        return Diagnosis("label", localized(
            "No node has the label {label} required by the Pod's {field}. The nodes have {others} instead.",
            label=str(wanted), field=wanted.field, others=few(_label(wanted.key, each) for each in known[wanted.key]),
        ))
    return Diagnosis("label", localized(
        "No node has the label {label} required by the Pod's {field}.", label=str(wanted), field=wanted.field,
    ))


def missing_topology(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """A topologyKey that the Pod requires is no label of any node."""
    if not inquiry.rejected_by("PodTopologySpread", "InterPodAffinity"):
        return
    keys = dict.fromkeys(key for node in inquiry.nodes for key in node.labels)
    asked: list[tuple[str, Path, str]] = [
        ("topologySpreadConstraints", ("spec", "topologySpreadConstraints", index), each.get("topologyKey", ""))
        for index, each in enumerate(inquiry.pod.spec.get("topologySpreadConstraints") or ())
        if each.get("whenUnsatisfiable") == "DoNotSchedule"
    ]
    asked += [
        ("podAffinity", ("spec", "affinity", "podAffinity", REQUIRED, index), term.topology_key)
        for index, term in enumerate(inquiry.pod.terms.required)
    ]
    for field, path, key in asked:
        if key not in keys:
            right, place = meant_key(key, keys), (*path, "topologyKey")
            yield Diagnosis("topology-key", localized(
                "No node has the label {key}, which the Pod's {field} needs as its topologyKey.", key=key, field=field,
            ), (correction(field, key, right, [setting(place, right)]),) if right else (), path=place)
