"""CertificateSigningRequests."""

from __future__ import annotations

from orrery.machinery.kinds.certificatesigningrequests import condition_text, request_of
from orrery.machinery.objects import Object, annotations_of, labels_of, meta
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS
from orrery.machinery.serving.columns import labels_cell
from orrery.machinery.time import human_duration
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import date


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    spec, subject = obj["spec"], request_of(obj).subject
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.line(0, f"Labels:\t{labels_cell(labels_of(obj))}")
    writer.line(0, f"Annotations:\t{labels_cell(annotations_of(obj))}")
    writer.line(0, f"CreationTimestamp:\t{date(meta(obj).get('creationTimestamp'))}")
    writer.line(0, f"Requesting User:\t{spec.get('username', '')}")
    writer.line(0, f"Signer:\t{spec['signerName']}")
    if spec.get("expirationSeconds") is not None:
        writer.line(0, f"Requested Duration:\t{human_duration(spec['expirationSeconds'] * 10**9)}")
    writer.line(0, f"Status:\t{condition_text(obj)}")
    writer.line(0, "Subject:")
    writer.line(1, f"Common Name:\t{subject.common_name}")
    writer.line(1, "Serial Number:\t")
    if subject.organizations:
        writer.line(1, f"Organization:\t{', '.join(subject.organizations)}")
    if subject.dns_names or subject.addresses:
        writer.line(0, "Subject Alternative Names:")
    for title, names in (("DNS Names", subject.dns_names), ("IP Addresses", subject.addresses)):
        if names:
            writer.line(1, f"{title}:\t" + "\n\t".join(names))
    writer.events(events)
    return writer.text()


DISPLAY = Display(
    CERTIFICATESIGNINGREQUESTS, describe=_describe, status_rows=only_conditions, summary=condition_text,
    controllers=("certificatesigningrequest-approving", "certificatesigningrequest-signing"),
)
