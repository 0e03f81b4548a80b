"""`filelock` for Python in a browser, where a worker has its file system to itself."""


def lock_descriptor(descriptor: int, *, blocking: bool) -> bool:
    return True
