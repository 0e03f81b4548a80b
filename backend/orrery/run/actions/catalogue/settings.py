"""Actions that configure applications: variables, the keys of ConfigMaps and Secrets, and quotas."""

import orjson

from orrery.kernel import localized
from orrery.machinery.objects import name_of
from orrery.machinery.resources import NAMESPACES, RESOURCEQUOTAS
from orrery.run.actions.catalogue.definition import NUMBER, TEXT, FormInput, MenuAction, Values
from orrery.run.actions.catalogue.lines import kubectl
from orrery.run.actions.catalogue.objects import KEY, VALUE
from orrery.run.actions.catalogue.subject import ROLLING, MenuSubject

_SETTING = (FormInput("key", KEY, "LOG_LEVEL"), FormInput("value", VALUE, "debug", TEXT))


def _set_key(it: MenuSubject, form: Values) -> str:
    patch = {"stringData" if "secrets" in it.types else "data": {form["key"]: form["value"]}}
    return kubectl(it, "patch", it.reference, "-p", orjson.dumps(patch).decode())


def _quota_form(it: MenuSubject) -> list[FormInput]:
    newest_first = [*map(name_of, it.view.all_of(NAMESPACES))][::-1]
    return [
        FormInput("namespace", localized("In the namespace", "네임스페이스"), choices=newest_first),
        FormInput("pods", localized("Most Pods", "최대 Pod 수"), 10, NUMBER),
    ]


def _add_quota(it: MenuSubject, form: Values) -> str:
    name = it.view.free_name(RESOURCEQUOTAS, form["namespace"], "pods")
    return kubectl(it, "-n", form["namespace"], "create", "quota", name, f"--hard=pods={form['pods']}")


ACTIONS = (
    MenuAction(
        "set-env", localized("Set a variable", "환경 변수 설정"), ROLLING, "gear", form=lambda it: _SETTING,
        line=lambda it, form: kubectl(it, "set", "env", it.reference, f"{form['key']}={form['value']}"),
    ),
    MenuAction(
        "set-key", localized("Set a key", "키 설정"), ("configmaps", "secrets"), "key", place="usual",
        line=_set_key, form=lambda it: _SETTING,
    ),
    MenuAction(
        "quota", localized("Add a quota", "쿼터 추가"), ("cluster",), "shield", line=_add_quota, form=_quota_form
    ),
)
