"""The causal facts (`orrery.run.facts.causal`) of a flow or an object, in at most ten plain lines.

    lines       from facts to lines
    flow_story  the lines of a flow
    progress    tells the page when a flow has new facts
"""
