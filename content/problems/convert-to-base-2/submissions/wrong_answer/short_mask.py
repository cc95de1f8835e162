# Wrong: only handles the negative place values in the lowest 28 digits.
class Solution:
    def base_neg2(self, n: int) -> str:
        mask = 0xAAAAAAA
        return format((n + mask) ^ mask, "b")
