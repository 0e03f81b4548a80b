"""Names and phrases that facts, diagnosis and narration share.

    names          what actors and things are called
    states         the states of an object
    reasons/       the components' reasons as clauses
    durations      units of time
    settings       the settings that determine waits
    scheduling     the results of the scheduler's plugins
    fault_texts    each fault and repair; `fault_texts_of_cluster` has those of containers and zones
    fault_wording  the texts that a fault or a repair must have
"""
