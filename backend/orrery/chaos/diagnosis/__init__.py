"""The profile `diagnosis` of `orrery chaos`: it compares what the page is told with real requests.

    applications  the demo shop, and random applications whose Services call each other
    rules         their affinities, budgets and autoscalers, and a StatefulSet
    mishaps       faults, wrong edits and their repairs, drawn from a seed
    requests      the witness: real requests from every client, and how they ended
    world         one run with all of these, and what its page was told
    checks        the claims that must hold in one run
    reasons       the claims about the components' reasons
    endings       the claim about the endings of stories
    profile       one seed: the run, its replay without the blamed inputs, and "Try again"

The witness knows who calls whom from how the application was made, and shares no logic with the diagnosis.
"""
