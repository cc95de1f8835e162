class MedianFinder:
    def __init__(self):
        self._nums: list[int] = []

    def add_num(self, num: int) -> None:
        self._nums.append(num)

    def find_median(self) -> float:
        ordered = sorted(self._nums)
        middle = len(ordered) // 2
        if len(ordered) % 2 == 1:
            return ordered[middle]
        return (ordered[middle - 1] + ordered[middle]) / 2
