"""Requests that a server accepts, made from what its cluster really contains. `generated_requests` varies them."""

import json
from typing import Any, NamedTuple

from classroom import Member

CONFIG_MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: sample, namespace: shop}, data: {a: b}}"
CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}"
LESSON = """
format: lesson/1
title: A question
parts:
- title: Pods
  minutes: 2
  steps:
  - start: {cluster: small}
    question: {ask: "How many?", options: [{text: one, right: "false"}, {text: all, right: "true"}]}
    say: All of them.
"""
EXAM = """
format: lesson/1
title: An exam
exam: true
parts: [{title: Pods, minutes: 5, steps: [{exercise: run-this-pod}]}]
"""
# The examples of these routes need a lesson, a scene or an exercise to be started, which takes many seconds.
SLOW = [f"POST /api/{name}" for name in (
    "lesson/vote", "exercise/help", "exercise/step", "exercises/hand-in", "browser/task",
    "browser/report", "browser/branch",
)]


class Example(NamedTuple):
    """`parameters` are those of the path and the query."""

    parameters: dict[str, Any] = {}
    body: Any = None


def asking(**parameters: Any) -> Example:
    return Example(parameters)


def sending(**body: Any) -> Example:
    return Example(body=body)


def examples_of(key: str, presenter: Member, student: Member) -> list[Example]:
    """Returns examples for a route of the table, and prepares the server for them. The server runs the demo shop."""
    http = presenter.http

    def get(path: str, **query: Any) -> Any:
        return http.get(f"/api/{path}", params=query).raise_for_status().json()

    def post(path: str, **body: Any) -> Any:
        return http.post(f"/api/{path}", json=body).raise_for_status().json()

    def pod() -> Any:
        return get("objects", resource="pods", namespace="shop")["rows"][0]

    def flow() -> int:
        return post("fault", fault="slow-disk", host="worker-1", extra_ms=5)["flow"]

    def attempt(exercise: str) -> str:
        opened = student.http.post("/api/exercise", json={"action": "open", "exercise": exercise})
        return opened.raise_for_status().json()["branch"]

    def event() -> int:
        return get("events", limit=1)["rows"][0]["event"]

    def fault_arguments(names: Any) -> dict[str, Any]:
        found = get("object", resource="pods", namespace="shop", name=pod()["name"])["object"]
        real = {
            "host": "worker-1", "peer": "worker-2", "component": "worker-1/kubelet", "zone": "zone-b", "device": "0",
            "pod": f"shop/{found['metadata']['name']}", "container": found["spec"]["containers"][0]["name"],
            "one_way": True, "extra_ms": 50, "skew_ms": 500, "probability": 0.5, "at": 0.5, "path": "",
            "groups": [["worker-1"], ["cp-1", "worker-2"]],
        }
        return {name: real[name] for name in names}

    def subjects() -> list[str]:
        return [pod()["id"], "object/deployments/shop/frontend", "object/services/shop/frontend", "host/worker-2"]

    match key.replace(" /api/", " "):
        case "WEBSOCKET /ws":
            run = get("info")["id"]
            return [sending(type="hello", run=run, seq=1, branch="main", packs=True), Example(body=b"binary")]
        case "WEBSOCKET /ws/terminal":
            return [
                sending(type="line", text="hostname", columns=80), sending(type="complete", id=1, text="kubectl g"),
                sending(type="download", id=1, status=200), sending(type="save", name="notes"), Example(body=b"binary"),
            ]
        case "GET /static/{path}":
            return [asking(path="build/still.json")]
        case "GET /manual/{path}":
            return [asking(path="start/tour.html")]
        case "POST access/presenter":
            return [sending(secret="wrong")]
        case "POST access/code" | "POST class/code":
            listed = http.post("/api/class/list", content="id,name\n1,Kim\n").json()["students"][0]
            return [sending(code=listed["code"]) if "access" in key else sending(student_id=listed["student_id"])]
        case "POST access/view":
            return [sending(branch="main", route="/objects", t_ns=None)]
        case "POST class/list":
            return [Example(body=b"id,name\n1,Kim\n2,Lee\n")]
        case "POST class/exam":
            return [sending(exam=post("lessons", text=EXAM)["id"], is_open=True)]
        case "POST lesson/vote":
            presenter.send("start", id=post("lessons", text=LESSON)["id"])
            question = presenter.arrive(0)["question"]
            return [sending(question=question["id"], round=question["round"], option=0)]
        case "GET lesson/script":
            return [asking(id="raft"), asking(id="etcd")]
        case "POST lessons":
            return [sending(text=LESSON)]
        case "POST lesson/boot":
            return [sending(text=CLUSTER)]
        case "POST record":
            flow()
            step = {"say": "Hello.", "t_ns": get("recording")["now_ns"], "view": "", "subject": ""}
            return [sending(title="Sample", from_ns=0, steps=[step])]
        case "POST exercise/help":
            return [Example({"branch": attempt("run-this-pod")}, {"aid": aid}) for aid in ("why", None)]
        case "POST exercise/step":
            about = {"branch": attempt(get("courses")[-1]["chapters"][0]["id"])}
            return [Example(about, {"action": action, "number": 0}) for action in ("hint", "predict", "next")]
        case "POST exercises/hand-in" | "POST browser/branch":
            attempt("run-this-pod")
            return [sending(name="Kim")]
        case "POST browser/task":
            return [sending(exercise="run-this-pod", holder="tab")]
        case "POST browser/report":
            attempt("run-this-pod")
            task = student.http.post("/api/browser/task", json={"exercise": "run-this-pod", "holder": "tab"}).json()
            return [sending(holder="tab", takes=True, report={name: task[name] for name in ("attempt", "progress")})]
        case "GET schema":
            return [asking(api_version="apps/v1", kind="Deployment")]
        case "GET recording/{number}":
            return [asking(number=get("recording")["chapters"][-1]["number"])]
        case "GET etcd/{host}/metrics":
            return [asking(host="cp-1")]
        case "GET components/{host}/{name}/metrics":
            return [asking(host=each["host"], name=each["name"]) for each in get("components")[:5]]
        case "GET pictures":
            return [asking(name=each["name"]) for each in get("pictures")]
        case "GET picture":
            return [
                asking(name=name, subjects=subject["id"]) for name in (each["name"] for each in get("pictures"))
                for view in get("pictures", name=name) if view["name"] == name
                for subject in view["subjects"][:1] or [{"id": ""}]
            ]
        case "GET objects":
            return [asking(), asking(resource="pods", namespace="shop", labels="app=frontend", search="front")]
        case "GET object" | "GET object/history" | "GET object/logs":
            named = (("pods", pod()["name"]), ("deployments", "frontend"))
            return [asking(resource=resource, namespace="shop", name=name) for resource, name in named]
        case "GET event/{number}":
            return [asking(number=event())]
        case "GET flow/{number}" | "GET story/flow/{number}":
            return [asking(number=flow())]
        case "GET sequence/{flow}":
            return [asking(flow=flow())]
        case "GET story/why":
            known = (f"pod:{pod()['uid']}", "host:worker-1", "object:object/deployments/shop/frontend", "downtime:1")
            return [asking(subject=subject) for subject in known]
        case "GET story/messages":
            return [asking(event=event())]
        case "GET rights" | "GET rights/question" | "GET rights/body":
            about = {"user": "alice", "groups": "system:masters", "namespace": "shop", "name": "frontend"}
            return [
                asking(verb="update", resource="deployments", **about), asking(verb="create", resource="pods"),
                asking(verb="get", resource="/metrics", user="alice"),
            ]
        case "POST answers":
            return [sending(paths=[f"/event/{event()}", "/logs?limit=5", "/objects?resource=nodes"])]
        case "POST details":
            span = {"from_ns": 0, "to_ns": get("recording")["now_ns"], "full": ["heartbeats"]}
            return [sending(holder="tab", action=action, **span) for action in ("begin", "continue", "cancel")]
        case "GET actions":
            return [asking(of=[subject]) for subject in (*subjects(), "cluster", "zone/zone-a")]
        case "POST action" | "POST action/preview":
            return [
                sending(action=offer["id"], of=group["of"], values={
                    field["name"]: field["value"] for field in offer["form"] or ()
                })
                for group in get("actions", of=subjects()) for offer in group["offers"] if not offer["danger"]
            ]
        case "GET action/{number}" | "POST action/{number}/stop":
            return [asking(number=post("action", action="describe", of="host/worker-2")["number"])]
        case "POST control":
            return [
                sending(action="step", step="message"), sending(action="mode", mode="cinematic"),
                sending(action="factor", factor=2), sending(action="focus", flow=flow()), sending(action="skip"),
            ]
        case "POST clock":
            return [sending(virtual_s=0.1)]
        case "POST try" | "POST apply":
            return [sending(text=CONFIG_MAP), sending(text=CONFIG_MAP.replace("a: b", "c: d"), before=CONFIG_MAP)]
        case "POST scale":
            return [sending(namespace="shop", name="frontend", replicas=2)]
        case "POST delete":
            return [sending(resource="configmaps", namespace="shop", name="sample")]
        case "POST request":
            about = {"user": "alice", "groups": "system:masters", "resource": "configmaps", "namespace": "shop"}
            return [
                sending(verb="create", body=CONFIG_MAP, **about), sending(verb="list", name="sample", **about),
                sending(verb="patch", name="sample", body=json.dumps({"data": {"a": "c"}}), **about),
                sending(verb="get", resource="/metrics", user="alice"),
            ]
        case "POST fault":
            faults = {fault["name"]: [each["name"] for each in fault["arguments"]] for fault in get("faults")}
            real = fault_arguments({name for names in faults.values() for name in names})
            return [sending(fault=fault, **{name: real[name] for name in names}) for fault, names in faults.items()]
        case "POST repeat":
            steps = (("slow-disk", {"host": "worker-1", "extra_ms": 5}), ("", {"node": "worker-2"}))
            return [sending(steps=[{"after_ns": 0, "fault": name, "arguments": given}]) for name, given in steps]
        case "POST chaos":
            return [sending(on=True), sending(on=False)]
        case "POST raft/timing":
            return [sending(heartbeat_ms=100, election_ms=1000, component="cp-1/etcd")]
    return [Example()]
