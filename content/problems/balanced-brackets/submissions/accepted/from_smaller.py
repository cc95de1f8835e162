from functools import cache


class Solution:
    def balanced_brackets(self, pairs: int, depth: int) -> list[str]:
        @cache
        def within(d: int, k: int) -> list[str]:
            """The strings of k pairs that are nested at most d deep."""
            if k == 0:
                return [""]
            if d == 0:
                return []
            # Every nonempty string is (a)b in exactly one way, where a and b are balanced.
            return [
                f"({a}){b}"
                for inside in range(k)
                for a in within(d - 1, inside)
                for b in within(d, k - 1 - inside)
            ]

        return within(depth, pairs)
