"""The lecture's keywords, which are the index of its concepts."""

from fnmatch import fnmatchcase
from typing import NamedTuple

from orrery.kernel import LocalizedText, localized, localized_as
from orrery.teaching.scenes.atlas import ATLAS

ARCHITECTURE = localized("Architecture")
COMPONENTS = localized("Core components")
COMMUNICATION = localized("Communication")
STATE = localized("State")


class Keyword(NamedTuple):
    """`patterns`: of the ids of its concepts, separated by spaces."""

    id: str
    group: LocalizedText
    title: LocalizedText
    patterns: str

    @property
    def concepts(self) -> tuple[str, ...]:
        return tuple(name for name in ATLAS if any(fnmatchcase(name, each) for each in self.patterns.split()))


KEYWORDS = (
    Keyword("control-plane", ARCHITECTURE, localized("Control plane"),
            "ARCH-0[1-5] CM-* CONF-* CMD-0[2-6]"),
    Keyword("worker", ARCHITECTURE, localized("Worker node"),
            "ARCH-0[6-9] ARCH-1? PROXY-* RT-* CMD-01"),
    Keyword("distributed", ARCHITECTURE, localized("Distributed system"),
            "FLOW-* API-0[89] API-10 ETCD-0[159] ETCD-1[0-2] RAFT-0[345] RAFT-11"),
    Keyword("api-server", COMPONENTS, localized("API server"), "ARCH-01 API-* SEC-1[89] SEC-2? CMD-0[46]"),
    Keyword("etcd", COMPONENTS, localized("etcd"), "ARCH-02 ETCD-* DATA-* CMD-0[39]"),
    Keyword("scheduler", COMPONENTS, localized("Scheduler"), "ARCH-03 SCHED-* CMD-05"),
    Keyword("kubelet", COMPONENTS, localized("kubelet"), "ARCH-06 KLET-* CMD-07"),
    Keyword("tls", COMMUNICATION, localized_as("keyword", "TLS"), "SEC-0[1-6] API-11 ETCD-13 KLET-14 CMD-08"),
    Keyword("authentication", COMMUNICATION, localized("Authentication"), "SEC-0[37-9] SEC-1[0-2] API-03"),
    Keyword("authorization", COMMUNICATION, localized("Authorization"), "SEC-1[3-7] API-03 API-18"),
    Keyword("watch", COMMUNICATION, localized("Watch API"),
            "STATE-0[57-9] STATE-1[0-2] API-0[67] ETCD-06 CM-04 CMD-09"),
    Keyword("raft", STATE, localized("Raft consensus"), "RAFT-* ETCD-0[89] ETCD-1[0-2]"),
    Keyword("declarative", STATE, localized("Declarative state"),
            "STATE-0[1-4] STATE-1[3-8] CM-0[125] CM-1[4-7]"),
    Keyword("eventual", STATE, localized("Eventual consistency"), "STATE-0[2356] STATE-1[12]"),
)
