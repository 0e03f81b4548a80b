"""Actions that tell the scheduler where a workload's Pods may run."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import NODES
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import patch_pods
from orrery.run.menus.catalogue.objects import own_labels_first
from orrery.run.menus.catalogue.subject import ROLLING, MenuSubject
from orrery.scheduler.pod_requirements.spreading import HOSTNAME, ZONE

TAINT = localized("Taint")


def _spread_form(it: MenuSubject) -> list[FormInput]:
    keys = (HOSTNAME, ZONE) if any(ZONE in labels_of(node) for node in it.view.all_of(NODES)) else (HOSTNAME,)
    otherwise = localized("If unsatisfiable")
    return [
        FormInput("topologyKey", localized("Across"), choices=keys),
        FormInput("whenUnsatisfiable", otherwise, choices=("ScheduleAnyway", "DoNotSchedule")),
    ]


def _spread(it: MenuSubject, form: Values) -> str:
    """Neither tainted nodes, such as the control plane's, nor the Pods of the old revision count."""
    rule = {"maxSkew": 1, **form, "labelSelector": it.spec["selector"], "nodeTaintsPolicy": "Honor"}
    revision = {"matchLabelKeys": ["pod-template-hash"]} if "deployments" in it.types else {}
    return patch_pods(it, {"topologySpreadConstraints": [rule | revision]})


def _keep_apart(it: MenuSubject, _: Values) -> str:
    term = {"labelSelector": it.spec["selector"], "topologyKey": HOSTNAME}
    return patch_pods(it, {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}})


def _node_labels(it: MenuSubject) -> list[str]:
    """The labels of the workers, without those that kubelets give to all of them."""
    nodes = [labels_of(node) for node in it.view.all_of(NODES)]
    workers = [each for each in nodes if "node-role.kubernetes.io/control-plane" not in each] or nodes
    pairs = (pair for labels in workers for pair in labels.items() if not pair[0].endswith(("io/arch", "io/os")))
    return own_labels_first([*dict.fromkeys(map("=".join, pairs))])


def _select_nodes(it: MenuSubject, form: Values) -> str:
    key, _, value = form["label"].partition("=")
    return patch_pods(it, {"nodeSelector": {key: value}})


def _untolerated(it: MenuSubject) -> list[str]:
    tolerated = [each.get("key") for each in it.pod_spec.get("tolerations") or ()]
    keys = (taint["key"] for node in it.view.all_of(NODES) for taint in dig(node, "spec", "taints", default=()))
    return own_labels_first([key for key in dict.fromkeys(keys) if key not in tolerated])


def _tolerate(it: MenuSubject, form: Values) -> str:
    added = {"key": form["taint"], "operator": "Exists"}
    return patch_pods(it, {"tolerations": [*(it.pod_spec.get("tolerations") or ()), added]})


ACTIONS = (
    MenuAction(
        "spread", localized("Spread"), ("deployments", "statefulsets"), "scheduling",
        line=_spread, form=_spread_form,
    ),
    MenuAction(
        "anti-affinity", localized("Add anti-affinity"), ("deployments", "statefulsets"),
        "scheduling", line=_keep_apart, when=lambda it: not dig(it.pod_spec, "affinity", "podAntiAffinity"),
    ),
    MenuAction(
        "select-nodes", localized("Node selector"), ROLLING, "node",
        line=_select_nodes, when=_node_labels,
        form=lambda it: [FormInput("label", localized("Node label"), choices=_node_labels(it))],
    ),
    MenuAction(
        "any-node", localized("Clear node selector"), ROLLING, "node",
        line=lambda it, _: patch_pods(it, {"nodeSelector": None}), when=lambda it: it.pod_spec.get("nodeSelector"),
    ),
    MenuAction(
        "tolerate", localized("Tolerate a taint"), ROLLING, "tick",
        line=_tolerate, when=_untolerated, form=lambda it: [FormInput("taint", TAINT, choices=_untolerated(it))],
    ),
)
