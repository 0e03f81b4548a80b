"""The process of one run: it drives the run in real time, saves it, and answers requests.

The process

    process              its loop, and how it starts
    protocol, pipe       the messages to the server, and the socket for them
    calls, operations    numbered calls, and what can be asked
    run_folder           the journal of actions, from which a run continues after a crash
    recording_files      everything that the page was sent
    checkpoints          copies of the run at earlier instants

The run and its requests

    live_run             a run with its pace and its batches for pages
    routes, api/         the page's HTTP API, as far as it concerns one run
    kubernetes_requests  requests of kubectl and other Kubernetes clients
    kubernetes_streams   `kubectl exec`, `port-forward` and others
    etcd_requests        requests of etcd clients
    terminals            the page's terminals
    command_run          the run of `orrery run` and `orrery replay`, in the command's own process
    promises             work that waits, without threads or an event loop

`failure_replay` turns a failure that `orrery chaos` found into a run that the page can show.
"""
