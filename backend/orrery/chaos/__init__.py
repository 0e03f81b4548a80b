"""Searches for unknown bugs, for `orrery chaos`: random faults, independent checkers, and planted bugs.

    profiles    the names of the searches; each has a folder below, whose module `profile` runs one seed
    script      a list of faults, drawn from a seed before the run; that of a failure can be shortened
    outcome     the result of one seed, and of many
    raft/       Raft alone in a light simulation: tens of runs of 30 virtual seconds each second
    etcd/       real etcd members and their clients on the kernel, a few runs each second
    scheduler/  the scheduler's queue, cache and cycle in small clusters, checked from the objects alone
    volumes/    the scheduler's volume plugins with small sets of volumes, checked from the objects alone
    api/        API servers with their clients: writes, watches, informers, and who may do what
    cluster/    whole clusters: workloads, nodes and network while any component fails
    recovery/   every component killed, hung and disconnected, alone and in pairs
    diagnosis/  compares what the page is told with real requests
    values/     enters boundary values through a run's HTTP API, and looks for internal errors
    content/    plays the built-in scenes, lessons, chapters and exercises with other seeds
    mutants/    planted bugs by name, each with the cheapest known way to find it; `control` runs without them
    replay/     turns a failure into a run that the page can show

A clean result shows that no invariant was broken in these runs, with these faults; the same seed gives the same result
on any machine. It does not show that no other interleaving breaks one. The mutants show that the checkers
can find real bugs. A bug that thousands of seeds miss has a schedule of its own, which
drives exactly the interleaving that shows it.

Nothing that runs a cluster imports this package. Randomness comes from named streams of the seed, time is virtual, and
a run depends only on its seed and script. Checkers see only messages, disks and answers, and share no code with what
they check.
"""
