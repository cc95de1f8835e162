# Wrong: lets the players pick a number that's already been taken.
class Solution:
    def can_i_win(self, max_choosable_integer: int, desired_total: int) -> bool:
        return max_choosable_integer * (max_choosable_integer + 1) // 2 >= desired_total and desired_total % (max_choosable_integer + 1) != 0
