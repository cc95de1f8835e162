# Too slow: explores a dead end again for every route that leads to it.
class Solution:
    def can_cross(self, river: list[int], short_jump: int, long_jump: int) -> bool:
        def crosses(i: int) -> bool:
            if i >= len(river) or river[i] == 0:
                return False
            if i == len(river) - 1:
                return True
            return crosses(i + short_jump) or crosses(i + long_jump)

        return crosses(0)
