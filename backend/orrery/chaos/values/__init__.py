"""The profile `values` of `orrery chaos`: it enters boundary values as a student would, and looks for internal errors.

    samples/  valid commands, and small applications named NAME, in which the objects that make Pods come last
    values    the boundary values of each type
    fields    the fields that a sample has or may have, from Kubernetes' schemas
    entries   one value in one place: an object's field, an action's form, a command or a fault's argument
    drawing   draws the entries of a seed
    page      a run that is used through its HTTP API, and the internal errors that occur in it
    world     the cluster in which entries live through a node's crash and their deletion
    views     asks for everything that the page can show about them
    profile   one seed, and the script that reproduces its failure

A value passes if it is simulated or refused. The profile does not judge whether Kubernetes would do the same.
"""
