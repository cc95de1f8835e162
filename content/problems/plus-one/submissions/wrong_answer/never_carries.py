# Wrong: never carries, so `[1,9]` becomes `[1,10]`.
class Solution:
    def plus_one(self, digits: list[int]) -> list[int]:
        digits[-1] += 1
        return digits
