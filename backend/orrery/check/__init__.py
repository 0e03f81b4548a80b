"""`orrery check`: tries failures on the user's own application, and reports what would break.

    pipeline         the whole check, step by step: begin here
    input/           turns files into an application: a cluster and the objects to create in it
    settled_cluster  the application, deployed and at rest; `judged_layout` is the part that the report is about
    failed_starts    the stand-ins for programs that may have failed only because of a placeholder
    defects/         what is wrong before any failure
    plan             the choice of failures
    failure_trials   the trial of these failures, on the copies that `copiers` make
    findings/        the causes of what the failures did, with stories and fixes
    causes           the table of causes
    grid             the worst effect of each kind of failure on each Service and route
    coverage/        what was checked, what was not, and what was assumed
    fields/          the fields that affect availability but that the simulation does not judge
    report           the result as plain data; `phrases` has the wording that its sentences share
    baseline         the comparison with an earlier report
    formats/         the report as a table, JSON, JUnit or SARIF, and for the page
    page_requests    the answers to the page's requests
    playback_run     a run in which the page plays one failure

The same input gives the same report, so nothing here reads a clock. Only `input/` sees secrets. An application is
immutable: a step that changes it returns a new one.
"""
