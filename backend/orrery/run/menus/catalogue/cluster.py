"""Actions that add something to the cluster: a Deployment, or a worker."""

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.quantity import units
from orrery.machinery.resources import DEPLOYMENTS, NODES, PRIORITYCLASSES
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import apply, workload
from orrery.run.menus.catalogue.rollouts import IMAGE
from orrery.run.menus.catalogue.subject import Document, MenuSubject
from orrery.run.menus.catalogue.value_rules import CPU, NUMBER, SIZE, optional
from orrery.run.menus.catalogue.workloads import AMOUNTS, NAME, REPLICAS

ON = ("cluster",)
PRIORITIES = {"normal": 0, "high": 1000, "low": -5}


def _form(it: MenuSubject) -> list[FormInput]:
    return [
        FormInput("name", NAME, it.view.free_name(DEPLOYMENTS, "default", "web")),
        FormInput("image", IMAGE, "nginx:1.27"),
        FormInput("replicas", REPLICAS, 3, NUMBER),
        FormInput("priority", localized("Priority"), choices=(*PRIORITIES,)),
        FormInput("cpu", AMOUNTS["requests", "cpu"], "250m", optional(CPU)),
        FormInput("memory", AMOUNTS["requests", "memory"], "128Mi", optional(SIZE)),
    ]


def _run(it: MenuSubject, given: Values) -> str:
    form = {each.name: each.usual for each in _form(it)} | dict(given)
    requests = {name: form[name] for name in ("cpu", "memory") if form[name]}
    container = {"name": "web", "image": form["image"], "ports": [{"containerPort": 80}]}
    pod: Document = {"containers": [{**container, "resources": {"requests": requests}}]}
    classes = []
    if value := PRIORITIES[form["priority"]]:
        name = pod["priorityClassName"] = f"{form['priority']}-priority"
        if it.view.get(PRIORITYCLASSES, "", name) is None:
            kind = {"apiVersion": PRIORITYCLASSES.api_version, "kind": PRIORITYCLASSES.kind}
            classes.append({**kind, "metadata": {"name": name}, "value": value})
    return apply(*classes, workload(DEPLOYMENTS, form["name"], pod, replicas=int(form["replicas"])))


def _run_too_big(it: MenuSubject, _: Values) -> str:
    cores = (dig(node, "status", "capacity", "cpu", default="1") for node in it.view.all_of(NODES))
    cpu = 2 * max((units(each) for each in cores), default=1) or 1
    return _run(it, {"name": it.view.free_name(DEPLOYMENTS, "default", "too-big"), "replicas": "1", "cpu": str(cpu)})


ACTIONS = (
    MenuAction(
        "run-deployment", localized("Run a Deployment"), ON, "rocket", place="usual",
        need="faults", line=_run,
    ),
    MenuAction(
        "run-custom", localized("Choose image, size and priority"), ON, "gear",
        place="usual", need="faults", line=_run, form=_form,
    ),
    MenuAction(
        "run-too-big", localized("Run an oversized Deployment"), ON,
        "scheduling", place="usual", need="faults", line=_run_too_big,
    ),
    MenuAction(
        "add-worker", localized("Add a worker"), (*ON, "zone"), "plus", place="usual",
        effect="machine", need="faults", change=lambda it, _: it.view.run.workers.add(it.name),
        note=lambda it: localized("A new machine starts and joins the cluster."),
    ),
)
