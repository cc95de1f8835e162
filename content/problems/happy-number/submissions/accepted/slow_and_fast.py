def sum_of_squares(number: int) -> int:
    return sum(int(digit) ** 2 for digit in str(number))


class Solution:
    def is_happy(self, n: int) -> bool:
        slow, fast = n, sum_of_squares(n)
        while slow != fast:
            slow = sum_of_squares(slow)
            fast = sum_of_squares(sum_of_squares(fast))
        return slow == 1
