from acts import Acts, create, returned, says
from item import Item
from till import Till

CENTS = {"tea": 310, "cake": 455, "bun": 95}


class Play(Acts):
    def __init__(self, setup):
        self.till = create("CafeTill", Till)
        self.items = []

    @says(r"Ann orders (\d+) (tea|cake|bun)")
    def order(self, count, name):
        self.items.append(Item(name, int(count), CENTS[name]))

    @says(r"The receipt says (?P<outcome>.+)")
    def receipt(self):
        text = returned("receipt", self.till.receipt(list(self.items)), str)
        return text.strip().replace("\n", ", ")

    @says(r"The books say (?P<outcome>.+)")
    def entry(self):
        return returned("entry", self.till.entry(list(self.items)), str).strip()
