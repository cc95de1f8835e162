from acts import Acts, create, returned, says
from home import Home
from kind import Kind


class Play(Acts):
    def __init__(self, setup):
        self.home = create("SmartHome", Home)
        for name in setup.split():
            self.home.add(name, Kind[name.upper()])

    @says(r"Everyone leaves")
    def leave(self):
        self.home.everyone_leaves()

    @says(r"Somebody comes home")
    def arrive(self):
        self.home.somebody_comes_home()

    @says(r"The sun sets")
    def sunset(self):
        self.home.sun_sets()

    @says(r"The sun rises")
    def sunrise(self):
        self.home.sun_rises()

    @says(r"The (\w+) is (?P<outcome>.+)")
    def look(self, name):
        return returned("state", self.home.state(name), str)
