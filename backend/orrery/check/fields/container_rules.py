"""Rules for a container's image, resource limits, permissions and settings."""

import re

from orrery.check.fields.context import Remark, RoutineRemark, UsedField, program_of, settings_of
from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import dig
from orrery.machinery.workloads import sysctls
from orrery.machinery.workloads.image_references import split_tag
from orrery.node.kubelet.containers.environment import referenced
from orrery.run.facts.traffic.named_services import MOST_TEXT

LEAST_MEMORY, LEAST_JVM_MEMORY = 8 << 20, 128 << 20
LEAST_MILLICPU, LEAST_JVM_MILLICPU = 10, 250
MOST_HEAP_PERCENT = 90
_SIZE = r"(?P<count>\d{1,15}) ?(?P<unit>[kmgKMG]?)(?:i?[bB])?\b"
MEMORY_SETTINGS = (  # each with the unit of a bare number
    (re.compile(rf"(?:-Xm[xs]|MaxHeapSize=|MAX_HEAP_SIZE=|--maxmemory[= ]|shared_buffers=|pool[-_]size=){_SIZE}"), "b"),
    (re.compile(rf"(?:--max[-_]old[-_]space[-_]size[= ]|memcached -m ){_SIZE}"), "m"),
)
HEAP_PERCENT = re.compile(r"MaxRAMPercentage=(\d{1,3})")
COPIES = re.compile(r"(?i)(?<![\w.-])[\w.-]{0,60}replication[-_.]factor[= ]1\b")
JVM = re.compile(r"\bjava |-Xm[xs]\d|\b(?:JAVA|JVM|SPRING)_")
_PORT_VARIABLES = {
    "cp-kafka": "kafka", "cp-schema-registry": "schema-registry", "n8n": "n8n", "openldap": "ldap",
    "vllm-openai": "vllm",
}

_LIMITS = RoutineRemark(localized(
    "Containers are assumed to stay within their memory and CPU limits, because their real usage is unknown.",
))
_REGISTRY = RoutineRemark(localized(
    "The registry is assumed to be reachable and to accept the pull secrets whenever a Pod starts.",
))
_SETTINGS = RoutineRemark(localized(
    "Commands, variables, mounted files and probes are assumed to be right for the real programs.",
))
_PERMISSIONS = RoutineRemark(localized(
    "Programs are assumed to work with the permissions that their security context and ServiceAccount give them.",
))


def program_settings(field: UsedField) -> Remark:
    """Notes a setting that only the real program can interpret."""
    return _SETTINGS


def few_copies(field: UsedField) -> Remark:
    """Notes a store that has several Pods but keeps only one copy of some data."""
    is_replicated = field.owner.kind == "StatefulSet" and dig(field.owner.document, "spec", "replicas", default=1) > 1
    if not is_replicated or not (found := COPIES.search(settings_of(field.container))):
        return None
    return localized(
        "with {setting}, some data may exist on only one Pod, but its Pods were assumed to be interchangeable",
        setting=found[0],
    )


def late_variable(field: UsedField) -> Remark:
    """Notes a $(NAME) in a variable that comes before the definition of NAME. The kubelet leaves it unexpanded."""
    variables = [] if field.container.get("envFrom") else field.container.get("env", ())
    later = {each.get("name") for each in variables}
    for each in variables:
        later.discard(each.get("name"))
        if name := next((name for name in referenced(each.get("value", "")[:MOST_TEXT]) if name in later), ""):
            return localized(
                "the variable {user} uses $({name}) before it is defined, so Kubernetes does not expand it",
                user=each.get("name", ""), name=name,
            )
    return None


def mutable_tag(field: UsedField) -> Remark:
    """Notes an image that has neither a digest nor a version number in its tag."""
    if "@" in field.value or re.search(r"\d", split_tag(field.value)[1]):
        return None
    return RoutineRemark(localized(
        "A tag such as latest is assumed to point to the same image when a Pod is replaced.",
    ))


def pull_policy(field: UsedField) -> Remark:
    """Notes a pull policy that depends on the registry, or on images that are already on the node."""
    if field.value == "Never":
        return localized(
            "container {name} has imagePullPolicy: Never, so it cannot start on a new node that lacks its image",
            name=field.container_name,
        )
    return _REGISTRY if field.value == "Always" else None


