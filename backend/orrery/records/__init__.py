"""The data that the server and the page exchange: records, messages, marks, requests and replies.

A record is the state of one thing, such as a Pod or an etcd member. The server sends a new version when it changes; the
page keeps all versions, so that it can show any past instant. The page computes none of this itself. Times are virtual
nanoseconds since the start of the run, below 2**53.

`make types` creates the page's TypeScript types from these models. Names of released records and fields never change,
even unclear ones such as `lamps`, `standing` or `told`: stored recordings contain them, and `tests/compat` checks them.
"""
