"""The parts of a running member: they drive Raft, apply its entries, and answer clients and other members."""
