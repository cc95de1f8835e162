class Solution:
    def range_bitwise_and(self, left: int, right: int) -> int:
        result = right
        for value in range(left, right):
            result &= value
        return result
