"""Answers that come from no stored object: health, version, discovery, OpenAPI and the status of components."""
