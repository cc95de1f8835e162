from ride import Ride
from ride_app import RideApp


class Dispatcher(RideApp):
    def report(self, driver: str, block: int) -> None:
        raise NotImplementedError

    def request(self, ride: Ride) -> str | None:
        raise NotImplementedError

    def finish(self, ride: Ride) -> int:
        raise NotImplementedError

    def decline(self, ride: Ride) -> str | None:
        raise NotImplementedError
