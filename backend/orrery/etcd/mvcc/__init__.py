"""What a member's log decides: every key at every revision, transactions and leases. Pure."""
