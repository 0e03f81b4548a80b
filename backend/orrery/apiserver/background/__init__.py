"""What an API server does without a request: the system's objects, compaction, bookmarks and elections."""
