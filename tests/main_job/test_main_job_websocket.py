"""What Orrery is for, end to end: a real server, watched over the websocket as the page watches it."""

import json

import pytest
from waiting import HANG_S
from websockets.sync.client import connect

DEPLOYMENT = """{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}}}"""


class Viewer:
    """Keeps the records and messages that the server sends. Between actions, only `advance` moves the run."""

    def __init__(self, server, socket):
        self.server, self._socket = server, socket
        socket.send(json.dumps({"type": "hello"}))
        snapshot = json.loads(socket.recv(HANG_S))
        self._records = {record["id"]: record for record in snapshot["records"]}
        self._now_ns = snapshot["now_ns"]
        self.messages = []

    def act(self, path, body):
        """The run plays until the cluster has answered."""
        for route, asked in (("control", {"action": "play"}), (path, body), ("control", {"action": "pause"})):
            status, answer = self.server.post(f"/api/{route}", asked)
            assert status == 200, answer

    def advance(self, virtual_s):
        end_ns = self.server.advance(virtual_s)
        while self._now_ns < end_ns:
            frame = json.loads(self._socket.recv(HANG_S))
            if frame["type"] == "snapshot":  # a viewer that has fallen behind gets a new one
                self._records, self._now_ns = {record["id"]: record for record in frame["records"]}, frame["now_ns"]
            elif frame["type"] == "batch":
                self._records |= {change["id"]: change["record"] for change in frame["changes"]}
                self.messages += frame["messages"]
                self._now_ns = frame["stretch"]["to_ns"]

    def find(self, kind, **fields):
        records = filter(None, self._records.values())
        return [each for each in records if each["type"] == kind and fields.items() <= each.items()]


@pytest.fixture
def viewer(server):
    server.begin_again()
    server.real_time()
    assert server.post("/api/control", {"action": "pause"})[0] == 200
    with connect(f"ws://127.0.0.1:{server.port}/ws", proxy=None, max_size=None, max_queue=None) as socket:
        yield Viewer(server, socket)


def create_pod(viewer):
    viewer.act("apply", {"text": DEPLOYMENT})
    viewer.advance(10)
    (pod,) = viewer.find("pod", namespace="default")
    return pod


def test_a_pod_is_created_scheduled_and_started(viewer):
    pod = create_pod(viewer)
    assert (pod["status"], pod["ready"]) == ("Running", True) and pod["node"].startswith("worker-")
    assert viewer.find("decision", id=pod["decision"])
    of_its_flow = (each for each in viewer.messages if each["flow"] == pod["flow"])
    reached = list(dict.fromkeys(each["target"].partition("/")[2] for each in of_its_flow))
    way = ["kube-apiserver", "etcd", "kube-controller-manager", "kube-scheduler", "kubelet", "containerd"]
    assert [each for each in reached if each in way] == way


def test_etcd_elects_a_new_leader_after_a_crash(viewer):
    (first,) = viewer.find("raft", role="leader")
    viewer.act("fault", {"fault": "crash-process", "component": first["component"]})
    viewer.advance(10)
    (second,) = (each for each in viewer.find("raft", role="leader") if each["member"] != first["member"])
    assert second["term"] > first["term"] and len(viewer.find("raft", term=second["term"], vote=second["member"])) == 2
    assert any("Vote" in each["kind"] and each["source"] == second["component"] for each in viewer.messages)


def test_the_pod_of_a_crashed_worker_is_replaced(viewer):
    lost = create_pod(viewer)
    viewer.act("fault", {"fault": "crash-host", "host": lost["node"]})
    viewer.advance(10)
    assert viewer.find("host", name=lost["node"], up=False) and viewer.find("node", name=lost["node"], ready="True")
    viewer.advance(60)
    assert viewer.find("node", name=lost["node"], ready="Unknown") and not viewer.find("pod", terminating=True)
    viewer.advance(300)
    (new,) = viewer.find("pod", namespace="default", ready=True)
    assert new["node"] != lost["node"] and viewer.find("pod", uid=lost["uid"], terminating=True)
