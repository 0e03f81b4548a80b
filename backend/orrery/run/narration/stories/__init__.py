"""Stories: what one action or fault leads to, in at most eight steps that a class can follow.

    following   the projection: begins a story for each action or fault, and lets its teller look at the cluster
    commands    joins the requests of one command
    faults      a fault, with the state of the cluster before and after it
    kinds/      one teller for each kind of story, and which of them takes an action
    openings    the base classes of tellers: for commands, and for faults
    reactions   the steps of general stories
    teller      what all tellers share: obstacles, outages and endings
    story       the steps, their limits, and their spans in an animation
    workload    a Pod or its owner, with the Pods that it has now
    resizing    what the Deployment controller has last done to its ReplicaSets
    obstacles   why a workload cannot go on, from the components' reasons
    placement   the steps of a scheduling decision
    preemption  the steps of a Pod that evicts others
    sources     the projections that tellers read
    phrases     titles and sentences that several kinds use
    wording     lengths, names and durations in sentences

A teller looks at the present and names the step that describes it. So a sentence uses only what is known at its
instant, and it stays true when actions overlap.
"""
