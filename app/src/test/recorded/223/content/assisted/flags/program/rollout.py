import hashlib


def in_rollout(key, user_id, percent):
    """The key is part of the hash, so that different flags reach different users first."""
    digest = hashlib.sha256(f"{key}:{user_id}".encode()).digest()
    return int.from_bytes(digest[:8], "big") % 100 < percent
