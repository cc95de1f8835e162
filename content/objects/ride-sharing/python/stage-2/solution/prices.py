from ride import Ride

RATE = 2
SURGE_BELOW = 2


def fare(ride: Ride, free_drivers: int) -> int:
    """Return what a ride costs, in dollars."""
    price = RATE * abs(ride.end - ride.start)
    return 2 * price if free_drivers < SURGE_BELOW else price
