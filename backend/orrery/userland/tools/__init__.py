"""The programs that a shell can run. A tool behaves like the real one, or says that this is not simulated and fails."""
