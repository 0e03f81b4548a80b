"""Tools that list, find, copy and remove files."""
