"""The process of one run: it drives the run in real time, saves it, and answers requests.

    process          its loop, and how it starts: begin here
    opening          replays a run from its folder; `playing` then advances it in real time
    protocol         the messages to the server; `operations`: what can be asked
    live_run         a run with its pace, its audience, and its `batches` for pages
    frame_times      how often it makes a frame, and whether the machine keeps up
    run_clock        the real time that a run sees; tests and recordings hold it, and move it themselves
    run_folder       the files from which a run continues after a crash
    journal          writes its actions there; `unsaved_actions` are those that a full disk has refused
    placement_file   where its Pods were placed, for later releases
    input_trial      replays a run that has crashed, with all of its inputs or with fewer
    recording_files  everything that the page was sent
    checkpoints      copies of the run at earlier instants
    attempts         prepares exercises, and gives hints; `side_fork` or `side_replay` tries their goals beside the run
    helper_process   work in a new interpreter, on systems that cannot fork
    cores            how many cores may be used, within a container's CPU quota
    command_run      the run of `orrery run` and `orrery replay`, in the command's own process

    api/             the page's HTTP API, as far as it concerns one run
    sharing/         leaves the values of Secrets out of a run that is shared
    failure_replay/  turns a failure that `orrery chaos` found into a run that the page can show

Real clients arrive in `kubernetes_requests`, `kubernetes_streams` and `etcd_requests`, the page's terminals in
`terminals`. Their work waits in `promises`, without threads or an event loop.
"""
