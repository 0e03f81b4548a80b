"""The kubelet's resource managers, which give containers CPUs and memory of their own (``pkg/kubelet/cm``).

topology     admits a Pod: asks the other two where it fits, and lets them allocate
hints        merges their answers by the topology manager's policy (pure)
cpus         the CPU manager's static policy; ``cpu_choice``: which CPUs it takes (pure)
memory       the memory manager's static policy
requests     what Pods and containers get for themselves (pure)
cpusets      tells the runtime which CPUs and NUMA nodes containers may use
state_files  the files in /var/lib/kubelet from which the next kubelet continues
counts       their metrics
settings     their part of the KubeletConfiguration

With the default policies, none of them does any work for a Pod.
"""
