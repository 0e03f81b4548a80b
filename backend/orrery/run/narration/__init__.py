"""What people are told, chosen from the facts and the diagnosis.

    why/        why a thing is as it is, at any instant
    stories/    what an action or a fault leads to, in steps for a class
    subjects/   what the map draws only for a story's subject: decisions, use, autoscalers, budgets and volumes
    flows/      the causal facts of a flow or an object, as lines
    summaries/  the headline, the list of problems and the closing line
    moments/    the moments of the Overview's animations
    sequence    a flow as a sequence diagram
    outline     its main messages, between roles
"""
