class Solution:
    def calculate_tax(self, brackets: list[list[int]], income: int) -> float:
        cents = 0
        for dollar in range(1, income + 1):
            cents += next(percent for upper, percent in brackets if dollar <= upper)
        return cents / 100
