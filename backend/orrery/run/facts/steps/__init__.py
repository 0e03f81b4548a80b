"""Who did what, and after which other step.

While a run goes on, rules turn the few trace events that a person would mention into *steps*. Each step knows the step
that caused it: the nearest one among its causes in the trace, or the previous one of its Pod. The diagnosis reads steps
as evidence, and stories choose among them. No rule knows a scene.

    log         a step, and the log that keeps them
    recorder    the projection that gives events and writes to the rules
    actions     rules for what people do, and for faults
    components  rules for elections, leases and refused requests
    objects     rules for writes of nodes, workloads and other objects
    pods        rules for a Pod's life, from its creation to its end
    writes      who wrote an object, and because of which step
"""
