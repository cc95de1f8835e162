from acts import Acts, create, returned, says
from bakery import Bakery


class Play(Acts):
    def __init__(self, setup):
        self.shops = {"": create("CornerBakery", Bakery)}

    def shop(self, where):
        """The shop at the station opens when somebody first goes there, in stage 2."""
        if where not in self.shops:
            self.shops[where] = create("CornerBakery", Bakery)
        return self.shops[where]

    @says(r"(At the station, |)\w+ gets number (?P<outcome>\d+)")
    def take(self, where):
        return "%d" % returned("take_number", self.shop(where).take_number(), int)

    @says(r"(At the station, |)[Tt]he baker calls (?P<outcome>nobody|number \d+)")
    def call(self, where):
        number = self.shop(where).call_next()
        return "nobody" if number is None else f"number {returned('call_next', number, int):d}"

    @says(r"(At the station, |)[Tt]he sign says (?P<outcome>.+)")
    def sign(self, where):
        return returned("sign", self.shop(where).sign(), str)

    @says(r"(At the station, |)[Aa] new day begins")
    def begin_day(self, where):
        self.shop(where).begin_day()
