"""Clients of databases and queues."""
