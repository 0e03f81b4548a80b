"""Random scenarios for the scheduler, dozens a second, whose decisions are checked by independent code.

    random_objects     Nodes and Pods from a seed, with few distinct values, so that they conflict
    scenario           runs the scheduler's queue, cache and cycle while Pods, nodes and bindings change
    reference_filters  where a Pod may run according to the documentation, by brute force
    reference_scores   the scores according to the formulas
    invariants         what has to be true of every decision and at the end
    profile            runs a scenario from a seed; shortens a failing one

The reference code reads objects as an API server has them and shares no code with the scheduler.
"""
