"""Pictures of certificates, access and admission."""
