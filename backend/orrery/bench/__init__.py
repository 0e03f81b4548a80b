"""Measurements, as ratios of things measured side by side in one run on one machine.

Absolute figures depend on the machine; a ratio says whether a change helped. Every measurement is repeated, its sides
in turn, and the median of its repetitions counts. Time is that of the core that does the work, so that other work on
the machine disturbs little. Nothing here is a test.

- `kernel_speed`: our kernel and SimPy on the same workloads.
- `cluster_speed`: the default cluster idling, with and without its trace.
- `pod_start`: the CPU time for starting one Pod, in a small cluster and a large one.
- `etcd_speed`: etcd's members, store and watches, beside a simple prototype's figures (`baseline.json`).
- `api_speed`: requests to an API server, beside the first release's figures (`api_baseline.json`).
- `etcd_real`: writes, ranges and watches of a real etcd of three members, over gRPC.
- `scheduler_speed`: kube-scheduler's own workloads (`scheduler_workloads`, made of `scheduler_templates`) beside their
  floors, as decisions alone (`scheduler_decisions`) and through API server, etcd and watches (`scheduler_path`).
- `laptop`: memory and CPU time of a server's processes (`server_processes`): a long run, a class, and a crash.
- `browser_speed`: the page of the default cluster: first paint, clicks, a recorded hour, memory.
- `browser_crowd`: the page with 500 Pods on 50 nodes and 300 messages in flight, beside a naive one (`naive.html`).
- `chromium`, `bundle`: a browser and a server for these; what code the first screen takes.
- `measure`: medians, and the table that is printed.
"""
