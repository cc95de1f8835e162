# Wrong: takes the long jump whenever it lands on a stone, and never reconsiders.
class Solution:
    def can_cross(self, river: list[int], short_jump: int, long_jump: int) -> bool:
        i = 0
        while i < len(river) - 1:
            if i + long_jump < len(river) and river[i + long_jump] == 1:
                i += long_jump
            elif i + short_jump < len(river) and river[i + short_jump] == 1:
                i += short_jump
            else:
                return False
        return True
