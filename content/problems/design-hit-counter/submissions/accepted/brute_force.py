class HitCounter:
    def __init__(self):
        self._hits: list[int] = []

    def hit(self, timestamp: int) -> None:
        self._hits.append(timestamp)

    def get_hits(self, timestamp: int) -> int:
        return sum(timestamp - time < 300 for time in self._hits)
