"""The kubelet: the agent of one node.

    kubelet        the process: creates the parts, and passes changes to the workers. Begin here, then ``pods.worker``
    runtime        CRI calls, and the runtime's sandboxes and containers; ``view``: those of one Pod

    pods/          the life of a Pod: admission, its worker, the worker's decisions, and its status
    containers/    starts, probes and stops single containers; removes unused ones and images
    volumes/       files from the API, folders of the node, and the volumes of drivers and servers
    resources/     CPU, memory and devices: what containers get and use, resizing, eviction under pressure
    manifests/     static Pods and their mirror Pods
    registration/  the Node object, its lease and certificate, and the node's shutdown
    api/           the kubelet's own API: logs, exec, statistics and metrics

Running Pods do not need the API server: while it is unreachable, workers continue with the last known state.
"""
