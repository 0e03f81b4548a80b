"""Runs the cases for API machinery. ``load`` reads a file of cases by name."""

import copy
import json
from functools import partial

from apiserver_lab import DEPLOYMENTS, Lab

from orrery.machinery import quantity, resources, validation
from orrery.machinery.apply.strategic import PatchError, strategic_merge_patch
from orrery.machinery.apply.strategic_diff import three_way
from orrery.machinery.resources import PODS
from orrery.machinery.selectors import parse_label_selector
from orrery.machinery.time import human_duration
from orrery.machinery.wire import StatusError
from orrery.machinery.writing import defaults, schema


def clean(x):
    if isinstance(x, dict):
        return {k: clean(v) for k, v in x.items() if v is not None and not k.startswith("$")}
    return [clean(v) for v in x] if isinstance(x, list) else x


def quantities(load):
    for case in load("quantity.json"):
        if case.get("invalid"):
            yield not quantity.is_valid(case["input"]), f"accepts {case['input']!r}"
        elif "string" in case:
            got = quantity._format(case["nano"], case["format"])
            yield got == case["string"], f"{case}: {got}"
        elif "canonical" in case:
            got = quantity.canonical(case["input"])
            yield got == case["canonical"], f"{case}: {got}"
        else:
            got = quantity.nano(case["input"])
            yield got == case["nano"], f"{case}: {got}"
    for case in load("canonical.json"):
        got = quantity.canonical(case["input"]) if quantity.is_valid(case["input"]) else None
        yield got == case["canonical"], f"{case}: {got}"


def labels(load):
    for case in load("labels.json"):
        try:
            got = parse_label_selector(case["selector"]).matches(case["labels"])
        except ValueError:
            got = "refused"
        want = "refused" if "err" in case else case["match"]
        yield got == want, f"{case['selector']!r} on {case['labels']}: want {want}, got {got}"


def printing(load):
    for case in load("pods.json"):
        got = PODS.cells(case["pod"], 1767225700)[1:4]
        want = [case["ready"], case["status"], case["restarts"]]
        yield got == want, f"{case['name']}: want {want}, got {got}"
    for case in load("durations.json"):
        yield human_duration(case["ns"]) == case["text"], f"{case}"


def decoded(resource, version, obj):
    document = {**clean(obj), "apiVersion": version, "kind": resource.kind}
    return defaults.apply_defaults(resource, schema.decode(document, version, resource.kind).document)


def validating(load):
    for n, case in enumerate(load("validation.json")):
        version = "apps/v1" if case["kind"] in ("Deployment", "DaemonSet", "ReplicaSet") else "v1"
        resource = resources.by_kind(version, case["kind"])
        try:
            new = decoded(resource, version, case["new"])
            causes = (
                validation.validate_update(resource, new, decoded(resource, version, case["old"]))
                if case.get("old")
                else validation.validate_create(resource, new)
            )
        except StatusError as error:
            causes = [error]
        yield bool(causes) == case["refused"], f"{n} {case['kind']}: want {case.get('why') or 'no error'}, got {causes}"


def item_schema():
    text, number = {"type": "string"}, {"type": "integer"}
    item, keep = {"type": "object", "properties": {}}, {"type": "object", "properties": {}}

    def many(items, strategy="", key=""):
        return {
            "type": "array",
            "items": items,
            **({"x-kubernetes-patch-strategy": strategy} if strategy else {}),
            **({"x-kubernetes-patch-merge-key": key} if key else {}),
        }

    words = {"type": "object", "additionalProperties": text}
    item["properties"].update(
        name=text,
        value=text,
        other=text,
        mergingList=many(item, "merge", "name"),
        nonMergingList=many(item),
        mergingIntList=many(number, "merge"),
        nonMergingIntList=many(number),
        simpleMap=words,
        replacingItem={"type": "object", "x-kubernetes-patch-strategy": "replace"},
        retainKeysMap={**keep, "x-kubernetes-patch-strategy": "retainKeys"},
        retainKeysMergingList=many(item, "merge,retainKeys", "name"),
    )
    keep["properties"].update(
        name=text,
        value=text,
        other=text,
        simpleMap=words,
        mergingIntList=many(number, "merge"),
        mergingList=many(item, "merge", "name"),
        nonMergingList=many(item),
    )
    return item


