class Solution:
    def max_matching_sum(self, first: str, second: str) -> int:
        n = len(second)
        previous = [0] * (n + 1)
        for digit in first:
            current = [0] * (n + 1)
            for j in range(1, n + 1):
                if digit == second[j - 1]:  # keep both
                    current[j] = previous[j - 1] + int(digit)
                else:  # delete one
                    current[j] = max(previous[j], current[j - 1])
            previous = current
        return previous[n]
