"""What containers get and use of their node: CPU, memory and devices; resizing, and eviction under pressure."""
