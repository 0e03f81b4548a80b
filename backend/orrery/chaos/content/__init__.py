"""The profile `content`: the built-in scenes, lessons, chapters and exercises must work with any seed."""
