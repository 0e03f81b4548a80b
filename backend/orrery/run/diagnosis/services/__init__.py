"""Why the requests to a Service fail, and for how long.

    availability  the projection of each Service's state and downtimes
    downtime      a time in which a Service was not up
    requests      from the obstacles on a Service's routes to their causes: begin here
    pods          why a Service's Pods do not answer
    remedies      a change that should help, and the faults to repeat after it
"""
