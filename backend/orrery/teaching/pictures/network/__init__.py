"""Pictures of Services and the cloud."""
