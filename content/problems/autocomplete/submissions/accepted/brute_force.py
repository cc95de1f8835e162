from collections import Counter


class Autocomplete:
    def __init__(self):
        self._weights: Counter[str] = Counter()

    def add(self, query: str, weight: int) -> None:
        self._weights[query] += weight

    def top(self, prefix: str) -> list[str]:
        matches = [query for query in self._weights if query.startswith(prefix)]
        matches.sort(key=lambda query: (-self._weights[query], query))
        return matches[:3]
