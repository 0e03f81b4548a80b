"""A run: one simulated cluster with its projections. It only computes.

    simulation    the cluster, and everything below that belongs to it: begin here
    documents     a run as a link or a file; `script` a run as a text of actions
    record_store  the current records, and what has changed since the last batch
    guard         keeps errors of the display away from the simulation

    actions/      what people and real clients do to it: inputs of the kernel's inbox, recorded and replayed
    generated/    what the generated names and addresses in an input referred to, so that it survives a release
    projections/  trace events in, records for the page out
    dashboard/    tables, health, owners, rollouts and logs of objects, read without a request
    diagnosis/    why requests fail: causes as data, and in words
    events/       the history of the trace: why something happened, and what it caused
    pace/         how fast virtual time passes for people and clients
    stories/      what happened and why, in a few plain lines
    trials/       failures that are tried on copies of a cluster, and what they did

Rules: nothing here reads the wall clock, opens a socket or starts a thread; `orrery.runner` drives a run in wall time.
Only actions change what is simulated, and only through the inbox.
"""
