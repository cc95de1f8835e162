# Wrong: adds a negative tax for brackets above the income.
class Solution:
    def calculate_tax(self, brackets: list[list[int]], income: int) -> float:
        cents = 0
        taxed = 0
        for upper, percent in brackets:
            reached = min(income, upper)
            cents += (reached - taxed) * percent
            taxed = upper
        return cents / 100
