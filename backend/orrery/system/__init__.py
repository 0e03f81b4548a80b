"""Everything that differs between Linux, macOS and Windows. Other packages never ask which system they run on.

    connections  a process's private connection to its server; `listener` is the server's end
    sockets      the event loop, and the check for free ports
    addresses    the addresses at which phones can reach this machine
    files        binary files, syncing, and replacing or deleting files that another process has open
    locks        locks that keep two servers out of one folder
    processes    starts, measures and stops processes; `windows_job` ties them to their parent
    python       starts Python processes that import nothing from the current folder
    limits       limits on a process's CPU time, memory and open files
    console      the arguments and the output of a command; `background_output` copes with a paused terminal
    browsers     opens the user's browser, and finds and connects to Chrome
    features     refuses the features that Windows lacks

This package imports nothing else from Orrery. Forking lives in `orrery.run.trials.forks`, because simulations use it.
"""
