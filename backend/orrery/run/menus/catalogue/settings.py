"""Actions that configure applications: variables, the keys of ConfigMaps and Secrets, and quotas."""

import orjson

from orrery.kernel import LocalizedText, localized
from orrery.machinery.objects import name_of
from orrery.machinery.resources import CONFIGMAPS, NAMESPACES, RESOURCEQUOTAS, SECRETS
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl, patch_pods
from orrery.run.menus.catalogue.objects import KEY, VALUE
from orrery.run.menus.catalogue.subject import ROLLING, MenuSubject, first_free
from orrery.run.menus.catalogue.value_rules import NUMBER, TEXT, accepting
from orrery.run.menus.catalogue.workloads import NAME

_DECODED = 'go-template={{range $k, $v := .data}}{{$k}}={{$v | base64decode}}{{"\\n"}}{{end}}'
_SETTING = (FormInput("key", KEY, "LOG_LEVEL"), FormInput("value", VALUE, "debug", TEXT))
_PASSWORD = (FormInput("key", KEY, "PASSWORD"), FormInput("value", VALUE, "change-me", TEXT))


def _set_key(it: MenuSubject, form: Values) -> str:
    patch = {"stringData" if "secrets" in it.types else "data": {form["key"]: form["value"]}}
    return kubectl(it, "patch", it.reference, "-p", orjson.dumps(patch).decode())


def _namespace(it: MenuSubject) -> FormInput:
    newest_first = [*map(name_of, it.view.all_of(NAMESPACES))][::-1]
    names = sorted(newest_first, key=lambda name: name.startswith("kube-"))
    return FormInput("namespace", localized("In the namespace"), choices=names)


def _creating(action: str, label: LocalizedText, name: str, *words: str) -> MenuAction:
    pair = _PASSWORD if "secret" in words else _SETTING
    return MenuAction(
        action, label, ("cluster",), "key", form=lambda it: [_namespace(it), FormInput("name", NAME, name), *pair],
        line=lambda it, form: kubectl(
            it, "-n", form["namespace"], "create", *words, form["name"], f"--from-literal={form['key']}={form['value']}"
        ),
    )


def _sources(it: MenuSubject) -> list[str]:
    return [
        f"{resource.kind.lower()}/{name_of(each)}" for resource in (CONFIGMAPS, SECRETS)
        for each in it.view.all_of(resource, it.namespace) if name_of(each) != "kube-root-ca.crt"
    ]


def _mount_form(it: MenuSubject) -> list[FormInput]:
    used = [each["mountPath"].rstrip("/") for each in it.container.get("volumeMounts") or ()]
    free = accepting(lambda path: path.startswith("/") and path.rstrip("/") not in used, localized(
        "enter an absolute path where nothing is mounted yet"
    ))
    return [
        FormInput("source", localized("Files from"), choices=_sources(it)),
        FormInput("path", localized("Mount path"), first_free("/etc/config", used.__contains__), free),
    ]


def _mount(it: MenuSubject, form: Values) -> str:
    kind, _, name = form["source"].partition("/")
    source = {"secret": {"secretName": name}} if kind == "secret" else {"configMap": {"name": name}}
    volume = first_free(kind, [each["name"] for each in it.pod_spec.get("volumes") or ()].__contains__)
    container = {"name": it.container["name"], "volumeMounts": [{"name": volume, "mountPath": form["path"]}]}
    return patch_pods(it, {"volumes": [{"name": volume, **source}], "containers": [container]})


def _quota_form(it: MenuSubject) -> list[FormInput]:
    return [_namespace(it), FormInput("pods", localized("Maximum Pods"), 10, NUMBER)]


def _add_quota(it: MenuSubject, form: Values) -> str:
    name = it.view.free_name(RESOURCEQUOTAS, form["namespace"], "pods")
    return kubectl(it, "-n", form["namespace"], "create", "quota", name, f"--hard=pods={form['pods']}")


ACTIONS = (
    MenuAction(
        "set-env", localized("Set a variable"), ROLLING, "gear", form=lambda it: _SETTING,
        line=lambda it, form: kubectl(it, "set", "env", it.reference, f"{form['key']}={form['value']}"),
    ),
    MenuAction(
        "env-from", localized("Use a ConfigMap or Secret"), ROLLING, "key", when=_sources,
        line=lambda it, form: kubectl(it, "set", "env", it.reference, f"--from={form['source']}"),
        form=lambda it: [FormInput("source", localized("Variables from"), choices=_sources(it))],
    ),
    MenuAction(
        "mount", localized("Mount a ConfigMap or Secret"), ROLLING, "disk", when=_sources,
        line=_mount, form=_mount_form,
    ),
    MenuAction(
        "env", localized("Show the variables"), ("pods",), "eye", effect="report",
        line=lambda it, _: kubectl(it, "exec", it.reference, "--", "env"),
    ),
    _creating("create-config-map", localized("Create a ConfigMap"), "settings", "configmap"),
    _creating("create-secret", localized("Create a Secret"), "credentials", "secret", "generic"),
    MenuAction(
        "decode", localized("Decode the values"), ("secrets",), "eye", place="usual", effect="report",
        line=lambda it, _: kubectl(it, "get", it.reference, "-o", _DECODED),
    ),
    MenuAction(
        "set-key", localized("Set a key"), ("configmaps", "secrets"), "key", place="usual",
        line=_set_key, form=lambda it: _PASSWORD if "secrets" in it.types else _SETTING,
    ),
    MenuAction(
        "quota", localized("Add a quota"), ("cluster",), "shield", line=_add_quota, form=_quota_form
    ),
)
