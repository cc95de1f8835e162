# Wrong: assumes the square root is at most `x / 2`, which isn't true for `x = 1`.
class Solution:
    def mySqrt(self, x: int) -> int:
        low, high = 0, x // 2
        while low < high:
            mid = (low + high + 1) // 2
            if mid * mid <= x:
                low = mid
            else:
                high = mid - 1
        return low
