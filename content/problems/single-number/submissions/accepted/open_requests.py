class Solution:
    def single_number(self, nums: list[int]) -> int:
        unpaired: set[int] = set()
        for num in nums:
            if num in unpaired:
                unpaired.remove(num)
            else:
                unpaired.add(num)
        return unpaired.pop()
