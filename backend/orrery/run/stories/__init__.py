"""Stories: what happened and why, in at most ten plain lines.

While a run goes on, rules turn the few trace events that a person would mention into *steps*. Each step knows the step
that caused it: the nearest one among its causes in the trace, or the previous one of its Pod. A story is a choice of
steps: those that follow from a flow, or those that lead to the state of a thing. No rule knows a scene.

steps         a step, and the log that keeps them
recorder      the projection that gives events and writes to the rules
actions       rules for what people do, and for faults
components    rules for elections, leases and refused requests
writes        who wrote an object, and because of which step
objects       rules for writes of nodes, workloads and other objects
pods          rules for a Pod's life, from its creation to its end
wanted_nodes  the nodes that a Pod's selector admits
names         what actors and things are called; `settings` the settings that determine waits
lines         from steps to lines
flow_story    the story of a flow
why           why a Pod, a node or a Service is as it is, at any instant; `instant` the run at that instant
downtimes     why a Service was down
needs         what a Pod or a Service needs from others and does not get
endings       the last lines of an answer, from `orrery.run.diagnosis.blockages`; `evidence` what those rules read
"""

# The rules read projections, and the recorder is one. They can only be imported in this order.
import orrery.run.projections  # noqa: F401
