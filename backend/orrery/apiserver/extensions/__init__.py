"""Custom resources, aggregated servers, and the calls by which an API server reaches webhooks and kubelets."""
