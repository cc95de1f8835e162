# Wrong: keeps as many digits as possible, even if fewer would have a larger sum.
class Solution:
    def max_matching_sum(self, first: str, second: str) -> int:
        n = len(second)
        previous = [(0, 0)] * (n + 1)
        for digit in first:
            current = [(0, 0)] * (n + 1)
            for j in range(1, n + 1):
                if digit == second[j - 1]:
                    length, total = previous[j - 1]
                    current[j] = (length + 1, total + int(digit))
                else:
                    current[j] = max(previous[j], current[j - 1])
            previous = current
        return previous[n][1]
