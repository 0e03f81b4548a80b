"""The server: its web side, the class, the branches, and runs on other machines."""
