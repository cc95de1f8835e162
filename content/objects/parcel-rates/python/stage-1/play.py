from acts import Acts, create, returned, says
from counter import Counter
from service import Service


class Play(Acts):
    def __init__(self, setup):
        self.counter = create("PostOffice", Counter)

    @says(r"A (\d+) g parcel by (\w+) (?P<outcome>is refused|costs \d+ and takes \d+ days?)")
    def send(self, weight, name):
        service, grams = Service[name.upper()], int(weight)
        if not returned("accepts", self.counter.accepts(service, grams), bool):
            return "is refused"
        days = returned("days", self.counter.days(service, grams), int)
        price = returned("price", self.counter.price(service, grams), int)
        return f"costs {price:d} and takes {days:d} {'day' if days == 1 else 'days'}"

    @says(r"A (\d+) g parcel is cheapest by (?P<outcome>\w+)")
    def compare(self, grams):
        service = self.counter.cheapest(int(grams))
        return "nobody" if service is None else returned("cheapest", service, Service).name.lower()
