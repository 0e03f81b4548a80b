"""A member's files and their formats: the write-ahead log, its snapshots, and the database."""
