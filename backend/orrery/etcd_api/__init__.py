"""Connects real clients of etcd with the simulated members: gRPC requests become inputs of the run.

    calls.py        the inputs: calls, streams with their messages, and cancellation; and who receives the answers
    methods.py      every method of etcd's API: its messages, its type, and its name on the page
    wire.py         checks the bytes of requests, with etcd's error messages
    decoding.py     from protobuf to the requests of `orrery.etcd.requests`
    stored_objects.py  refuses Kubernetes objects that no API server would have stored
    encoding.py     from the members' responses to protobuf
    concurrency.py  the Lock and Election services, which take several steps

An input holds the bytes of the request as they arrived, so that a replay is exact. Invalid bytes are refused before
they become an input. Every answer comes from a member.
"""
