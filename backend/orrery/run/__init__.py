"""A run: one simulated cluster with its projections. It only computes.

Each row imports only the rows below it. Begin with `simulation`.

    menus/        the actions and faults that the page offers, and what a click does
    dashboard/    lists, health, owners, rollouts and logs of objects, read without a request
    simulation    one booted cluster with its records, projections, terminal and actions
    pace/         how fast virtual time passes for people and clients
    trials/       failures that are tried on copies of a cluster, and what they did
    actions/      what people and real clients do to it: inputs of the kernel's inbox, recorded and replayed
    generated/    what the generated names and addresses in an input referred to, so that it survives a release
    projections/  connects the next three to the trace
    narration/    what people are told: stories, *Why?*, the headline and animations
    diagnosis/    what does not work, and its cause
    facts/        what is in the cluster, and what has happened to it
    record_store  the current records, and what has changed since the last batch; `frames` serializes them
    events/       the history of the trace: why something happened, and what it caused
    words/        names and phrases that the rows above share
    documents     a run as a link or a file; `script` a run as a text of actions
    placements    the nodes that a run's Pods went to, which another release restores
    guard         keeps errors of the display away from the simulation
    release       identifies the code that computed a run

Rules: nothing here reads the wall clock, opens a socket or starts a thread; `orrery.runner` drives a run in wall time.
Only actions change what is simulated, and only through the inbox.
"""
