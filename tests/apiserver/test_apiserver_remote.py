"""Messages about calls from the API server to kubelets and Services."""

from orrery.apiserver.extensions.remote import dial_error
from orrery.kernel import Address, Unreachable


def test_an_ipv6_address_is_printed_in_brackets() -> None:
    text = dial_error(Address("fd00::1", 443), Unreachable("no route to host"))
    assert text.startswith("dial tcp [fd00::1]:443: connect: ")
