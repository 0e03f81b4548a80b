"""What programs know of their machine: hardware, kernel and memory."""