def strategic(load, op):
    item = item_schema()
    for case in load("strategic.json"):
        if case["op"] != op:
            continue
        if op == "smp":
            try:
                got = strategic_merge_patch(case["document"] or {}, case["patch"] or {}, item)
            except PatchError:
                got = "refused"
            want = "refused" if isinstance(case["want"], str) else case["want"]
            yield got == want, f"{json.dumps(case)}: got {got}"
        else:
            live = case["live"] or {}
            try:
                got = strategic_merge_patch(live, three_way(case["last"] or {}, case["wanted"] or {}, live, item), item)
            except PatchError as error:
                got = f"its own patch is refused: {error!r}"
            want = strategic_merge_patch(live, case["patch"], item)
            yield got == want, f"last {case['last']} wanted {case['wanted']} live {live}: want {want}, got {got}"


def shown(o):
    m, s = o["metadata"], o["spec"]
    t = s["template"]["spec"]
    order = partial(sorted, key=str)
    return {
        "labels": m.get("labels") or {},
        "fin": order(m.get("finalizers") or []),
        "replicas": s.get("replicas", 1),
        "sel": t.get("nodeSelector") or {},
        "tol": t.get("tolerations") or [],
        "c": order(
            {
                "name": case["name"],
                "image": case.get("image"),
                "env": order(case.get("env") or []),
                "args": case.get("args") or [],
                "ports": order([p["containerPort"], p.get("protocol", "TCP")] for p in case.get("ports") or []),
            }
            for case in t["containers"]
        ),
    }


def sorted_result(r):
    return {
        **r,
        "c": sorted(
            ({**case, "env": sorted(case["env"], key=str), "ports": sorted(case["ports"], key=str)} for case in r["c"]),
            key=str,
        ),
    }


def leaves(f, p=""):
    return {x for k, v in f.items() if k != "." for x in (leaves(v, f"{p}/{k}") if v else {f"{p}/{k}"})}


def applying(load):
    lab = Lab()
    for n, steps in enumerate(load("apply.json")):
        for at, step in enumerate(steps):
            name = steps[0]["object"]["metadata"]["name"]
            query = {"fieldManager": step["manager"], **({"force": "true"} if step.get("force") else {})}
            kind = "application/apply-patch+yaml" if step["do"] == "apply" else "application/merge-patch+json"
            response = lab.call(
                "PATCH", f"{DEPLOYMENTS}/{name}", copy.deepcopy(step["object"]), content_type=kind, query=query
            )
            where = f"scenario {n} step {at} ({step['do']} by {step['manager']})"
            if "conflicts" in step:
                got = (
                    sorted(
                        [case["message"].split('"')[1], case["field"]]
                        for case in response.body["details"].get("causes", [])
                    )
                    if response.code == 409
                    else response.code
                )
                good, why = got == step["conflicts"], f"{where}: conflicts want {step['conflicts']}, got {got}"
            elif not response.ok:
                good, why = False, f"{where}: {response.code} {response.body['message']}"
            else:
                want, got = sorted_result(step["result"]), shown(response.body)
                owners = {
                    e["manager"] + e["operation"][0]: sorted(leaves(e["fieldsV1"]))
                    for e in response.body["metadata"].get("managedFields", ())
                }
                good, why = want == got, f"{where}: " + str({k: (want[k], got[k]) for k in want if want[k] != got[k]})
                if good:
                    good, why = (
                        {k: v for k, v in step["owners"].items() if v} == owners,
                        f"{where}: different field owners",
                    )
            yield good, why
            if not good:
                yield from ((None, f"scenario {n} step {later}") for later in range(at + 1, len(steps)))
                break


def requests(load):
    lab = Lab()
    before = ""
    for case in load("requests.json"):
        query = {k: before if v.startswith("$") else v for k, v in (case.get("query") or {}).items()}
        if case["name"] == "later":
            before = lab.ok("GET", "/api/v1/namespaces/default/configmaps")["metadata"]["resourceVersion"]
        response = lab.call(
            case["method"],
            case["path"],
            copy.deepcopy(case.get("body")),
            query=query,
            content_type=case.get("type", ""),
        )
        good, why = response.code == case["code"], f"{case['name']}: want {case['code']}, got {response.code}"
        for path, want in (case.get("want") or {}).items() if good else ():
            value = response.body
            for step in path.split("."):
                value = (
                    (value[int(step)] if int(step) < len(value) else None)
                    if isinstance(value, list)
                    else (value or {}).get(step)
                )
            if value != want and not (want is None and not value):
                good, why = False, f"{case['name']}: {path} want {want}, got {value}"
        yield good, why
