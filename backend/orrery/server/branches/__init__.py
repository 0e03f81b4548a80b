"""The branches of a server: each is a run in a process of its own.

connection      calls to one run, for programs that use asyncio
run_process     starts a run's process and connects with it
watchdog        notices a process that does not answer, or takes too much memory
memory          how much memory branches and their checkpoints may use
feed            the batches of a run, for any number of pages
branch          one branch and its parts; `branch_starter` gives it a process, by a fork or a replay
recovery        how a run goes on after its process has ended by itself
fatal_inputs    finds the inputs that crash a run
announcer       tells the runs about all branches
run_manager     all branches of the server
scene_branches  a branch for each scene
server_state    what a server writes down about its branches, for the time after a crash
run_store       all runs on the disk, also earlier ones; `data_limit` decides what can make room there
run_links       which stored run was made from which; `related_branches` keeps that in step with the branches
"""
