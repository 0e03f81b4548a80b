"""The cluster's etcd.

    members          who belongs to it and who runs, read directly
    consensus        the Raft state of each member
    election_timers  the timers of followers and candidates
    timing           heartbeat intervals and election timeouts, with warnings about unstable ones
    quorum           which members reach one another, and which could be elected
    safety           Raft's safety properties, checked on the trace
    activity         recent calls, changes of keys, leases and restores
    waiting_writes   the writes that etcd keeps waiting
"""
