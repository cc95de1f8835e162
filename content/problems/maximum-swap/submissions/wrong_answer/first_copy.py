# Wrong: swaps with the first occurrence of the largest remaining digit instead of the last.
class Solution:
    def maximum_swap(self, num: int) -> int:
        digits = list(str(num))
        for i in range(len(digits)):
            j = digits.index(max(digits[i:]), i)
            if digits[j] > digits[i]:
                digits[i], digits[j] = digits[j], digits[i]
                break
        return int("".join(digits))
