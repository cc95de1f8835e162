# Wrong: loses the order of the initial numbers.
from collections import Counter, deque


class FirstUnique:
    def __init__(self, nums: list[int]) -> None:
        self._counts = Counter(nums)
        self._candidates = deque(set(nums))

    def show_first_unique(self) -> int:
        while self._candidates and self._counts[self._candidates[0]] > 1:
            self._candidates.popleft()
        return self._candidates[0] if self._candidates else -1

    def add(self, value: int) -> None:
        self._counts[value] += 1
        self._candidates.append(value)
