# Follow-up: finds each combination in every order, and lets a set remove the duplicates.
class Solution:
    def combination_sum(self, candidates: list[int], target: int) -> list[list[int]]:
        combinations: set[tuple[int, ...]] = set()

        def extend(left: int, chosen: list[int]) -> None:
            if left == 0:
                combinations.add(tuple(sorted(chosen)))
                return
            for candidate in candidates:
                if candidate <= left:
                    extend(left - candidate, chosen + [candidate])

        extend(target, [])
        return [list(combination) for combination in combinations]
