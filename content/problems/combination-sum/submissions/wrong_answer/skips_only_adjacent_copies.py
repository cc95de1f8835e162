# Wrong: only skips equal candidates that are next to each other, although the array isn't sorted.
class Solution:
    def combination_sum2(self, candidates: list[int], target: int) -> list[list[int]]:
        combinations: list[list[int]] = []

        def extend(start: int, left: int, chosen: list[int]) -> None:
            if left == 0:
                combinations.append(chosen)
            for i in range(start, len(candidates)):
                if candidates[i] <= left and (i == start or candidates[i] != candidates[i - 1]):
                    extend(i + 1, left - candidates[i], [*chosen, candidates[i]])

        extend(0, target, [])
        return combinations
