import random


class Solution:
    def __init__(self, w: list[int]):
        self._weights = w

    def pick_index(self) -> int:
        ticket = random.randrange(sum(self._weights))
        index = 0
        while ticket >= self._weights[index]:
            ticket -= self._weights[index]
            index += 1
        return index
