class AllOne:
    """Scans all keys for each query."""

    def __init__(self):
        self._counts: dict[str, int] = {}

    def inc(self, key: str) -> None:
        self._counts[key] = self._counts.get(key, 0) + 1

    def dec(self, key: str) -> None:
        self._counts[key] -= 1
        if self._counts[key] == 0:
            del self._counts[key]

    def get_max_key(self) -> str:
        return max(self._counts, key=self._counts.get, default="")

    def get_min_key(self) -> str:
        return min(self._counts, key=self._counts.get, default="")
