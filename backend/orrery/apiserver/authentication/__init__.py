"""Authentication: who sends a request.

    authenticator.py    asks the methods in turn: certificate, bearer token, anonymous
    certificates.py     certificates that the cluster's authority has signed
    accounts.py         tokens of ServiceAccounts: signed, bound to objects, expiring
    bootstrap_tokens.py the tokens with which machines join
    oidc.py             tokens of an OpenID Connect issuer      token_webhook.py   another server knows the tokens
    impersonation.py    a user who acts as another one (``kubectl --as``)
"""
