def dollars(cents: int) -> str:
    """Format 1205 cents as 12.05."""
    return f"{cents // 100}.{cents % 100:02d}"
