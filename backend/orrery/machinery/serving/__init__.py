"""What servers say about themselves and their kinds: discovery, OpenAPI, tables, health and metrics."""
