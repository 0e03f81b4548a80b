"""What the page shows about objects without sending a request into the cluster. Nothing here changes the run.

    inventory  lists and trees of objects at an instant; `object_status` compares the spec and status of one
    cells      the cells of `kubectl get -o wide`, with ages that the page can keep counting
    health     whether an object's own status reports a problem
    relatives  the owners of an object, and what it owns
    rollouts   the revisions of a Deployment, and the progress of its rollout
    log_path   whether `kubectl logs` would reach a container's log
    pod_logs   the logs of a Pod or a workload, merged by time
"""
