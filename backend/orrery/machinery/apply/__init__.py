"""Merging a document into an object: client-side and server-side apply, strategic patches, and who owns a field."""
