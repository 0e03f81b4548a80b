"""What the map draws only for the subject of a story or for the selected object.

    phrases          a controller's reason as what it wants, sees and does
    reconciliations  the decisions that controllers stand behind now
    usage            what Pods use, against their requests and limits
    policies         autoscalers and disruption budgets
    volumes          where the volumes of claims are
    published        a set of records that is made anew as a whole
"""
