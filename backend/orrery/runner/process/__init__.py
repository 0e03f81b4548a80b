"""A run in a process of its own, and the protocol with which the server talks to it.

protocol       the messages; `pipe` carries them, and `calls` is the run's side
live_run       a run with its pace, its audience, and its `batches` for pages
opening        replays a run from its folder; `playing` then advances it in real time
frame_times    how often it makes a frame, and whether the machine keeps up
run_clock      the real time that a run sees; tests and recordings hold it, and move it themselves
promises       work that waits, without threads or an event loop
demo           adds the demo shop
checkpoints    copies of the run at earlier instants
input_trial    replays a run that has crashed, with all of its inputs or with fewer
attempts       prepares exercises, and gives hints; `side_fork` or `side_replay` tries their goals beside the run
helper_process does work in a new interpreter, on systems that cannot fork
check_process  runs one check that a page has asked for
command_run    the run of `orrery run` and `orrery replay`, which types its `script_lines` in the command's own process
cores          how many cores may be used; `collector` sets up the garbage collector
"""
