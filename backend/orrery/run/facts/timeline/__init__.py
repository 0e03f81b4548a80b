"""What is kept of a run over time.

    marks           important events, such as an election or a fault
    metrics         samples of rates, durations and states, kept in `time_series`
    component_logs  the logs of all components
    recent_events   the last events of the types that pictures draw
"""
