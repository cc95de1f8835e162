# Wrong: returns different orders of the same numbers as separate combinations.
class Solution:
    def combination_sum(self, candidates: list[int], target: int) -> list[list[int]]:
        combinations: list[list[int]] = []

        def extend(left: int, chosen: list[int]) -> None:
            if left == 0:
                combinations.append(chosen)
            for candidate in candidates:
                if candidate <= left and len(combinations) < 100_000:
                    extend(left - candidate, chosen + [candidate])

        extend(target, [])
        return combinations
