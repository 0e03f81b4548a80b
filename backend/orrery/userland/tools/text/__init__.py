"""Programs that read and write text, in modules by topic. ``streams`` is their input and output, ``patterns`` their
regular expressions; ``awk`` and ``jq`` are languages."""
