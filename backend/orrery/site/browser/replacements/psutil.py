"""`psutil` for Python in a browser. There are no processes to look at: this has only what importing Orrery needs."""

STATUS_RUNNING, STATUS_DISK_SLEEP = "running", "disk-sleep"
