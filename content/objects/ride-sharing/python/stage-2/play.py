from acts import Acts, create, returned, says
from ride import Ride
from ride_app import RideApp


class Play(Acts):
    def __init__(self, setup):
        self.app = create("Dispatcher", RideApp)
        self.trips = {}

    def drive(self, method, ride, driver):
        self.trips[ride.rider] = ride, driver
        return "nobody" if driver is None else returned(method, driver, str)

    @says(r"(\w+) is at (\d+)")
    def report(self, driver, block):
        self.app.report(driver, int(block))

    @says(r"(\w+) requests a (shared )?ride from (\d+) to (\d+) and gets (?P<outcome>\w+)")
    def request(self, rider, shared, start, end):
        ride = Ride(rider, int(start), int(end))
        return self.drive("request", ride, self.app.request(ride))

    @says(r"(\w+) arrives")
    def arrive(self, rider):
        ride, driver = self.trips.pop(rider)
        self.app.report(driver, ride.end)
        return self.app.finish(ride)

    @says(r"(\w+) pays (?P<outcome>\d+)")
    def pay(self, rider):
        return "%d" % returned("finish", self.arrive(rider), int)
