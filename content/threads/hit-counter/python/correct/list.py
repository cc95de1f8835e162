# list.append is atomic, so it needs no lock. Don't ship it: the list grows with every hit.
class HitCounter:
    def __init__(self):
        self._hits = []

    def hit(self) -> None:
        self._hits.append(1)

    def total(self) -> int:
        return len(self._hits)
