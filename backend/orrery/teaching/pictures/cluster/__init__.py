"""Pictures of the whole cluster."""
