from bisect import bisect_right


# Wrong: returns the position after the values that equal the target instead of before them.
class Solution:
    def insert_positions(self, sorted: list[int], targets: list[int]) -> list[int]:
        return [bisect_right(sorted, target) for target in targets]
