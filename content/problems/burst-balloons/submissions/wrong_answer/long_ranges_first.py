# Wrong: uses the results for shorter ranges of balloons before it has computed them.
class Solution:
    def max_coins(self, nums: list[int]) -> int:
        row = [1, *nums, 1]
        n = len(row)
        best = [[0] * n for _ in row]
        for right in range(2, n):
            for left in range(right - 1):
                for last in range(left + 1, right):
                    coins = row[left] * row[last] * row[right]
                    best[left][right] = max(best[left][right], best[left][last] + coins + best[last][right])
        return best[0][-1]
