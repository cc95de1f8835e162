from itertools import pairwise, product


class Solution:
    def pyramid_transition(self, bottom: str, allowed: list[str]) -> bool:
        def tops(base: str) -> list[str]:
            return [pattern[2] for pattern in allowed if pattern.startswith(base)]

        rows = {tuple(bottom)}
        for _ in range(len(bottom) - 1):
            above = set()
            for row in rows:
                choices = [tops(left + right) for left, right in pairwise(row)]
                above.update(product(*choices))
            rows = above
        return bool(rows)
