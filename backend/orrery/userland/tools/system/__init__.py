"""Tools about the machine, its processes and its users."""
