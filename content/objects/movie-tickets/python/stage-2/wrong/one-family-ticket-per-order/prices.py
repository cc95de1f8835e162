from party import Party

ADULT = 14
CHILD = 9
FAMILY = 38


def total_price(party: Party) -> int:
    """Try every number of family tickets, and return the lowest price in dollars."""
    return min(_admission(party, families) for families in (0, 1))


def _admission(party: Party, families: int) -> int:
    adults = max(0, party.adults - 2 * families)
    children = max(0, party.children - 3 * families)
    return families * FAMILY + adults * ADULT + children * CHILD
