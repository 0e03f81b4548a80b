"""Pictures of Pods on their nodes, and of metrics."""
