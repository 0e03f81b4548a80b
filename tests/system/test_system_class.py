"""A whole class on this operating system, with Hangul and spaces in its paths and files saved by PowerShell."""

import base64
import csv
import ssl
import sys
from contextlib import closing, suppress
from pathlib import Path

import grpc
import psutil
import pytest
import yaml
from http_clients import http_client
from live_server import AS_USERS_DO, SMALL_CLUSTER
from waiting import HANG_S, until

import classroom
from classroom import Member
from orrery.bench.ports import free_port
from orrery.etcd_api.messages import rpc_pb2
from orrery.system.processes import family_of

pytestmark = [pytest.mark.integration, pytest.mark.portable]

FOLDER, LESSON, HAND_IN = "내 수업", "1주차 강의.yaml", "제출 1.json"
POD = {"metadata": {"name": "hello"}, "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]}}
PODS = "/api/v1/namespaces/default/pods"


def save_as_powershell_does(path, text):
    path.write_text(text, encoding="utf-16", newline="\r\n")


def start_class(folder, *arguments):
    return classroom.start(folder, SMALL_CLUSTER, "--lesson", LESSON, *arguments, program=AS_USERS_DO)


def post(member, path, **body):
    answer = member.http.post(f"/api/{path}", json=body)
    assert answer.is_success, answer.text
    return answer.json()


def ready_branch(member, name):
    def is_ready():
        (branch,) = (each for each in member.http.get("/api/branches").json() if each["id"] == name)
        assert branch["state"] != "failed", branch
        return branch["state"] == "ready" and branch

    return until(is_ready)


def kubernetes_client(presenter):
    config = yaml.safe_load(presenter.http.get("/api/kubeconfig").text)
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    trusted = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    return http_client(cluster["server"], verify=trusted, headers={"authorization": f"Bearer {user['token']}"})


def create_pod_with_real_clients(presenter, etcd_port):
    with kubernetes_client(presenter) as api:
        api.post(PODS, json=POD).raise_for_status()
        until(lambda: api.get(f"{PODS}/hello").json()["status"]["phase"] == "Running")
    with grpc.insecure_channel(f"127.0.0.1:{etcd_port}", [("grpc.enable_http_proxy", 0)]) as channel:
        request = rpc_pb2.RangeRequest(key=b"/registry/pods/default/hello").SerializeToString()
        answer = channel.unary_unary("/etcdserverpb.KV/Range")(request, timeout=HANG_S)
    assert rpc_pb2.RangeResponse.FromString(answer).count == 1


def branch_and_delete(presenter, runs):
    branch = post(presenter, "fork", t_ns=ready_branch(presenter, "main")["now_ns"], name="실험")["id"]
    ready_branch(presenter, branch)
    assert "hello" in presenter.http.get(f"/api/objects?resource=pods&branch={branch}").text
    run = run_of(presenter, branch)
    post(presenter, "branch", id=branch, action="close")
    post(presenter, "runs", id=run, action="delete")
    until(lambda: not (runs / run).exists(), "the run's folder is deleted")


def run_of(presenter, branch):
    return next(each["id"] for each in presenter.http.get("/api/runs").json()["runs"] if each["branch"] == branch)


def solve_and_hand_in(student):
    def card():
        return next(each for each in student.http.get("/api/exercises").json()["exercises"] if each["id"] == "scale")

    branch = post(student, "exercise", action="open", exercise="scale")["branch"]
    post(student, f"scale?branch={branch}", namespace="default", name="web", replicas=1)
    until(lambda: card()["earned"] == 3, lambda: f"both goals are met: {card()}")
    return post(student, "exercises/hand-in", name="학생 1")["text"]


def is_alive(process):
    with suppress(psutil.NoSuchProcess):
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE


def grades_in(path):
    return [(row["name"], row["points"]) for row in csv.DictReader(path.read_text("utf-8-sig").splitlines())]


def test_a_class_is_taught_killed_resumed_and_graded(tmp_path, monkeypatch):
    folder, etcd_port = tmp_path / FOLDER, free_port()
    folder.mkdir()
    monkeypatch.chdir(folder)
    monkeypatch.setenv("XDG_CACHE_HOME", str(folder / "cache"))
    save_as_powershell_does(folder / LESSON, Path(__file__).with_name("week.yaml").read_text("utf-8"))
    with closing(start_class(folder, f"--etcd-ports={etcd_port}")) as server:
        presenter, student = Member(server, presents=True), Member(server)
        script = student.http.get("/").text.partition('type="module"')[2].partition('src="')[2].partition('"')[0]
        assert student.http.get(script).headers["content-type"].startswith("text/javascript")
        assert ("WSL" in str(presenter.http.get("/api/access").json()["check_refusal"])) == (sys.platform == "win32")
        create_pod_with_real_clients(presenter, etcd_port)
        post(presenter, "control", action="pause")  # under Wine, even an idle run takes much of a core
        branch_and_delete(presenter, folder / "data/orrery/runs")
        assert "open on another" in server.cli("runs", "delete", run_of(presenter, "main")).stderr
        lesson = presenter.http.get("/api/lessons").json()["lessons"][0]["id"]
        presenter.send("release", id=lesson)
        save_as_powershell_does(folder / HAND_IN, solve_and_hand_in(student))
        presenter.send("start", id=lesson)
        assert presenter.arrive(0)["question"]["phase"] == "voting" and student.vote(1).is_success
        post(presenter, "control", action="play")
        post(presenter, "fault", fault="crash-host", host="worker-2")
        family = family_of(server.process.pid)
        server.process.kill()
        assert len(family) > 3
        until(lambda: not any(map(is_alive, family)), "no process outlives the server")

    with closing(start_class(folder)) as server:
        assert_class_is_resumed(server)
        server.process.kill()
    graded = server.cli("grade", HAND_IN, "--lesson", LESSON)
    assert graded.returncode == 0, graded.stdout + graded.stderr
    assert grades_in(folder / "grades.csv") == [("학생 1", "3")]


def assert_class_is_resumed(server):
    presenter = Member(server, presents=True)
    main = ready_branch(presenter, "main")
    assert main["same"] is not False and not main["message"]
    assert "hello" in presenter.http.get("/api/objects?resource=pods").text
    until(lambda: any("worker-2" in str(mark) for mark in presenter.http.get("/api/marks").json()))
    assert presenter.lesson["question"]["count"] == 1
