"""``kubectl top``"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, name_of, namespace_of
from orrery.machinery.resources import NODES, PODS
from orrery.terminal.kubectl.errors import error, usage
from orrery.terminal.kubectl.finding import ALL_NAMESPACES, FIELD_SELECTOR, SELECTOR
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.tabwriter import table_writer
from orrery.terminal.kubectl.verb import Kubectl, Verb

Usage = tuple[int, int]  # thousandths of a core, bytes

GROUP = "/apis/metrics.k8s.io"
_SORTED_BY = ("cpu", "memory")
_UNKNOWN = "<unknown>"


async def _metrics(kubectl: Kubectl, path: str) -> list[Document]:
    """The metrics at a path, or of the object that was named."""
    if not (await kubectl.api.send("GET", GROUP)).ok:
        raise error("Metrics API not available")
    labels = {"labelSelector": kubectl.flags["selector"]} if kubectl.flags["selector"] else {}
    name = next(iter(kubectl.arguments), "")
    found = await kubectl.api.ask("GET", f"{GROUP}/v1beta1/{path}{f'/{name}' if name else ''}", labels)
    return [found] if name else list(found["items"])


def _check(kubectl: Kubectl) -> None:
    if len(kubectl.arguments) > 1:
        raise usage(kubectl.verb.name, kubectl.verb.name.partition(" ")[2] + f" {kubectl.verb.usage}")
    if kubectl.flags["sort-by"] not in ("", *_SORTED_BY):
        raise error("--sort-by accepts only cpu or memory")


def _usage(amounts: Mapping[str, str]) -> Usage:
    return quantity.milli(amounts.get("cpu", 0)), quantity.units(amounts.get("memory", 0))


def _sorted(kubectl: Kubectl, items: list[Document], used: Callable[[Document], Usage]) -> list[Document]:
    """By name, or by usage with the most first."""
    by = kubectl.flags["sort-by"]
    items = sorted(items, key=lambda one: (namespace_of(one), name_of(one)))
    return sorted(items, key=lambda one: -used(one)[_SORTED_BY.index(by)]) if by else items


def _amounts(used: Usage) -> tuple[str, str]:
    return f"{used[0]}m", f"{used[1] >> 20}Mi"


def _print(kubectl: Kubectl, headers: Sequence[str], rows: list[Sequence[str]]) -> None:
    writer = table_writer()
    for row in rows if kubectl.flags["no-headers"] else (headers, *rows):
        writer.write("\t".join(row) + "\t\n")
    kubectl.out(writer.flush())


async def nodes(kubectl: Kubectl) -> int:
    _check(kubectl)
    found = await _metrics(kubectl, "nodes")
    if not found:
        raise error("metrics not available yet")
    field = "capacity" if kubectl.flags["show-capacity"] else "allocatable"
    known = {name_of(one): one for one in await kubectl.api.items(NODES, labels=kubectl.flags["selector"])}
    rows: list[Sequence[str]] = []
    for one in _sorted(kubectl, found, lambda one: _usage(one["usage"])):
        used, most = _usage(one["usage"]), _usage(dig(known.pop(name_of(one), {}), "status", field, default={}))
        shares = [f"{100 * part // whole}%" if whole else _UNKNOWN for part, whole in zip(used, most, strict=True)]
        cpu, memory = _amounts(used)
        rows.append((name_of(one), cpu, shares[0], memory, shares[1]))
    if not kubectl.arguments:
        rows += [(name, *[_UNKNOWN] * 4) for name in sorted(known)]
    _print(kubectl, ("NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"), rows)
    return 0


async def pods(kubectl: Kubectl) -> int:
    _check(kubectl)
    everywhere = kubectl.flags["all-namespaces"]
    namespace = "" if everywhere else kubectl.namespace
    found = await _metrics(kubectl, f"namespaces/{namespace}/pods" if namespace else "pods")
    if kubectl.flags["field-selector"]:
        chosen = await kubectl.api.items(PODS, namespace, fields=kubectl.flags["field-selector"])
        keys = {(namespace_of(pod), name_of(pod)) for pod in chosen}
        found = [one for one in found if (namespace_of(one), name_of(one)) in keys]
    if not found:
        return await _without_metrics(kubectl, namespace)
    rows: list[Sequence[str]] = []
    for one in _sorted(kubectl, found, _of_pod):
        place = (namespace_of(one), name_of(one)) if everywhere else (name_of(one),)
        if kubectl.flags["containers"]:
            parts = sorted(one["containers"], key=lambda part: str(part["name"]))
            rows += [(*place, part["name"], *_amounts(_usage(part["usage"]))) for part in parts]
        else:
            rows.append((*place, *_amounts(_of_pod(one))))
    names = ("POD", "NAME") if kubectl.flags["containers"] else ("NAME",)
    headers = (*(("NAMESPACE",) if everywhere else ()), *names, "CPU(cores)", "MEMORY(bytes)")
    if kubectl.flags["sum"]:
        used = [_of_pod(one) for one in found]
        before = [""] * (len(headers) - 2)
        total = _amounts((sum(cpu for cpu, _ in used), sum(memory for _, memory in used)))
        rows += [(*before, "________", "________"), (*before, *total)]
    _print(kubectl, headers, rows)
    return 0


def _of_pod(metrics: Document) -> Usage:
    used = [_usage(part["usage"]) for part in metrics["containers"]]
    return sum(cpu for cpu, _ in used), sum(memory for _, memory in used)


async def _without_metrics(kubectl: Kubectl, namespace: str) -> int:
    there = await kubectl.api.items(PODS, namespace, labels=kubectl.flags["selector"])
    if there:
        raise error("metrics not available yet")
    kubectl.err(f"No resources found in {namespace} namespace.\n" if namespace else "No resources found\n")
    return 0


_HEADERS = Flag("no-headers", False, "If present, print output without headers.", "bool")
_BUFFERS = Flag("use-protocol-buffers", True, "Use protocol-buffers to access Metrics API.", "bool", harmless=True)


def _sort_by(kind: str) -> Flag:
    about = f"If non-empty, sort {kind} list using specified field. The field can be either 'cpu' or 'memory'."
    return Flag("sort-by", "", about)


VERB = Verb(
    "top", "Display resource (CPU/memory) usage", "[flags]",
    verbs=(
        Verb(
            "top node", "Display resource (CPU/memory) usage of nodes", "[NAME | -l label]", nodes,
            (SELECTOR, _HEADERS, _sort_by("nodes"), _BUFFERS, Flag(
                "show-capacity", False, "Print node resources based on Capacity instead of Allocatable(default) of the "
                "nodes.", "bool",
            )), aliases=("nodes", "no"), completes="node",
        ),
        Verb(
            "top pod", "Display resource (CPU/memory) usage of pods", "[NAME | -l label]", pods,
            (SELECTOR, FIELD_SELECTOR, ALL_NAMESPACES, _HEADERS, _sort_by("pods"), _BUFFERS,
             Flag("containers", False, "If present, print usage of containers within a pod.", "bool"),
             Flag("sum", False, "Print the sum of the resource usage", "bool")),
            aliases=("pods", "po"), completes="pod",
        ),
    ),
)
