"""The Raft consensus algorithm as a state machine without side effects.

`Raft` is one member of a group. It has no clock, network or disk: time is an argument (`now_ns`, any monotonic
nanoseconds), randomness comes from a function, and everything it wants done is an ordered list of commands. Two members
and a loop make a cluster; a test network takes forty lines.

    inputs:   step(message, now_ns)           a message arrived
              tick(now_ns)                    `deadline_ns` has been reached
              propose(data, now_ns)           append an entry to the log
              propose_change(change, now_ns)  change the membership
              apply_change(entry, now_ns)     the driver applies an entry that changes the membership
              read(context, now_ns)           request a read index for a linearizable read
              transfer(member, now_ns)        hand leadership to another member
              persisted(entry, now_ns)        a Persist that ended in this entry is durable
              compact(snapshot, ...)          a snapshot was taken: the log may be shortened
              shorten(index)                  drop old entries between two snapshots
              set_timing(timing, now_ns)      change heartbeat interval and election timeout
              report_unreachable(member), report_snapshot_failure(member)   the network gave up
    output:   take() -> list[Output]

Rules for the driver:

1. Carry commands out **in order**, and let a `Persist` be durable before doing anything that follows it.
2. A message in the list is the command to send it. Messages may be lost, duplicated, delayed and reordered.
3. After a Persist with entries is durable, call `persisted(last entry)`. Only then does a leader count itself in the
   quorum.
4. Call `tick` at `deadline_ns`. A follower's deadline moves later while it hears its leader, so a timer may be left as
   it was set: a call that is too early does nothing, and the new deadline can be read afterwards. The deadline only
   moves earlier because of a message or `set_timing`.
5. Entries of `Apply` are committed; apply them in order, each once. To apply an entry with a `ConfChange`, call
   `apply_change` before applying anything behind it. `Restore` replaces the whole state machine.
6. Make a snapshot of the state machine with `RaftSnapshot(index, term, data, raft.conf)` when exactly the entries up
   to `index` have been applied.
7. Messages and entries are shared between members of a simulated group: never change them.

What must be durable before a message is sent. All of it follows from rule 1 and the order of the list:

    VoteResponse (granted)  term and vote: or a restarted member could vote twice in a term (figure 2)
    any message of a term   that term: or a restarted member could speak again for a term that it had left
    AppendEntriesResponse   the entries that it accepts, and everything that it says matches: the leader counts it
    ... and with them       the commit index that came along: a member that lost it could win an election by an old
                            majority, because it would not know that a change of the membership is committed
    ... for a snapshot      the whole snapshot
    Apply on this member    nothing: what is applied is durable at a majority, not necessarily here
    AppendEntries           nothing! The leader's own Persist comes *after* the AppendEntries of the same entries, so
                            that it writes its disk in parallel with its followers (thesis, section 10.2.1)

Features, and where they are described ("paper": Ongaro & Ousterhout, In Search of an Understandable Consensus
Algorithm, extended version; "thesis": Ongaro, Consensus: Bridging Theory and Practice):

    elections (5.2), the up-to-date check (5.4.1)              candidate.py, Raft.answer_vote_request
    replication, consistency check, back-tracking hint (5.3)   leader.py, follower.py, log.py
    probing, pipelining, flow control, snapshots (etcd)        progress.py, replicate.py
    an entry of an older term is only committed together
    with one of the leader's own term (5.4.2); the no-op (8)   leader.py
    snapshots (7), in chunks, resumed after an interruption    snapshots.py, log.py, follower.py
    pre-vote (thesis 9.6): a candidate that cannot win starts
    no new term; members that hear their leader refuse         candidate.py, Raft.step
    check-quorum (thesis 6.2): a leader that hears no
    majority for an election timeout steps down                leader.py
    ReadIndex (thesis 6.4): a read needs one round of
    heartbeats, shared by all; with a lease none (6.4.1)       leader.py, reads.py
    leadership transfer (thesis 3.10)                          leader.py, Raft.transfer
    membership, one at a time and joint (thesis 4), learners   membership.py, quorum.py, Leader.conf_changed

Membership: `propose_change(ConfChange((ConfChangeSingle("add-learner", "d"),)), now_ns)` puts an entry in the log; when
the driver applies it, `apply_change` puts it into effect on every member, and returns the new `ConfState`
(`raft.conf`). Only one change may be in progress, and none before the leader has committed an entry of its own term;
`change_refusal` gives the reason. Several changes at once use a joint configuration, which the leader leaves by itself.
A new member starts with `ConfState()` and learns the rest from the log, if it begins with the changes that created the
group (`bootstrap_changes`), or from a snapshot. A removed leader leads until its removal is committed, then steps down.
Members without a vote do not start elections. A removed member that does not know it cannot disturb the others:
pre-vote makes them refuse while they hear their leader. Members have no priorities: who is elected is random, and
`transfer` changes it.

The timings are etcd's defaults: a heartbeat every 100 ms, and an election timeout drawn from 1000-2000 ms. timing.py
says which other settings are unstable.

`orrery.etcd.raft_checkers` checks the safety properties of the paper's figure 3 from the outside.

Nothing here waits, and the package imports only the standard library.
"""
