"""The files of a run, from which it continues after a crash or in a later release.

run_folder        the folder as a whole: begin here; `run_header` is its run.json
journal           writes the run's actions, as `journal_lines`; `unsaved_actions` are those that a full disk has refused
placement_file    where its Pods were placed, for later releases
recording_files   everything that the page was sent
checksums         finds changed bytes; `damage` keeps the original of a damaged file
private_files     writes files that only their owner may read
"""
