"""Controllers of nodes and their devices: heartbeats, taints, evictions, addresses and claims."""
