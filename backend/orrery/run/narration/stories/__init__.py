"""Stories: a choice of steps (`orrery.run.facts.steps`) in at most ten plain lines.

    lines       from steps to lines
    flow_story  the story of a flow
    progress    tells the page how far each story has come
"""
