# Wrong: treats the same numbers in a different order as a new combination.
class Solution:
    def combination_sum2(self, candidates: list[int], target: int) -> list[list[int]]:
        found: set[tuple[int, ...]] = set()

        def extend(start: int, left: int, chosen: tuple[int, ...]) -> None:
            if left == 0:
                found.add(chosen)
            for i in range(start, len(candidates)):
                if candidates[i] <= left:
                    extend(i + 1, left - candidates[i], (*chosen, candidates[i]))

        extend(0, target, ())
        return [list(chosen) for chosen in found]
