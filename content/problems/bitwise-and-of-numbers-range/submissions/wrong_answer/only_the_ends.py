# Wrong: only combines `left` and `right`, ignoring the numbers in between.
class Solution:
    def range_bitwise_and(self, left: int, right: int) -> int:
        return left & right
