"""``kubectl autoscale``"""

from __future__ import annotations

from orrery.machinery import quantity
from orrery.machinery.apply.client_apply import with_last_applied
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS
from orrery.terminal.kubectl import dryrun, manifests
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.finding import Found
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter, for_each
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.generators import require

_DEPRECATED = (
    "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format "
    "(e.g., '70%' for utilization or '500m' for milliCPU).\n"
)


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if flags.given("cpu-percent"):
        kubectl.invocation.stderr(_DEPRECATED)
    require(kubectl, "max")
    if flags["max"] < 1:
        raise error("--max=MAXPODS is required and must be at least 1, "
                    f"max: {flags['max']}")
    if flags["max"] < flags["min"]:
        raise error(f"--max=MAXPODS must be larger or equal to --min=MINPODS, max: {flags['max']}, "
                    f"min: {flags['min']}")
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        if item.resource.subresource("scale") is None:
            raise error(f"cannot autoscale a {item.resource.kind}: no matches for kind")
        autoscaler = _autoscaler(kubectl, item)
        if flags["save-config"]:
            autoscaler = with_last_applied(autoscaler)
        if teller.dry != "client":
            query = {**teller.query, "fieldManager": "kubectl-autoscale"}
            autoscaler = await kubectl.api.create(
                HORIZONTALPODAUTOSCALERS, autoscaler, kubectl.namespace, query=query
            )
        teller.tell(printed_name(HORIZONTALPODAUTOSCALERS, autoscaler["metadata"]["name"]), "autoscaled", autoscaler)

    return await for_each(kubectl, act)


def _autoscaler(kubectl: Kubectl, item: Found) -> Document:
    flags = kubectl.flags
    target = {"apiVersion": item.resource.api_version, "kind": item.resource.kind, "name": item.name}
    spec: Document = {"maxReplicas": flags["max"], "scaleTargetRef": target}
    if flags["min"] > 0:
        spec["minReplicas"] = flags["min"]
    cpu = f"{flags['cpu-percent']}%" if flags["cpu-percent"] >= 0 else flags["cpu"]
    wanted = [("cpu", cpu, "m"), ("memory", flags["memory"], "Mi")]
    metrics = [
        {"resource": {"name": name, "target": _target(name, value, unit)}, "type": "Resource"}
        for name, value, unit in wanted if value
    ]
    if metrics:
        spec["metrics"] = metrics
    return {
        "apiVersion": HORIZONTALPODAUTOSCALERS.api_version, "kind": HORIZONTALPODAUTOSCALERS.kind,
        "metadata": {"name": flags["name"] or item.name}, "spec": spec,
    }


def _target(name: str, value: str, unit: str) -> Document:
    """``50%`` of the requests, or an amount for each Pod; a bare number has the usual unit."""
    if value.endswith("%"):
        if not is_decimal(value[:-1]) or int(value[:-1]) < 1:
            raise error(f"invalid {name} utilization value: {value}")
        return {"averageUtilization": int(value[:-1]), "type": "Utilization"}
    amount = f"{value}{unit}" if is_decimal(value) else value
    if not quantity.is_valid(amount):
        raise error(f"invalid {name} value: {value}")
    return {"averageValue": quantity.canonical(amount), "type": "AverageValue"}


VERB = Verb(
    "autoscale", "Auto-scale a deployment, replica set, stateful set, or replication controller",
    "(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]", run,
    writes=True,
    completes="resource",
    flags=(
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG,
        Flag("max", -1, "The upper limit for the number of pods that can be set by the autoscaler. Required.", "int"),
        Flag("min", -1, "The lower limit for the number of pods that can be set by the autoscaler.", "int"),
        Flag("cpu", "", "Target CPU utilization over all the pods: a percentage of the requests, or an amount."),
        Flag("memory", "", "Target memory utilization over all the pods, likewise."),
        Flag("cpu-percent", -1, "The target average CPU utilization over all the pods.", "int"),
        Flag("name", "", "The name for the newly created object."),
        Flag("save-config", False, "Save the configuration in an annotation.", "bool"),
    ),
    examples="""
# Auto scale a deployment "foo", with the number of pods between 2 and 10
kubectl autoscale deployment foo --min=2 --max=10
""",
)
