# Wrong: multiplies each balloon by its original neighbors instead of its current ones.
class Solution:
    def max_coins(self, nums: list[int]) -> int:
        row = [1, *nums, 1]
        n = len(row)
        best = [[0] * n for _ in row]
        for right in range(2, n):
            for left in range(right - 2, -1, -1):
                for last in range(left + 1, right):
                    coins = row[last - 1] * row[last] * row[last + 1]
                    best[left][right] = max(best[left][right], best[left][last] + coins + best[last][right])
        return best[0][-1]
