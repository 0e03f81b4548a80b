"""The scheduler's volume plugins in small random clusters: some hundreds of seeds each second.

    worlds     Nodes, volumes, claims, classes and drivers drawn from a seed, with few kinds of each
    fitting    where a Pod with claims may run according to the documentation, calculated from the objects
    profile    one seed: three Pods one after the other, each checked on every node, with what was reserved for it

``fitting`` reads the objects as an API server has them, and shares no code with the plugins.
"""
