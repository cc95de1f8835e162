# Wrong: leaves the caller's `nums1` unchanged instead of modifying it in place.
class Solution:
    def merge(self, first: list[int], count: int, second: list[int]) -> None:
        first = sorted(first[:count] + second)
