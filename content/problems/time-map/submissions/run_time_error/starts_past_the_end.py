# Wrong: reads past the end of a key's history.
from collections import defaultdict


class TimeMap:
    def __init__(self) -> None:
        self._histories: dict[str, list[tuple[int, str]]] = defaultdict(list)

    def set(self, key: str, value: str, timestamp: int) -> None:
        self._histories[key].append((timestamp, value))

    def get(self, key: str, timestamp: int) -> str:
        history = self._histories[key]
        found = ""
        low, high = 0, len(history)
        while low <= high:
            mid = (low + high) // 2
            if history[mid][0] <= timestamp:
                found = history[mid][1]
                low = mid + 1
            else:
                high = mid - 1
        return found
