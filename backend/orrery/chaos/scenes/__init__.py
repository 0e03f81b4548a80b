"""The profile `scenes`: the built-in scenes and lessons must show what they say with any seed."""
