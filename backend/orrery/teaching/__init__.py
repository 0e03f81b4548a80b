"""What is taught on a run: pictures, scenes, lessons and exercises."""
