from party import Party
from seat import SeatType

ADULT = 14
CHILD = 9
FAMILY = 38
SURCHARGES = {SeatType.STANDARD: 0, SeatType.RECLINER: 6}


def total_price(party: Party, seat_type: SeatType) -> int:
    """Try every number of family tickets, and return the lowest price in dollars."""
    admission = min(_admission(party, families) for families in range(party.size + 1))
    return admission + SURCHARGES[seat_type]


def _admission(party: Party, families: int) -> int:
    adults = max(0, party.adults - 2 * families)
    children = max(0, party.children - 3 * families)
    return families * FAMILY + adults * ADULT + children * CHILD
