# Wrong: turns every 9 into a 0, even where the carry doesn't reach.
class Solution:
    def plus_one(self, digits: list[int]) -> list[int]:
        added = False
        for i in reversed(range(len(digits))):
            if digits[i] == 9:
                digits[i] = 0
            elif not added:
                digits[i] += 1
                added = True
        return digits if added else [1, *digits]
