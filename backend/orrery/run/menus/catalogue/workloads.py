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
NAME, REPLICAS = localized("Name", "이름"), localized("Replicas", "레플리카 수")
AMOUNTS = {
    ("requests", "cpu"): localized("CPU request", "CPU 요청량"),
    ("requests", "memory"): localized("Memory request", "메모리 요청량"),
    ("limits", "cpu"): localized("CPU limit", "CPU 제한"),
    ("limits", "memory"): localized("Memory limit", "메모리 제한"),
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
    return _autoscaler(it) and localized(
        "An autoscaler manages this number and may change it back.",
        "오토스케일러가 이 수를 관리하므로 다시 바뀔 수 있습니다.",
    )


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
        FormInput("type", localized("Type", "타입"), choices=("ClusterIP", "NodePort", "LoadBalancer")),
        FormInput("port", localized("Port", "포트"), 80 if port == 8080 else port, PORT),
        FormInput("target-port", localized("Container port", "컨테이너 포트"), port, PORT),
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
        FormInput("min", localized("Minimum replicas", "최소 레플리카 수"), least, NUMBER),
        FormInput("max", localized("Maximum replicas", "최대 레플리카 수"), least + 4, NUMBER),
        FormInput("cpu", localized("Target CPU (%)", "목표 CPU 사용률 (%)"), 50, NUMBER),
    ]


def _autoscale(it: MenuSubject, form: Values) -> str:
    line = kubectl(it, "autoscale", it.reference, f"--min={form['min']}", f"--max={form['max']}",
                   f"--cpu={form['cpu']}%")
    return f"{line} && {INSTALL_METRICS}" if lacks_metrics(it) else line


def _autoscale_note(it: MenuSubject) -> str:
    notes = [
        localized(
            "The metrics-server add-on will be installed too, because an autoscaler needs it. ",
            "오토스케일러에는 metrics-server 애드온이 필요하므로 함께 설치합니다. ",
        ) if lacks_metrics(it) else "",
        "" if _amount(it, "requests", "cpu") or _amount(it, "limits", "cpu") else localized(
            "The autoscaler cannot work until these Pods request CPU: set their requests first.",
            "이 Pod에 CPU 요청량이 없으면 동작하지 않습니다. 먼저 요청량을 설정하세요.",
        ),
    ]
    return localized("{addon}{cpu}", "{addon}{cpu}", addon=notes[0], cpu=notes[1]) if any(notes) else ""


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
        "scale-down", localized("Remove a replica", "레플리카 하나 줄이기"), SCALABLE, "minus", place="stepper",
        line=lambda it, _: scale(it, max(0, replicas(it) - 1)), when=_is_unowned, note=_scale_note,
    ),
    MenuAction(
        "scale", localized("Scale", "레플리카 수 조정"), SCALABLE, "layers", place="stepper",
        line=lambda it, form: scale(it, form["replicas"]), when=_is_unowned, note=_scale_note,
        form=lambda it: [FormInput("replicas", REPLICAS, replicas(it), NUMBER)], face=lambda it: str(replicas(it)),
    ),
    MenuAction(
        "scale-up", localized("Add a replica", "레플리카 하나 늘리기"), SCALABLE, "plus", place="stepper",
        line=lambda it, _: scale(it, replicas(it) + 1), when=_is_unowned, note=_scale_note,
    ),
    MenuAction(
        "resources", localized("Requests and limits", "요청량과 제한"), ROLLING, "chip",
        line=_set_resources, form=_resources_form,
    ),
    MenuAction("expose", localized("Expose", "Service로 노출"), ROLLING, "globe", line=_expose, form=_expose_form),
    MenuAction(
        "autoscale", localized("Autoscale", "오토스케일링"), SCALABLE, "charts",
        line=_autoscale, form=_autoscale_form, note=_autoscale_note,
        when=lambda it: _is_unowned(it) and not _autoscaler(it),
    ),
    MenuAction(
        "stop-autoscaling", localized("Stop autoscaling", "오토스케일링 끄기"), SCALABLE, "charts",
        line=lambda it, _: kubectl(it, "delete", f"hpa/{_autoscaler(it)}"), when=_autoscaler,
    ),
    MenuAction(
        "budget", localized("Disruption budget", "중단 예산(PDB) 추가"), ROLLING, "shield",
        line=_add_budget, when=lambda it: not _budget(it),
        form=lambda it: [FormInput(
            "available", localized("Pods that must stay available", "항상 사용 가능해야 하는 Pod 수"),
            max(1, replicas(it) - 1), NUMBER,
        )],
    ),
    MenuAction(
        "remove-budget", localized("Remove the budget", "중단 예산(PDB) 제거"), ROLLING, "shield",
        line=lambda it, _: kubectl(it, "delete", f"pdb/{_budget(it)}"), when=_budget,
    ),
)
