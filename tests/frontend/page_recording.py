"""Records what a server sends to a page, so that vitest can mount the page without a browser and without a server."""

import json

from waiting import HANG_S
from websockets.sync.client import connect

CALM_S = 400  # before the Pods are created, so that the timeline is longer than its usual window
ASKED = ("/api/access", "/api/faults", "/api/raft/losses", "/api/branches")
PODS = """
{apiVersion: v1, kind: Pod, metadata: {name: big},
 spec: {containers: [{name: c, image: "nginx:1.27", resources: {requests: {cpu: "100"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web},
 spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}}
"""


def record(server):
    """Return the frames and some answers of a paused run, in which the Pod web runs and the Pod big fits nowhere."""
    server.pause_all()
    with connect(f"ws://127.0.0.1:{server.port}/ws", proxy=None, max_size=None, max_queue=None) as socket:
        socket.send(json.dumps({"type": "hello"}))
        frames = [socket.recv(HANG_S)]
        server.advance(CALM_S)
        assert server.post("/api/apply", {"text": PODS})[0] == 202
        server.advance(10)
        last = server.move_clock()["seq"]
        while json.loads(frames[-1]).get("seq", -1) < last:
            frames.append(socket.recv(HANG_S))
    return {"frames": frames, "answers": {address: server.get(address)[1] for address in ASKED}}
