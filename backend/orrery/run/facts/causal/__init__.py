"""Who did what, and after which other fact.

While a run goes on, rules turn the few trace events that a person would mention into *facts*. Each fact knows the fact
that caused it: the nearest one among its causes in the trace, or the previous one of its Pod. The diagnosis reads facts
as evidence, and stories choose among them. No rule knows a scene.

    log         a fact, and the log that keeps them
    recorder    the projection that gives events and writes to the rules
    actions     rules for what people do, and for faults
    components  rules for elections, leases and refused requests
    objects     rules for writes of nodes, workloads and other objects
    pods        rules for a Pod's life, from its creation to its end
    writes      who wrote an object, and because of which fact
"""
