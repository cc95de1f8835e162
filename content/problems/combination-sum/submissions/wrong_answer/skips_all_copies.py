# Wrong: never uses two equal numbers in one combination.
class Solution:
    def combination_sum2(self, candidates: list[int], target: int) -> list[list[int]]:
        candidates = sorted(candidates)
        combinations: list[list[int]] = []

        def extend(start: int, left: int, chosen: list[int]) -> None:
            if left == 0:
                combinations.append(chosen)
                return
            for i in range(start, len(candidates)):
                if candidates[i] > left:
                    break
                if i > 0 and candidates[i] == candidates[i - 1]:
                    continue
                extend(i + 1, left - candidates[i], [*chosen, candidates[i]])

        extend(0, target, [])
        return combinations
