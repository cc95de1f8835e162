from itertools import product


# Too slow: tries all 21 possible values in each position.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        wanted = set(nums)
        sequences = product(range(-10, 11), repeat=len(nums))
        return [list(each) for each in sequences if set(each) == wanted]
