"""What does not work and why, as data: where it is blocked, and the fault or field that caused it.

    causes         what a diagnosis returns
    origins        which input is behind a fault, a field, or the end of a Pod
    machines       causes in hosts, links and processes
    programs       causes in the programs of containers: injected crashes, hangs and leaks
    control_plane  which components run but cannot serve, and who cannot reach the API
    requests       from the obstacles on a Service's routes to their causes: begin here
    pods           why a Service's Pods do not answer
    blockages      what keeps a Pod, a workload, a claim or a Service from working, down to the field
    remedies       a change that should help, and the faults to repeat after it
    sentences      causes in words, from `cause_texts`

`orrery chaos --profile diagnosis` compares all of this with real requests.
"""

# The diagnosis reads projections, and some projections use it. They can only be imported in this order.
import orrery.run.projections  # noqa: F401
