"""Whole clusters: people change workloads while components and machines fail, and then everything must be right again.

world         the cluster, and every object as etcd stores it
objects.yaml  its workloads
changes       what people do to them
random_faults of every component and machine
safety        what must hold at every instant
convergence   what must be so when the faults are over
profile       one seed
"""
