"""Get, list, watch, create, update, patch, apply and delete, for all kinds; their options and the form of their
answers."""
