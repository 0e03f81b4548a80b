"""What is in the cluster, and what has happened to it. Most of these modules are projections.

    causal/      who did what, and after which other fact
    timeline/    marks, metrics and logs over time
    interiors/   the inside of each component, host and Pod
    reach/       whether the requests of each Service's clients would succeed
    scheduling/  the schedulers' queues and decisions
    traffic/     the requests between Pods, and the Services that they need
    workloads/   Pods, Nodes and the objects of applications
    etcd/        the members, their Raft state and their quorum
    machines/    hosts, processes, links and their faults
    objects/     the Kubernetes objects in etcd, now and in the past
    messages/    flows, and the messages between components
    handlers     how a projection asks for trace events
    staleness    how a poll knows that nothing has changed
"""
