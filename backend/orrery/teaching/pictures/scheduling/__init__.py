"""Pictures of scheduling, volumes and devices."""
