"""The trace as people read it: what happened, why, and what it caused.

causes          chains of causes as numbers, for readers that follow one for every write
history         recent events, with their causes and effects
ring            a ring buffer of numbered events
fault_origins   the fault behind an event
titles, labels  an event in one line (`etcd_titles`: those of etcd and Raft); a message in a few words
message_layers  a message by protocol layer
flow_titles     the title of a flow, parsed for translation
vote_reasons    why a member granted or refused its vote
pages           events as a list in pages, with filters
pod_creation    the lecture's sixteen messages, from a request to a running container
"""
