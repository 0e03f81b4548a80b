"""Websockets of real Kubernetes clients, which carry ``kubectl exec``, ``attach``, ``cp`` and ``port-forward``.

channels   commands: ``v5.channel.k8s.io`` and ``v4.channel.k8s.io``
forwards   ports: SPDY in a websocket as kubectl does it, or one channel for each port as client libraries do
spdy       the frames of SPDY/3.1
protocol   uvicorn's part
server     accepts a websocket, and passes its messages on to the run

The messages of a run are those of `orrery.machinery.encoding.streams`, with bytes as their data.
"""
