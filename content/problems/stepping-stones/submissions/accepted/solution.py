class Solution:
    def can_cross(self, river: list[int], short_jump: int, long_jump: int) -> bool:
        memo = {}

        def crosses(i: int) -> bool:
            """Whether you can get to the last position after landing on index i."""
            if i >= len(river) or river[i] == 0:
                return False
            if i == len(river) - 1:
                return True
            if i not in memo:
                memo[i] = crosses(i + short_jump) or crosses(i + long_jump)
            return memo[i]

        return crosses(0)
