"""The process of one run: it drives the run in real time, saves it, and answers requests.

    main         its loop, and how it starts: begin here; `start` is the module that the server runs
    operations   what the server can ask of it
    lessons/     records the sections of lessons
    api/         the page's HTTP API, as far as it concerns one run
    clients/     requests of real clients, and the page's terminals
    sharing/     leaves the values of Secrets out of a run that is shared
    process/     the live run, its protocol, and the copies and helpers of its process
    storage/     the files from which a run continues after a crash

The web server also uses `refusals` (HTTP replies), `contents` (what a handler reads and returns) and
`pasted_documents` (YAML from the page).
"""
