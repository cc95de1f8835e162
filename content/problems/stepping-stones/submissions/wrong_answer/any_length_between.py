# Wrong: also allows jumps whose length is between the two given ones.
class Solution:
    def can_cross(self, river: list[int], short_jump: int, long_jump: int) -> bool:
        memo = {}

        def crosses(i: int) -> bool:
            if i >= len(river) or river[i] == 0:
                return False
            if i == len(river) - 1:
                return True
            if i not in memo:
                memo[i] = any(crosses(i + jump) for jump in range(short_jump, long_jump + 1))
            return memo[i]

        return crosses(0)
