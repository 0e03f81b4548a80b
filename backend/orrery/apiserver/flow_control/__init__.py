"""API Priority and Fairness: a client that floods the server does not keep others from their answers.

    control.py      classifies each request, and lets it begin, wait or fail (429)
    matching.py     which FlowSchema a request belongs to, and which flow
    level.py        a priority level: its seats, and its queues
    lending.py      levels lend seats that they do not need
    seats.py        how many seats a request takes
    retrying.py     when rejected clients should try again
    conditions.py   the default objects, and the status of FlowSchemas
    metrics.py      ``apiserver_flowcontrol_*``       dump.py   the state of all levels

As in Kubernetes (``apiserver/pkg/util/flowcontrol``, KEP-1040). The server has 600 seats, unless its flags say
otherwise. While no level needs more than its minimum, nothing runs in the background.
"""
