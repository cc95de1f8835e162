from bisect import bisect_right


# Wrong: returns the newest value instead of an empty string when the timestamp is before the key's
# first one.
class TimeMap:
    def __init__(self) -> None:
        self.timestamps: dict[str, list[int]] = {}
        self.values: dict[str, list[str]] = {}

    def set(self, key: str, value: str, timestamp: int) -> None:
        self.timestamps.setdefault(key, []).append(timestamp)
        self.values.setdefault(key, []).append(value)

    def get(self, key: str, timestamp: int) -> str:
        if key not in self.values:
            return ""
        return self.values[key][bisect_right(self.timestamps[key], timestamp) - 1]
