"""The life of a Pod on its node: admission, one worker for each Pod, its decisions, and the status that it reports."""
