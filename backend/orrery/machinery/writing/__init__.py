"""What happens to a document that is written: schema, defaults, feature gates, status and generation."""
