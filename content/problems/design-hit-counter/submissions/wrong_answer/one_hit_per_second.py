# Wrong: counts several hits in the same second as one.
class HitCounter:
    def __init__(self):
        self.hits = set()

    def hit(self, timestamp):
        self.hits.add(timestamp)

    def get_hits(self, timestamp):
        return sum(timestamp - age in self.hits for age in range(300))
