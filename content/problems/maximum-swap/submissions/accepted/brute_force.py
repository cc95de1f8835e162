class Solution:
    def maximum_swap(self, num: int) -> int:
        text = str(num)
        best = num
        for i in range(len(text)):
            for j in range(i):
                digits = list(text)
                digits[i], digits[j] = digits[j], digits[i]
                best = max(best, int("".join(digits)))
        return best
