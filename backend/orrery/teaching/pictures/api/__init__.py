"""Pictures of the API and its clients."""
