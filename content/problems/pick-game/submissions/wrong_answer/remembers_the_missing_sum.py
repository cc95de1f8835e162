# Wrong: memoizes results by the sum alone, ignoring which numbers are still available.
class Solution:
    def can_i_win(self, max_choosable_integer: int, desired_total: int) -> bool:
        if max_choosable_integer * (max_choosable_integer + 1) // 2 < desired_total:
            return False
        known: dict[int, bool] = {}

        def wins(left: frozenset[int], missing: int) -> bool:
            if missing not in known:
                known[missing] = any(
                    pick >= missing or not wins(left - {pick}, missing - pick)
                    for pick in sorted(left)
                )
            return known[missing]

        return wins(frozenset(range(1, max_choosable_integer + 1)), desired_total)
