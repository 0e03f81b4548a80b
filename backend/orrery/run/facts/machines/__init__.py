"""The machines of the cluster, and their faults.

    hosts             hosts, their processes, and the links between them
    deleted_machines  takes a deleted machine off the page
    active_faults     the faults that are there now, found at their targets
    open_faults       which repair ends which injected fault
    settings          the ports and timeouts of the components
"""
