"""What the schedulers do.

    schedulers    the projection of profiles, queues, decisions and bindings
    decisions     a decision as a record
    placements    the phases between a decision and the binding, and preemptions
    wanted_nodes  the nodes that a Pod's selector and affinity admit
"""
