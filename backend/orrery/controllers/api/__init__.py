"""Controllers that do accounting for the API server: quotas, the status of policies, stored versions."""
