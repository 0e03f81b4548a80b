"""Actions on a Node and on its machine."""

import shlex

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import RESOURCESLICES
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.objects import KEY, VALUE
from orrery.run.menus.catalogue.placement import TAINT
from orrery.run.menus.catalogue.subject import MenuSubject
from orrery.run.menus.catalogue.value_rules import OPTIONAL_WORD

ON = ("nodes",)
_TAINT_FORM = (
    FormInput("key", KEY, "dedicated"),
    FormInput("value", VALUE, "special", OPTIONAL_WORD),
    FormInput("effect", localized("Effect", "효과"), choices=("NoSchedule", "PreferNoSchedule", "NoExecute")),
)


def has_gpu(it: MenuSubject) -> bool:
    """Whether a device plugin or a DRA driver offers devices of this Node."""
    return "nodes" in it.types and (
        any("/" in name for name in dig(it.document, "status", "capacity", default=()))
        or any(dig(each, "spec", "nodeName") == it.name for each in it.view.all_of(RESOURCESLICES))
    )


def _taint(it: MenuSubject, form: Values) -> str:
    pair = "=".join(filter(None, (form["key"], form["value"])))
    return kubectl(it, "taint", "node", it.name, f"{pair}:{form['effect']}", "--overwrite")


def _taints(it: MenuSubject) -> list[str]:
    """The node controller would put its own taints back at once, so they are left out."""
    named = (f"{each['key']}:{each['effect']}" for each in it.spec.get("taints") or ())
    return [each for each in named if not each.startswith("node.kubernetes.io/")]


def _drain(it: MenuSubject, *options: str) -> str:
    return kubectl(it, "drain", it.name, "--ignore-daemonsets", "--delete-emptydir-data", *options)


def _after_drain(it: MenuSubject) -> str:
    return localized(
        "Expected: {node} is cordoned, then its Pods are evicted and recreated on other nodes. "
        "A PodDisruptionBudget can make kubectl wait.",
        "예상 결과: {node}에 cordon이 걸리고, Pod가 축출되어 다른 노드에 다시 만들어집니다. "
        "PodDisruptionBudget이 있으면 kubectl이 기다릴 수 있습니다.", node=it.name,
    )


ACTIONS = (
    MenuAction(
        "cordon", localized("Cordon", "cordon (새 Pod 막기)"), ON, "cordon", place="usual", undo="uncordon",
        line=lambda it, _: kubectl(it, "cordon", it.name), when=lambda it: not it.spec.get("unschedulable"),
        watch=lambda it: localized(
            "Expected: no new Pods are scheduled on {node}. Existing Pods keep running.",
            "예상 결과: {node}에는 새 Pod가 배정되지 않습니다. 이미 있는 Pod는 계속 실행됩니다.", node=it.name,
        ),
    ),
    MenuAction(
        "uncordon", localized("Uncordon", "uncordon (새 Pod 받기)"), ON, "tick", place="usual",
        line=lambda it, _: kubectl(it, "uncordon", it.name), when=lambda it: it.spec.get("unschedulable"),
    ),
    MenuAction(
        "drain", localized("Drain", "드레인 (노드 비우기)"), ON, "drain", place="usual", undo="uncordon",
        line=lambda it, _: _drain(it), watch=_after_drain,
    ),
    MenuAction(
        "taint", TAINT, ON, "cordon", place="usual",
        line=_taint, form=lambda it: _TAINT_FORM,
    ),
    MenuAction(
        "untaint", localized("Remove a taint", "테인트 제거"), ON, "minus", when=_taints,
        line=lambda it, form: kubectl(it, "taint", "node", it.name, f"{form['taint']}-"),
        form=lambda it: [FormInput("taint", TAINT, choices=_taints(it))],
    ),
    MenuAction(
        "force-drain", localized("Drain with --force", "강제 drain (--force)"), ON, "drain", undo="uncordon",
        line=lambda it, _: _drain(it, "--force"),
        note=lambda it: localized(
            "This also evicts Pods without a controller. Nothing recreates them.",
            "컨트롤러가 없는 Pod도 축출합니다. 이런 Pod는 다시 만들어지지 않습니다.",
        ),
    ),
    MenuAction(
        "ssh", localized("Shell (ssh)", "셸 (ssh)"), ("worker", "control-plane", "etcd"), "terminal", effect="terminal",
        line=lambda it, _: shlex.join(("ssh", it.name)),
    ),
    MenuAction(
        "remove-worker", localized("Remove the worker", "워커 제거"), ("worker",), "trash",
        effect="machine", need="faults", danger=True, form=lambda it: (),
        change=lambda it, _: it.view.run.workers.remove(it.name),
        note=lambda it: localized(
            "This permanently powers off {node} and deletes its Node object. The node's Pods are not replaced for "
            "about a minute, so drain the node first to avoid an outage.",
            "{node} 머신을 영구히 끄고 노드 오브젝트를 삭제합니다. Pod는 1분쯤 뒤에야 교체되므로 Service 중단을 "
            "피하려면 먼저 드레인하세요.",
            node=it.name,
        ),
    ),
)
