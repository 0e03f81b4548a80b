"""Keys, signed tokens and certificates, as pure functions: the same key always gives the same signature.

    p256.py       keys and signatures          tokens.py     JSON Web Tokens
    x509.py       certificates, requests for them, PEM       contents.py   what they say
    authority.py  the cluster's certificate authorities      tls.py        versions, ciphers, and checks of certificates
    handshake.py  describes the messages of a TLS handshake  pem_files.py  bundles and key files
    ed25519.py    the other type of key that Pods can ask for
    engine.py     chooses the implementation: library.py (``cryptography``), or plain.py with curve.py and der.py
"""
