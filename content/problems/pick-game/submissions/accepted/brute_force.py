class Solution:
    def can_i_win(self, max_choosable_integer: int, desired_total: int) -> bool:
        # 1 if the next player wins, -1 if the other one does, 0 if nobody does.
        def outcome(left: set[int], total: int) -> int:
            if not left:
                return 0
            if total + max(left) >= desired_total:
                return 1
            return max(-outcome(left - {number}, total + number) for number in left)

        return outcome(set(range(1, max_choosable_integer + 1)), 0) == 1
