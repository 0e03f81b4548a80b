"""A run: one simulated cluster with its projections. It only computes.

simulation     the cluster, and everything below that belongs to it
actions        what people and real clients do to it: inputs of the kernel's inbox, recorded and replayed
script         a run as a text of actions; `documents` a run as a link or a file
projections    trace events in, records for the page out
record_store   the current records, and what has changed since the last batch
events         the history of the trace: why something happened, and what it caused
stories        what happened and why, in a few plain lines
inventory      the objects at any instant; `object_status` how far a controller is with one
time_series    metrics over virtual time
guard          keeps errors of the display away from the simulation
frames         records as bytes; `release` the version that computed a run

Rules: nothing here reads the wall clock, opens a socket or starts a thread; `orrery.host` drives a run in wall time.
Only actions change what is simulated, and only through the inbox.
"""
