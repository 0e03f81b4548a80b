"""Actions that size, expose and protect a workload."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of, name_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS, PODDISRUPTIONBUDGETS, SERVICES
from orrery.machinery.selectors import from_object
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl, pairs, patch_pods
from orrery.run.menus.catalogue.subject import ROLLING, MenuSubject
from orrery.run.menus.catalogue.usage import INSTALL_METRICS, lacks_metrics
from orrery.run.menus.catalogue.value_rules import NUMBER, PORT, amount_of, optional

SCALABLE = ("deployments", "statefulsets", "replicasets", "replicationcontrollers")
NAME, REPLICAS = localized("Name"), localized("Replicas")
AMOUNTS = {
    ("requests", "cpu"): localized("CPU request"),
    ("requests", "memory"): localized("Memory request"),
    ("limits", "cpu"): localized("CPU limit"),
    ("limits", "memory"): localized("Memory limit"),
}


def replicas(it: MenuSubject) -> int:
    return int(it.spec.get("replicas", 1))


def scale(it: MenuSubject, count: object) -> str:
    return kubectl(it, "scale", it.reference, f"--replicas={count}")


def _is_unowned(it: MenuSubject) -> bool:
    return it.workload is None


def _autoscaler(it: MenuSubject) -> str:
    for each in it.view.all_of(HORIZONTALPODAUTOSCALERS, it.namespace):
        target = dig(each, "spec", "scaleTargetRef", default={})
        if (target.get("kind"), target.get("name")) == (it.kind, it.name):
            return name_of(each)
    return ""


def _scale_note(it: MenuSubject) -> str:
    return _autoscaler(it) and localized("An autoscaler manages this number and may change it back.")


def _amount(it: MenuSubject, part: str, name: str) -> str:
    return str(dig(it.container, "resources", part, name, default=""))


def _resources_form(it: MenuSubject) -> list[FormInput]:
    return [
        FormInput("-".join(key), label, _amount(it, *key), optional(amount_of(key[1])))
        for key, label in AMOUNTS.items()
    ]


def _set_resources(it: MenuSubject, form: Values) -> str:
    """`kubectl set resources` cannot remove an amount, so an emptied field takes a patch."""
    amounts: dict[str, dict[str, str | None]] = {}
    for part, name in AMOUNTS:
        if form[f"{part}-{name}"] or _amount(it, part, name):
            amounts.setdefault(part, {})[name] = form[f"{part}-{name}"] or None
    if any(None in each.values() for each in amounts.values()):
        return patch_pods(it, {"containers": [{"name": it.container["name"], "resources": amounts}]})
    flags = (f"--{part}={pairs(each)}" for part, each in amounts.items())
    return kubectl(it, "set", "resources", it.reference, "-c", it.container["name"], *flags)


def _expose_form(it: MenuSubject) -> list[FormInput]:
    port = dig(it.container, "ports", 0, "containerPort", default=80)
    return [
        FormInput("name", NAME, it.view.free_name(SERVICES, it.namespace, it.name.replace(".", "-"))),
        FormInput("type", localized("Type"), choices=("ClusterIP", "NodePort", "LoadBalancer")),
        FormInput("port", localized("Port"), 80 if port == 8080 else port, PORT),
        FormInput("target-port", localized("Container port"), port, PORT),
    ]


def _expose(it: MenuSubject, form: Values) -> str:
    if it.kind == "Deployment" and not it.spec["selector"].get("matchExpressions"):
        return kubectl(it, "expose", it.reference, *(f"--{name}={value}" for name, value in form.items()))
    # kubectl cannot expose other kinds, or a selector with expressions.
    ports = f"--tcp={form['port']}:{form['target-port']}"
    selector = pairs(labels_of(it.template))
    created = kubectl(it, "create", "service", form["type"].lower(), form["name"], ports)
    return f"{created} && {kubectl(it, 'set', 'selector', 'service', form['name'], selector)}"


def _autoscale_form(it: MenuSubject) -> list[FormInput]:
    least = max(1, replicas(it))
    return [
        FormInput("min", localized("Minimum replicas"), least, NUMBER),
        FormInput("max", localized("Maximum replicas"), least + 4, NUMBER),
        FormInput("cpu", localized("Target CPU (%)"), 50, NUMBER),
    ]


def _autoscale(it: MenuSubject, form: Values) -> str:
    line = kubectl(it, "autoscale", it.reference, f"--min={form['min']}", f"--max={form['max']}",
                   f"--cpu={form['cpu']}%")
    return f"{line} && {INSTALL_METRICS}" if lacks_metrics(it) else line


def _autoscale_note(it: MenuSubject) -> str:
    notes = [
        localized(
            "The metrics-server add-on will be installed too, because an autoscaler needs it. ",
        ) if lacks_metrics(it) else "",
        "" if _amount(it, "requests", "cpu") or _amount(it, "limits", "cpu") else localized(
            "The autoscaler cannot work until these Pods request CPU: set their requests first.",
        ),
    ]
    return localized("{addon}{cpu}", addon=notes[0], cpu=notes[1]) if any(notes) else ""


def _budget(it: MenuSubject) -> str:
    for each in it.view.all_of(PODDISRUPTIONBUDGETS, it.namespace):
        selector = dig(each, "spec", "selector")
        if selector is not None and from_object(selector).matches(labels_of(it.template)):
            return name_of(each)
    return ""


def _add_budget(it: MenuSubject, form: Values) -> str:
    name, selector = it.view.free_name(PODDISRUPTIONBUDGETS, it.namespace, it.name), from_object(it.spec["selector"])
    return kubectl(it, "create", "pdb", name, f"--selector={selector}", f"--min-available={form['available']}")


ACTIONS = (
    MenuAction(
        "scale-down", localized("Remove a replica"), SCALABLE, "minus", place="stepper",
        line=lambda it, _: scale(it, max(0, replicas(it) - 1)), when=_is_unowned, note=_scale_note,
    ),
    MenuAction(
        "scale", localized("Scale"), SCALABLE, "layers", place="stepper",
        line=lambda it, form: scale(it, form["replicas"]), when=_is_unowned, note=_scale_note,
        form=lambda it: [FormInput("replicas", REPLICAS, replicas(it), NUMBER)], face=lambda it: str(replicas(it)),
    ),
    MenuAction(
        "scale-up", localized("Add a replica"), SCALABLE, "plus", place="stepper",
        line=lambda it, _: scale(it, replicas(it) + 1), when=_is_unowned, note=_scale_note,
    ),
    MenuAction(
        "resources", localized("Requests and limits"), ROLLING, "chip",
        line=_set_resources, form=_resources_form,
    ),
    MenuAction("expose", localized("Expose"), ROLLING, "globe", line=_expose, form=_expose_form),
    MenuAction(
        "autoscale", localized("Autoscale"), SCALABLE, "charts",
        line=_autoscale, form=_autoscale_form, note=_autoscale_note,
        when=lambda it: _is_unowned(it) and not _autoscaler(it),
    ),
    MenuAction(
        "stop-autoscaling", localized("Stop autoscaling"), SCALABLE, "charts",
        line=lambda it, _: kubectl(it, "delete", f"hpa/{_autoscaler(it)}"), when=_autoscaler,
    ),
    MenuAction(
        "budget", localized("Disruption budget"), ROLLING, "shield",
        line=_add_budget, when=lambda it: not _budget(it),
        form=lambda it: [FormInput(
            "available", localized("Pods that must stay available"),
            max(1, replicas(it) - 1), NUMBER,
        )],
    ),
    MenuAction(
        "remove-budget", localized("Remove the budget"), ROLLING, "shield",
        line=lambda it, _: kubectl(it, "delete", f"pdb/{_budget(it)}"), when=_budget,
    ),
)
