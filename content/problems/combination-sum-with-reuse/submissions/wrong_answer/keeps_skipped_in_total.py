# Wrong: adds a candidate to the sum even when it skips that candidate.
class Solution:
    def combination_sum(self, candidates: list[int], target: int) -> list[list[int]]:
        combinations: list[list[int]] = []
        chosen: list[int] = []

        def extend(i: int, total: int) -> None:
            if total == target:
                combinations.append(chosen.copy())
                return
            if i == len(candidates) or total > target:
                return
            chosen.append(candidates[i])
            extend(i, total + candidates[i])
            chosen.pop()
            extend(i + 1, total + candidates[i])

        extend(0, 0)
        return combinations
