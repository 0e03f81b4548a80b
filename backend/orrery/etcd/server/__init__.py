"""The parts of a running member: they drive Raft, apply its entries, and answer clients and other members.

Each part uses only those above it:

    local_member        the state, the files, and Raft with its timer
    proposer            sends a request through the log and waits for it
    linearizable_reads  waits until the state is recent enough
    service             answers requests, with one `*_service` for each part of the API
    applier             applies committed entries, and wakes those who wait for them
    raft_driver         carries out what Raft asks for, in order
"""