def pull_secret(field: UsedField) -> Remark:
    """Notes a pull secret, which the simulated registry does not ask for."""
    return _REGISTRY


def memory_limit(field: UsedField) -> Remark:
    """Notes a memory limit, and singles out one that is tiny or that the program is configured to reach."""
    if not quantity.is_valid(limit := field.value.get("memory")) or not (size := quantity.units(limit)):
        return None
    settings, name = settings_of(field.container), field.container_name or field.owner.name
    too_large = [found[0] for found in HEAP_PERCENT.finditer(settings) if int(found[1]) > MOST_HEAP_PERCENT] + [
        found[0].strip() for pattern, unit in MEMORY_SETTINGS for found in pattern.finditer(settings)
        if int(found["count"]) * 1024 ** "bkmg".index(found["unit"].lower() or unit) * 100 > size * MOST_HEAP_PERCENT
    ]
    if too_large:
        return localized(
            "container {name} sets {setting} but has a memory limit of {limit}, so it may be OOM-killed under load",
            name=name, setting=too_large[0], limit=limit,
        )
    if size < (LEAST_JVM_MEMORY if JVM.search(settings) else LEAST_MEMORY):
        return localized(
            "the memory limit of {name} is only {limit}, which may be too little for its program to start",
            name=name, limit=limit,
        )
    return _LIMITS


def memory_beyond_request(field: UsedField) -> Remark:
    """Notes a container that may use more memory than the scheduler has reserved for it."""
    limit = dig(field.container, "resources", "limits", "memory")
    if limit and dig(field.container, "resources", "requests", "memory", default=limit) == limit:
        return None
    return RoutineRemark(localized(
        "Nodes are assumed not to run out of memory, although containers can use more than they request.",
    ))


def cpu_limit(field: UsedField) -> Remark:
    """Notes a CPU limit, and singles out one that may throttle a container until its liveness probe fails."""
    if not quantity.is_valid(limit := field.value.get("cpu")):
        return None
    least = LEAST_JVM_MILLICPU if JVM.search(settings_of(field.container)) else LEAST_MILLICPU
    if "livenessProbe" not in field.container or not 0 < quantity.milli(limit) < least:
        return _LIMITS
    return localized(
        "container {name} has a CPU limit of only {limit}, so throttling may make its livenessProbe fail",
        name=field.container_name, limit=limit,
    )


def restricted_permissions(field: UsedField) -> Remark:
    """Notes a security setting that a stand-in tolerates, but the real program may not."""
    return _PERMISSIONS


def api_access(field: UsedField) -> Remark:
    """Notes a ServiceAccount other than the default one, or a token that is not mounted."""
    return None if field.value in ("default", True) else _PERMISSIONS


def profile_on_node(field: UsedField) -> Remark:
    """Notes a seccomp or AppArmor profile that has to be installed on the node."""
    if field.value.get("type") != "Localhost":
        return None
    return localized(
        "the {field} {profile} was ignored; Pods cannot start on a new node until this profile is installed there",
        field=field.name, profile=field.value.get("localhostProfile", ""),
    )


def unsafe_sysctl(field: UsedField) -> Remark:
    """Notes a sysctl that kubelets reject by default."""
    if (name := field.value.get("name", "")).replace("/", ".") in sysctls.SAFE:
        return None
    return localized(
        "the sysctl {name} was ignored; a kubelet rejects the Pod unless it is configured to allow this sysctl",
        name=name,
    )


def clashing_service_link(field: UsedField) -> Remark:
    """Notes a Service whose NAME_PORT variable a well-known program mistakes for its own setting."""
    for container in field.owner.running if field.value else ():
        name = _PORT_VARIABLES.get(program_of(container), "")
        service = field.input.find(field.owner.namespace, "Service", name)
        variable = f"{name.upper().replace('-', '_')}_PORT"
        if service and dig(service, "spec", "clusterIP") != "None" and variable not in settings_of(container):
            return localized(
                "enableServiceLinks is on, so the Service {name} sets {variable} to a URL, which the program may "
                "reject at start-up",
                name=name, variable=variable,
            )
    return None
