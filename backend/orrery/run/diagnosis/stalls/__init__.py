"""What the cluster does not do, or has not done yet.

    outages            the functions of the cluster that have stopped, such as scheduling
    refused_evictions  the Pods that a budget protects from a drain
    stuck              the nodes, workloads and Pods that do not work
    waits              the timers that run for a node or a Pod
    pending_work       whether the cluster is still working on something
"""
