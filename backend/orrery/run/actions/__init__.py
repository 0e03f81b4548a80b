"""What people and real clients do to a run. Each action is an input: recorded, and replayed.

    user_actions    apply, scale, delete, requests of real clients, faults and chaos
    client_streams  `kubectl exec`, `attach` and `port-forward`
    apply           `kubectl apply` as the client does it
    chaos           random faults
    fault_targets   finds the containers and zones that faults name
    add_member      adds hosts with an etcd member
    workers         adds and removes workers
    raft_timing     changes heartbeat and election timeout of running members
"""
