"""Files as programs see them, with their owners and permissions."""
