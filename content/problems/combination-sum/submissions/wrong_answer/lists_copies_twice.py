# Wrong: doesn't skip equal candidates, so it returns the same combination more than once.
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
                extend(i + 1, left - candidates[i], [*chosen, candidates[i]])

        extend(0, target, [])
        return combinations
