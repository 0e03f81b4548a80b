"""The reasons of the HorizontalPodAutoscaler."""

from orrery.controllers.autoscaling import reasons
from orrery.controllers.common.reports import has_pods
from orrery.kernel import localized
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import clock, quoted


def of_autoscaler(reason: reasons.AutoscalerReason, name: str) -> str:
    match reason:
        case reasons.MetricsFollowed(reading):
            return _followed(reading)
        case reasons.ReplicasLimited(None, setting, replicas):
            return localized(
                "the autoscaler keeps the replicas within its range, and {setting} is {replicas}",
                setting=setting, replicas=replicas,
            )
        case reasons.ReplicasLimited(reasons.MetricReading() as reading, "maxReplicas", replicas):
            return localized(
                "{asked}, but {replicas} is the autoscaler's maximum (maxReplicas)",
                asked=_asked(reading),
                replicas=replicas,
            )
        case reasons.ReplicasLimited(reading, _, replicas):
            assert reading is not None
            return localized(
                "{asked}, but {replicas} is the autoscaler's minimum (minReplicas)",
                asked=_asked(reading),
                replicas=replicas,
            )
        case reasons.ScalingSlowed(reading, replicas):
            return localized(
                "{asked}, but the autoscaler's scaling policy (spec.behavior) holds it at {replicas}",
                asked=_asked(reading), replicas=replicas,
            )
        case reasons.ReplicasStabilized(reading, replicas, window_s, due_ns):
            return localized(
                "{asked}, but the autoscaler keeps {replicas} until {time}, when the last such recommendation leaves "
                "its stabilization window of {seconds} s",
                asked=_asked(reading), replicas=replicas, time=clock(due_ns), seconds=window_s,
            )
        case reasons.MetricsMissing(message):
            return localized(
                "the autoscaler leaves the replicas alone, because its last check could not compute the metric: "
                "{message}",
                message=quoted(message),
            )
        case reasons.TargetUnusable(message):
            return localized("the autoscaler cannot scale its target: {message}", message=quoted(message))
        case reasons.ScalingDisabled():
            return localized("the autoscaler does nothing while somebody has scaled its target to 0")


def _values(reading: reasons.MetricReading) -> tuple[str, str]:
    """Returns the measured value and the target."""
    metric = {"cpu": "CPU", "memory": localized("memory")}.get(reading.metric, cut(reading.metric))
    if reading.is_percent:
        value = localized("{value} % of their {metric} requests", value=reading.value, metric=metric)
        return value, localized("{target} %", target=reading.target)
    return f"{cut(reading.metric)}={reading.value}", reading.target


def _asked(reading: reasons.MetricReading) -> str:
    value, target = _values(reading)
    return localized(
        "with Pods at {value} and a target of {target}, the load asks for {count}",
        value=value, target=target,
        count=has_pods(reading.replicas),
    )


def _followed(reading: reasons.MetricReading) -> str:
    value, target = _values(reading)
    if reading.rule == "tolerance":
        return localized(
            "the Pods are at {value}, which is within the autoscaler's tolerance around {target}, so it keeps {count}",
            value=value, target=target, count=reading.replicas,
        )
    if reading.rule == "cautious":
        return localized(
            "the measured Pods are at {value} (target {target}), but the autoscaler counts Pods that are starting or "
            "have no metrics against a change, and arrives at {count}",
            value=value, target=target, count=reading.replicas,
        )
    return localized(
        "with {pods} at {value}, it takes {exact:g} to reach {target}, which the autoscaler rounds up to {count}",
        pods=has_pods(reading.pods), value=value, exact=reading.exact, target=target, count=reading.replicas,
    )
