"""`psutil` for Python in a browser. There are no processes to look at, so it only has to be importable."""
