"""Tools that read and change text."""
