"""A kubeconfig opens a class's cluster only for as long as its owner is signed in where they got it."""

import ssl
from base64 import b64decode
from contextlib import closing

import pytest
import yaml
from http_clients import http_client
from live_server import SMALL_CLUSTER, LiveServer
from waiting import until

import classroom
from classroom import Member

pytestmark = pytest.mark.integration

EXERCISE = """\
format: exercise/1
id: note
title: A note
task: Create the ConfigMap note.
start: {cluster: small}
goals: [{id: made, text: It exists, check: "'configmaps/note' in objects"}]
"""


def statuses(kubeconfig, folder):
    """Returns the status of a request with the kubeconfig's token, and of one with its certificate if it has one."""
    config = yaml.safe_load(kubeconfig)
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    trusted = ssl.create_default_context(cadata=b64decode(cluster["certificate-authority-data"]).decode())
    with http_client(cluster["server"], verify=trusted, headers={"authorization": f"Bearer {user['token']}"}) as http:
        found = {http.get("/version").status_code}
    if "client-key-data" in user:
        pair = b64decode(user["client-certificate-data"]) + b64decode(user["client-key-data"])
        (folder / "client.pem").write_bytes(pair)
        trusted.load_cert_chain(folder / "client.pem")
        with http_client(cluster["server"], verify=trusted) as http:
            found.add(http.get("/version").status_code)
    return found


def test_kubeconfigs_end_with_a_sign_out_or_a_new_code_and_do_not_carry_over_into_a_class(tmp_path):
    def signed_in():
        student = Member(server)
        code = presenter.http.get("/api/class").json()["students"][0]["code"]
        student.http.post("/api/access/code", json={"code": code}).raise_for_status()
        opened = student.http.post("/api/exercise", json={"action": "open", "exercise": "note"}).raise_for_status()
        path = f"/api/kubeconfig?branch={opened.json()['branch']}"
        kubeconfig = until(lambda: (reply := student.http.get(path)).is_success and reply.text)
        assert statuses(kubeconfig, tmp_path) == {200}
        return student, kubeconfig

    with closing(LiveServer(tmp_path, SMALL_CLUSTER)) as open_to_all:
        of_anybody = open_to_all.kubeconfig.read_text()
        assert statuses(of_anybody, tmp_path) == {200}
    (tmp_path / "note.yaml").write_text(EXERCISE)
    arguments = (SMALL_CLUSTER, f"--lesson={tmp_path / 'note.yaml'}")
    with closing(classroom.start(tmp_path, *arguments, earlier=open_to_all)) as server:
        assert statuses(of_anybody, tmp_path) == {401}
        presenter = Member(server, presents=True)
        assert statuses(presenter.http.get("/api/kubeconfig").text, tmp_path) == {200}
        presenter.http.post("/api/class/list", content=b"id,name\n1,A\n").raise_for_status()

        student, left_behind = signed_in()
        student.http.post("/api/access/leave", json={}).raise_for_status()
        _, shared = signed_in()
        assert statuses(left_behind, tmp_path) == {401}
        presenter.http.post("/api/class/code", json={"student_id": "1"}).raise_for_status()
        assert statuses(shared, tmp_path) == {401}
