# Wrong: doesn't limit each choice by the number it just chose, so it repeats numbers and
# combinations.
class Solution:
    def combine(self, n: int, k: int) -> list[list[int]]:
        combinations = []
        chosen: list[int] = []

        def choose(limit: int, needed: int) -> None:
            if needed == 0:
                combinations.append(chosen[::-1])
                return
            for value in range(needed, limit + 1):
                chosen.append(value)
                choose(limit - 1, needed - 1)
                chosen.pop()

        choose(n, k)
        return combinations
