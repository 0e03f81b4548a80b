"""*Why?*: the steps that led to the state of a thing.

    answers    why a Pod, a node or a Service is as it is: begin here
    instant    the run at the instant of the question
    downtimes  why a Service was down
    needs      what a Pod or a Service needs from others and does not get
    endings    the last lines of an answer, from `orrery.run.diagnosis.blockages`
"""
