"""The live clusters of people who play a lesson on their own."""

import asyncio
from unittest.mock import Mock

from orrery.server.classroom.live_copy import LiveCopy, close_oldest


def test_a_cluster_on_screen_is_not_closed_for_a_newcomer():
    async def remaining(**pages):
        copies = {holder: LiveCopy(Mock()) for holder in pages}
        for holder, copy in copies.items():
            copy._branch = Mock(pages=pages[holder])
        close_oldest(copies, 3)
        return "".join(copies)

    assert asyncio.run(remaining(a=1, b=0, c=0, d=0)) == "acd"
    assert asyncio.run(remaining(a=1, b=1, c=1, d=0)) == "abcd"
