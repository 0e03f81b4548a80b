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
    FormInput("effect", localized("Effect"), choices=("NoSchedule", "PreferNoSchedule", "NoExecute")),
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
        node=it.name,
    )


ACTIONS = (
    MenuAction(
        "cordon", localized("Cordon"), ON, "cordon", place="usual", undo="uncordon",
        line=lambda it, _: kubectl(it, "cordon", it.name), when=lambda it: not it.spec.get("unschedulable"),
        watch=lambda it: localized(
            "Expected: no new Pods are scheduled on {node}. Existing Pods keep running.", node=it.name,
        ),
    ),
    MenuAction(
        "uncordon", localized("Uncordon"), ON, "tick", place="usual",
        line=lambda it, _: kubectl(it, "uncordon", it.name), when=lambda it: it.spec.get("unschedulable"),
    ),
    MenuAction(
        "drain", localized("Drain"), ON, "drain", place="usual", undo="uncordon",
        line=lambda it, _: _drain(it), watch=_after_drain,
    ),
    MenuAction(
        "taint", TAINT, ON, "cordon", place="usual",
        line=_taint, form=lambda it: _TAINT_FORM,
    ),
    MenuAction(
        "untaint", localized("Remove a taint"), ON, "minus", when=_taints,
        line=lambda it, form: kubectl(it, "taint", "node", it.name, f"{form['taint']}-"),
        form=lambda it: [FormInput("taint", TAINT, choices=_taints(it))],
    ),
    MenuAction(
        "force-drain", localized("Drain with --force"), ON, "drain", undo="uncordon",
        line=lambda it, _: _drain(it, "--force"),
        note=lambda it: localized("This also evicts Pods without a controller. Nothing recreates them."),
    ),
    MenuAction(
        "ssh", localized("Shell (ssh)"), ("worker", "control-plane", "etcd"), "terminal", effect="terminal",
        line=lambda it, _: shlex.join(("ssh", it.name)),
    ),
    MenuAction(
        "remove-worker", localized("Remove the worker"), ("worker",), "trash",
        effect="machine", need="faults", danger=True, form=lambda it: (),
        change=lambda it, _: it.view.run.workers.remove(it.name),
        note=lambda it: localized(
            "This permanently powers off {node} and deletes its Node object. The node's Pods are not replaced for "
            "about a minute, so drain the node first to avoid an outage.",
            node=it.name,
        ),
    ),
)
