class Solution:
    def max_matching_sum(self, first: str, second: str) -> int:
        def best(i: int, j: int) -> int:
            if i == 0 or j == 0:
                return 0
            if first[i - 1] == second[j - 1]:
                return best(i - 1, j - 1) + int(first[i - 1])
            return max(best(i - 1, j), best(i, j - 1))

        return best(len(first), len(second))
